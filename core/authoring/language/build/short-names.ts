import type { Lane, Span } from '../../../pictures/timeline/timeline.ts';
import { shortName } from '../../../text/short-name.ts';

/** Gives the bars that name their owner a label for when the whole name doesn't fit. */
export function withShortNames(lanes: readonly Lane[], names: readonly string[]): Lane[] {
  const long = names.filter(({ length }) => length > 8).sort((a, b) => b.length - a.length);
  const shortened = (span: Span): Span => {
    const name =
      ['ground', 'ghost'].includes(span.look) && long.find((own) => (span.short ?? span.label)?.startsWith(own));
    return name ? { ...span, shortest: shortName(name, names) } : span;
  };
  return lanes.map((lane) => ({ ...lane, spans: lane.spans.map(shortened) }));
}
