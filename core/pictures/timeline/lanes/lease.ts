import type { RecordOf, Trace, TraceRecord } from '../../../trace/record.ts';
import { numberOf } from '../../../trace/fields.ts';
import { leasesOf } from '../../../analysis/facts/holdings.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { fencingNumbersOf } from '../../../analysis/facts/fencing-numbers.ts';
import type { Arrow, Span, Wedge } from '../timeline.ts';
import { arrowsOf } from './messages.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { heldBy } from './lock.ts';
import type { BeliefSubject } from './beliefs.ts';

/** Only messages that take at least this long, or are lost, get an arrow. */
const slowMs = 300;

/**
 * Who holds the lease according to its grantor and the grantor's clock, with lost and slow messages.
 *
 * @param grantor its address. The lane is left out if the run has no such actor.
 */
export function lease(grantor: string, name: string): LaneOf {
  return (run) => {
    if (stepsOf(run.trace, grantor).length === 0) return undefined;
    const { during } = fencingNumbersOf(run.trace);
    const spans = leasesOf(run.trace).map((holding): Span => {
      const { fromMs, toMs } = holding;
      return { ...heldBy(run, holding.participant), fromMs, toMs, number: during(holding) };
    });
    const arrows = arrowsOf(run, grantor, ({ sent, arrivedMs }) => {
      if (arrivedMs !== null && arrivedMs - sent.atMs < slowMs) return undefined;
      return { [sent.to === grantor ? 'to' : 'from']: 'lease', ...labelOf(sent.message.type, arrivedMs === null) };
    });
    const wedges = countdownsOf(run, grantor, 'restOfTerm', 'time left by the server’s clock');
    return { id: 'lease', name, spans, wedges, arrows };
  };
}

function labelOf(type: string, isLost: boolean): Pick<Arrow, 'label' | 'short'> {
  if (type === 'granted') return { label: 'grant' };
  if (!isLost) return {};
  return type === 'renew' ? { label: 'renewal lost', short: 'lost' } : { label: 'lost' };
}

/** The belief in holding a lease, with the holder's own countdown under its lane. */
export const leased: BeliefSubject = {
  machine: 'lock',
  holdings: ({ trace }) => leasesOf(trace),
  says: 'still acts as holder',
  wedges: (run, who) => countdownsOf(run, `${who}/lock`, 'restOfLease', `time left by ${run.nameOf(who)}’s clock`),
};

/** A countdown that is reset before this fraction of it has passed isn't drawn. */
const worthShowing = 0.5;

/** How a lease runs out by one actor's clock. @param delay the name of that timer in its machine. */
function countdownsOf(run: RunView, actor: string, delay: string, label: string): Wedge[] {
  const counts: (Wedge & { stoppedMs: number })[] = [];
  const isOurs = (timer: string) => timer.startsWith(delay);
  for (const step of stepsOf(run.trace, actor)) {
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

/** A holder may count its lease from the request instead of the answer. Then it is due within one term of the request. */
function countedFrom({ records }: Trace, answer: RecordOf<'step'>, dueMs: number): number {
  const termMs = numberOf(answer.event, 'termMs') ?? 0;
  let asked: TraceRecord | undefined = answer;
  while (asked && !(asked.kind === 'send' && asked.actor === answer.actor)) asked = records[asked.cause ?? -1];
  return asked && dueMs - asked.atMs <= termMs ? asked.atMs : answer.atMs;
}
