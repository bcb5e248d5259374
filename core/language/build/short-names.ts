import type { Lane, Span } from '../../frame/figure/figure.ts';

const wordsOf = (name: string): string[] => name.match(/\p{Lu}?\p{Ll}+(?:[-_ ]?\d+)?|\p{Lu}+(?!\p{Ll})|\d+/gu) ?? [];

/** The first word that tells a name from the others: `…eu-1` for `settlement-worker-eu-1`. */
function shortName(name: string, names: readonly string[]): string {
  const word = wordsOf(name).find((own) => names.every((other) => other === name || !wordsOf(other).includes(own)));
  return word ? `${name.startsWith(word) ? '' : '…'}${word}${name.endsWith(word) ? '' : '…'}` : name;
}

/** Gives the bars that name their owner a label for when the whole name doesn't fit. */
export function withShortNames(lanes: readonly Lane[], names: readonly string[]): Lane[] {
  const long = names.filter(({ length }) => length > 8).sort((a, b) => b.length - a.length);
  const shortened = (span: Span): Span => {
    const name =
      ['ground', 'ghost'].includes(span.look) && long.find((own) => (span.short ?? span.label)?.startsWith(own));
    return name ? { ...span, short: shortName(name, names) } : span;
  };
  return lanes.map((lane) => ({ ...lane, spans: lane.spans.map(shortened) }));
}
