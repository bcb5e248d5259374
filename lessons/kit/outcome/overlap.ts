import { killed } from '../../../core/check/steps.ts';
import type { Interval } from '../../../core/frame/figure/spans.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { worthNamingMs } from '../../../core/lanes/bands.ts';
import { no, times, topic, type OutcomeNote } from './note.ts';

/**
 * Whether two believed at the same time what can be true of only one. By itself, that does no harm. The lengths are those of the
 * figure's bands.
 *
 * @param machine the end of their addresses: `lock`.
 * @param state in which it believes, substates included.
 */
export function overlap(trace: Trace, label: string, machine: string, state: string): OutcomeNote {
  const note = topic('two-believe', label);
  const all = overlapsIn(trace, machine, state);
  const shown = all.filter(({ fromMs, toMs }) => toMs - fromMs >= worthNamingMs);
  const [first] = shown;
  if (!first) return all[0] ? note('plain', 'only for a moment', undefined, all[0].fromMs) : no(trace, note);
  const longest = formatRoughDuration(Math.max(...shown.map(({ fromMs, toMs }) => toMs - fromMs)));
  const answer = shown.length === 1 ? `yes, for ${longest}` : `${times(shown.length)}, for up to ${longest}`;
  return note('open', answer, undefined, first.fromMs);
}

function overlapsIn({ records }: Trace, machine: string, state: string): Interval[] {
  const believers = new Set<string>();
  const stretches: Interval[] = [];
  let ongoing: Interval | undefined;
  for (const record of records) {
    const { actor, atMs } = record;
    if (ongoing) ongoing.toMs = atMs;
    believers.delete(`${killed(record) ?? ''}/${machine}`);
    if (record.kind === 'step' && actor.endsWith(`/${machine}`))
      believers[`${record.to}.`.startsWith(`${state}.`) ? 'add' : 'delete'](actor);
    if (believers.size < 2) ongoing = undefined;
    else if (!ongoing) stretches.push((ongoing = { fromMs: atMs, toMs: atMs }));
  }
  return stretches.filter(({ fromMs, toMs }) => toMs > fromMs);
}
