/** Who held a lock or led, and what that did to the resource. */

import { handedOn, heldWhileHung } from '../../../core/analysis/check/handed-on.ts';
import { type Harm, harmAt, neverHappens } from '../../../core/analysis/check/harm.ts';
import { noticeableMs, beliefsOf, lengthIn } from '../../../core/analysis/facts/beliefs.ts';
import { excessesOf } from '../../../core/analysis/facts/gate/account.ts';
import { checksTokens, writesOf, isLate, type ResourceWrite } from '../../../core/analysis/facts/writes.ts';
import { handoversOf, openPlaces } from '../../../core/analysis/facts/lock-queue.ts';
import { isComplete, stepsWith } from '../../../core/analysis/facts/steps.ts';
import { describeLateWrite } from '../../../core/analysis/check/writes-in-order.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { at, no, times, topic, who } from './note.ts';
import type { OutcomeNote, OutcomeReader } from './outcome.ts';

export const twoHolders: OutcomeReader = (trace) => [overlap(trace, 'Two holders', 'lock')];

export function lateWriteHarms(writes: readonly ResourceWrite[]): Harm[] {
  return writes.filter(isLate).map(({ step, who: culprit, lateAfter }) => {
    // A write is also late if the later holder has only written elsewhere, but then it replaces nothing of theirs.
    const replaces = writes.some(
      (other) =>
        other.who === lateAfter && other.isAccepted && other.step.actor === step.actor && other.step.seq < step.seq,
    );
    const text = replaces
      ? describeLateWrite(who(culprit), who(lateAfter))
      : `${who(step.actor)} takes a write from ${who(culprit)} after ${who(lateAfter)} has taken over`;
    return harmAt(step, 'late-write', `${text}.`, { culprit, ...(replaces && { overwritten: lateAfter }) });
  });
}

export const lateWrite: OutcomeReader = (trace) => {
  const note = topic('late-write', 'Late write');
  const writes = writesOf(trace);
  const [late, refused, last] = [writes.find(isLate), writes.find(({ isAccepted }) => !isAccepted), writes.at(-1)];
  if (late) {
    const heading = [describeLateWrite(who(late.who), who(late.lateAfter)), `${at(late.atMs)}.`];
    return [note.harm(lateWriteHarms(writes), `yes, ${at(late.atMs)}`, heading)];
  }
  if (refused)
    return [note('well', `refused, ${at(refused.atMs)}`, `${who(refused.who)}’s late write is refused.`, refused.atMs)];
  // “No harm done” would hide that the lock has failed.
  if (overlap(trace, 'Two holders', 'lock').is === 'open' && isComplete(trace)) {
    // A resource that checks tokens would have refused a late write, so no luck was needed.
    const lead = checksTokens(trace) ? 'Two' : 'Lucky: two';
    return [note('open', 'no', `${lead} holders at once, but no late write this time.`)];
  }
  if (!last) return [no(trace, note, 'Nobody writes.')];
  const isAlone = writes.every((write) => write.who === last.who);
  return [no(trace, note, isAlone ? `Only ${who(last.who)} writes.` : `${who(last.who)} writes last.`)];
};

/** Whether a client is still waiting when the run ends, and whether it would wait for ever. */
export const stuckInLine: OutcomeReader = (trace) => {
  const note = topic('stuck', 'Stuck in line');
  const open = openPlaces(trace);
  const [waiting, holding] = [open.find(({ acquired }) => !acquired), open.find(({ acquired }) => acquired)];
  if (!waiting) return [no(trace, note)];
  const name = who(waiting.who);
  const harms = [neverHappens(trace, waiting.who, `${name} never gets the lock.`)];
  if (holding && heldWhileHung(trace).verdict === 'holds')
    return [note.harm(harms, `${name}, for good`, [`${who(holding.who)} hangs`, `and ${name} never gets the lock.`])];
  if (handedOn()(trace).verdict === 'broken')
    return [note.harm(harms, `${name}, for good`, ['Nobody is using the lock', `but ${name} never gets it.`])];
  return [note('open', `${name}, when the run ends`, `${name} is still waiting when the run ends.`)];
};

/** The longest time for which the lock was unused while a client waited for it. */
export const handover: OutcomeReader = (trace, { goal, inTime }) => {
  const note = topic('handover', 'Longest wait for an unused lock');
  const [longest] = handoversOf(trace).toSorted((a, b) => b.freeMs - a.freeMs);
  if (!longest || longest.freeMs === 0) return [];
  const [name, length, { atMs }] = [who(longest.to.who), formatRoughDuration(longest.freeMs), longest.to.acquired!];
  if (inTime.verdict !== 'broken' || !inTime.records)
    return [note('well', length, `The lock passes to ${name} in ${length}.`, atMs)];
  const isTooLong = goal.verdict === 'broken' && goal.records?.[0] === longest.to.acquired!.seq;
  const text = `${name} waits ${length} for a lock that nobody is using.`;
  const harm = harmAt(longest.to.acquired!, 'too-late', text, { sinceMs: atMs - longest.freeMs });
  return [isTooLong ? note.harm([harm], length) : note('open', length, text, atMs)];
};

export const leaders: OutcomeReader = (trace) => {
  const two = overlap(trace, 'Two leaders', 'election');
  const terms = stepsWith(trace, 'lead');
  const note = topic('leader', 'Last to be elected');
  const last = terms.at(-1);
  if (!last) return [note('open', 'nobody', 'Nobody is elected.'), two];
  const name = who(last.actor);
  const isOnly = terms.every(({ actor }) => actor === last.actor);
  const inTurn = isOnly ? `Only ${name} leads.` : 'They take turns as leader.';
  const heading = two.is === 'open' ? `Two think they lead ${at(two.atMs!)}.` : inTurn;
  return [two, note('plain', `${name}, ${at(last.atMs)}`, heading, last.atMs)];
};

/**
 * Whether two participants believed at the same time that they hold or lead. By itself, that does no harm.
 *
 * @param machine whose states count: `lock`.
 */
export function overlap(trace: Trace, label: string, machine: string): OutcomeNote {
  const note = topic('two-believe', label);
  const all = excessesOf(beliefsOf(trace, machine));
  const shown = all.filter((interval) => lengthIn(trace, interval) >= noticeableMs);
  const [first] = shown;
  if (!first) return all[0] ? note('plain', 'only for a moment', undefined, all[0].fromMs) : no(trace, note);
  const longest = formatRoughDuration(Math.max(...shown.map((interval) => lengthIn(trace, interval))));
  const answer = shown.length === 1 ? `yes, for ${longest}` : `${times(shown.length)}, for up to ${longest}`;
  return note('open', answer, undefined, first.fromMs);
}
