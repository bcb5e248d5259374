/** Who held a lock or led, and what that did to the resource. */

import { handedOn, handoversOf, heldWhileHung } from '../../../core/check/handed-on.ts';
import { endOf, placesOf } from '../../../core/facts/lock-queue.ts';
import { isComplete, killed, stepsOf } from '../../../core/facts/steps.ts';
import { lateWritesIn } from '../../../core/check/writes-in-order.ts';
import type { Interval } from '../../../core/frame/figure/spans.ts';
import { worthNamingMs } from '../../../core/lanes/bands.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';
import type { RecordOf, Trace } from '../../../core/trace/record.ts';
import { at, no, stepsWith, times, topic, who } from './note.ts';
import type { OutcomeNote, OutcomeReader } from './outcome.ts';

export const twoHolders: OutcomeReader = (trace) => [overlap(trace, 'Two holders', 'lock', 'held')];

export const lateWrite: OutcomeReader = (trace) => {
  const note = topic('late-write', 'Late write');
  const [late] = lateWritesIn(trace, ({ actor }) => actor === 'resource').late;
  if (late) {
    const { atMs } = late.taken;
    return [note('harm', `yes, ${at(atMs)}`, `${who(late.who)} writes over ${who(late.after)}, ${at(atMs)}.`, atMs)];
  }
  const answered = (type: string) => stepsOf(trace, 'resource').filter((step) => answers(step, type));
  const [refused, last] = [answered('refused')[0], answered('written').at(-1)];
  if (refused)
    return [note('well', `refused, ${at(refused.atMs)}`, `${writer(refused)}’s late write is refused.`, refused.atMs)];
  // “No harm done” would hide that the lock has failed.
  if (overlap(trace, 'Two holders', 'lock', 'held').is === 'open' && isComplete(trace))
    return [note('open', 'no', 'Two holders at once, but no late write this time.')];
  const isAlone = last && answered('written').every((record) => writer(record) === writer(last));
  const heading = !last ? 'Nobody writes.' : isAlone ? `Only ${writer(last)} writes.` : `${writer(last)} writes last.`;
  return [no(trace, note, heading)];
};

function answers({ event, effects }: RecordOf<'step'>, type: string): boolean {
  return (
    event.type === 'write' && effects.some(({ message }) => (message as { type?: string } | undefined)?.type === type)
  );
}

function writer({ event }: RecordOf<'step'>): string {
  return who(String(event['from']));
}

/** Somebody is still waiting when the run ends, and will wait forever. */
export const stuckInLine: OutcomeReader = (trace) => {
  const note = topic('stuck', 'Stuck in line');
  const open = placesOf(trace).filter((place) => !endOf(place));
  const [waiting, holding] = [open.find(({ heard }) => !heard), open.find(({ heard }) => heard)];
  if (!waiting) return [no(trace, note)];
  const name = who(waiting.who);
  if (holding && heldWhileHung(trace).verdict === 'holds')
    return [note('harm', `${name}, for good`, `${who(holding.who)} hangs, and ${name} never gets the lock.`)];
  if (handedOn()(trace).verdict === 'broken')
    return [note('harm', `${name}, for good`, `The lock is free, but ${name} never gets it.`)];
  return [note('open', `${name}, when the run ends`, `${name} is still waiting when the run ends.`)];
};

/** The longest time for which the lock was unused while somebody waited for it. */
export const handover: OutcomeReader = (trace, { goal, inTime }) => {
  const note = topic('handover', 'Longest wait for an unused lock');
  const [longest] = handoversOf(trace).toSorted((a, b) => b.freeMs - a.freeMs);
  if (!longest || longest.freeMs === 0) return [];
  const [name, length, { atMs }] = [who(longest.to.who), formatRoughDuration(longest.freeMs), longest.to.heard!];
  if (inTime.verdict !== 'broken' || !inTime.records)
    return [note('well', length, `The lock passes to ${name} in ${length}.`, atMs)];
  const isTooLong = goal.verdict === 'broken' && goal.records?.[0] === longest.to.heard!.seq;
  return [note(isTooLong ? 'harm' : 'open', length, `${name} waits ${length} for a lock that nobody is using.`, atMs)];
};

export const leaders: OutcomeReader = (trace) => {
  const two = overlap(trace, 'Two leaders', 'election', 'leading');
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
