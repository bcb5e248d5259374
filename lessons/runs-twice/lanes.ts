import { amendLane } from '../kit/amend-lane.ts';
import { isComplete, effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import type { Arrow, Span } from '../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../core/pictures/timeline/run-view.ts';
import { ground, inTurn, type LookChange } from '../../core/pictures/timeline/spans.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { stopsAt } from '../../core/pictures/timeline/lanes/states.ts';
import { billingRequestsIn, billsIn, customers } from './checks.ts';

/** A replica and the lock: when its job is due, and why it skips it. */
export function replica(who: string): LaneOf {
  return amendLane(beliefs(who), (lane, run) => {
    const steps = stepsOf(run.trace, `${who}/job`);
    const skips = steps.filter(({ from, to }) => to === 'skipped' && from !== to);
    const notes = skips.map(({ atMs, from }) => ({ atMs, text: `${whySkipped[from ?? '']}: skips`, short: 'skips' }));
    // Ana's job is due on time.
    const due = steps.find(({ event }) => who === 'ana' && event.type === 'due');
    if (due) notes.unshift({ atMs: due.atMs, text: 'midnight', short: 'midnight' });
    const isLongWait = ({ tone, fromMs, toMs }: Span) => tone === 'waits' && toMs - fromMs > 100;
    const spans = lane.spans.map((span) => (isLongWait(span) ? { ...span, label: 'waits' } : span));
    return { spans, notes, marks: [...lane.marks, ...stopsAt(skips, 'skips the job')] };
  });
}

/** By the state in which the job is skipped. */
const whySkipped: Record<string, string> = { idle: 'not the leader', waiting: 'no lock', checking: 'finds the note' };

/** The bills, and what they add up to. */
export const billed: LaneOf = (run) => {
  const bills = billsIn(run.trace);
  const [firsts, seconds] = [bills.filter(({ isSecond }) => !isSecond), bills.filter(({ isSecond }) => isSecond)];
  const some = (count: number, words: string) => (count < customers ? `${count} of ${customers} ${words}` : words);
  const changes: LookChange[] = [{ atMs: 0, ...ground('done', 'no bill yet', 'none') }];
  const byFirst = firsts.filter(({ who }) => who === firsts[0]?.who).length;
  const once = { ...ground('holds', some(byFirst, 'billed once'), some(byFirst, 'once')), says: 'billed once' };
  const twice = {
    ...ground('harm', some(seconds.length, 'billed twice'), some(seconds.length, 'twice')),
    says: 'billed twice',
  };
  if (firsts[0]) changes.push({ atMs: firsts[0].atMs, ...once });
  if (seconds[0]) changes.push({ atMs: seconds[0].atMs, ...twice });
  else if (firsts.length < customers && isComplete(run.trace)) {
    // It's final once the last replica has made up its mind, or is dead.
    const decidedMs = stepsOf(run.trace, 'job').findLast(({ from, to }) => from !== to)?.atMs ?? 0;
    const atMs = Math.max(decidedMs, faultIntervals(run.trace, 'kill', 'ana')[0]?.fromMs ?? 0);
    const unbilled = customers - firsts.length;
    changes.push({ atMs, ...ground('harm', some(unbilled, 'never billed'), some(unbilled, 'left out')) });
  } else if (firsts.length === customers && byFirst < customers)
    changes.push({ atMs: firsts.at(-1)!.atMs, ...ground('holds', 'all billed once', 'all once') });
  const arrows = billingRequestsIn(run.trace).map(({ who, atMs, isSecond, isDropped }, at, all): Arrow => {
    const arrow = {
      from: who,
      to: 'customers',
      sentMs: atMs,
      arrivedMs: atMs,
      says: isSecond ? 'bills again' : 'bills',
    };
    if (!isDropped) return { ...arrow, tone: isSecond ? 'harm' : 'calls' };
    const words = all[at - 1]?.isDropped ? {} : { label: 'same key: dropped', short: 'dropped' };
    return { ...arrow, tone: 'calls', refused: true, ...words };
  });
  return { id: 'customers', name: 'Customers', spans: inTurn(changes), arrows };
};

/** Today's znode. Only runs in which a replica reads it have this lane. */
export const note: LaneOf = (run) => {
  const steps = stepsOf(run.trace, 'job');
  if (effectsIn(steps, 'submit').length === 0) return undefined;
  const written = steps.find(({ event }) => event['id'] === 'write-note' && event['error'] === null);
  const changes: LookChange[] = [{ atMs: 0, look: 'gap', tone: 'done', says: 'not there' }];
  if (written) changes.push({ atMs: written.atMs, ...ground('holds', '“1 March is done”', '“done”') });
  // A thin lane has no room for its label.
  const notes = written ? [{ atMs: written.atMs, text: 'written: “done”', short: '“done”' }] : [];
  return { id: 'note', name: 'The note', spans: inTurn(changes), notes };
};
