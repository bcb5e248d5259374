import type { RecordOf, Trace, TraceRecord } from '../trace/record.ts';
import { numberOf } from '../trace/fields.ts';
import { nameOf } from '../text/names.ts';
import type { Span, Wedge } from '../frame/figure/figure.ts';
import { arrowsOf } from './messages.ts';
import { stepsOf, type LaneOf, type RunView } from '../frame/figure/run.ts';
import { ground } from '../frame/figure/spans.ts';
import type { Matter } from './beliefs.ts';
import { fencingNumbersOf, leasesOf } from './holdings.ts';

/** Slower than this, a message is worth an arrow. */
const slowMs = 300;

/**
 * Whose the lease is, by the word and the clock of its grantor, and what was lost on the way to them or back, or took long.
 *
 * @param grantor its address; a run without has no such lane.
 */
export function lease(grantor: string, name: string): LaneOf {
  return (run) => {
    if (stepsOf(run, grantor).length === 0) return undefined;
    const { during } = fencingNumbersOf(run);
    const spans = leasesOf(run).map((holding): Span => {
      const whose = `${nameOf(holding.participant)}’s`;
      const { fromMs, toMs } = holding;
      return { ...ground('holds', whose), fromMs, toMs, number: during(holding) };
    });
    const arrows = arrowsOf(run, grantor, ({ sent, arrivedMs }) => {
      if (arrivedMs !== null && arrivedMs - sent.atMs < slowMs) return undefined;
      const label = sent.message.type === 'granted' ? 'yes' : arrivedMs === null ? 'lost' : undefined;
      return { [sent.to === grantor ? 'to' : 'from']: 'lease', label };
    });
    const wedges = countsOf(run, grantor, 'restOfTerm', 'by the server’s clock');
    return { id: 'lease', name, spans, wedges, arrows };
  };
}

/** That they hold the lease: by their own clock, which runs out under their lane. */
export const leased: Matter = {
  machine: 'lock',
  holdings: leasesOf,
  says: 'still acts as holder',
  wedges: (run, who) => countsOf(run, `${who}/lock`, 'restOfLease', `by ${nameOf(who)}’s clock`),
};

/** A count that is begun again all the time is not worth a wedge. */
const worthShowing = 0.5;

/** How a lease runs out by somebody's clock. @param delay what their machine calls that wait. */
function countsOf(run: RunView, actor: string, delay: string, label: string): Wedge[] {
  const counts: (Wedge & { stoppedMs: number })[] = [];
  const isOurs = (timer: string) => timer.startsWith(delay);
  for (const step of stepsOf(run, actor)) {
    const last = counts.at(-1);
    if (step.cancelled?.some(isOurs) && last) last.stoppedMs = Math.min(last.stoppedMs, step.atMs);
    const [, dueMs] = Object.entries(step.set ?? {}).find(([timer]) => isOurs(timer)) ?? [];
    if (dueMs === undefined) continue;
    counts.push({ fromMs: countedFrom(run.trace, step, dueMs), toMs: dueMs, stoppedMs: dueMs, label });
  }
  return counts.filter(
    ({ fromMs, toMs, stoppedMs }) => Math.min(stoppedMs, run.endMs) - fromMs > worthShowing * (toMs - fromMs),
  );
}

/** A holder may count a lease from when it asked for it: then it is over within its term from there. */
function countedFrom({ records }: Trace, answer: RecordOf<'step'>, dueMs: number): number {
  const termMs = numberOf(answer.event, 'termMs') ?? 0;
  let asked: TraceRecord | undefined = answer;
  while (asked && !(asked.kind === 'send' && asked.actor === answer.actor)) asked = records[asked.cause ?? -1];
  return asked && dueMs - asked.atMs <= termMs ? asked.atMs : answer.atMs;
}
