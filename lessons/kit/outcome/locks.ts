/** Who held a lock or led, and what that did to the resource. */

import { handedOn, handoversOf, heldWhileHung } from '../../../core/check/handed-on.ts';
import { endOf, placesOf } from '../../../core/check/places.ts';
import { isComplete, stepsInto, stepsOf } from '../../../core/check/steps.ts';
import { lateWritesIn } from '../../../core/check/writes-in-order.ts';
import { counted, formatCount } from '../../../core/text/count.ts';
import { formatRoughDuration } from '../../../core/text/duration.ts';
import type { RecordOf } from '../../../core/trace/record.ts';
import { keptWhileAlive } from '../../dead-holder/checks.ts';
import { lostUpdatesIn, requestsATurn, wokenAtOnce } from '../../lock-recipe/checks.ts';
import { at, inWords, no, stepsWith, timeOf, times, topic, who, type OutcomeReader } from './note.ts';
import { overlap } from './overlap.ts';

export const twoHolders: OutcomeReader = (trace) => [overlap(trace, 'Two holders', 'lock', 'held')];

export const writes: OutcomeReader = (trace) => {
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
export const stuck: OutcomeReader = (trace) => {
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

export const gaveUp: OutcomeReader = (trace) => {
  const steps = stepsInto(trace, 'caller', 'refused');
  const names = inWords([...new Set(steps.map(({ actor }) => who(actor)))]);
  return steps[0] ? [topic('gave-up', 'Gave up waiting')('open', names, undefined, steps[0].atMs)] : [];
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

export const lostAlive: OutcomeReader = (trace, { goal }) => {
  const note = topic('lost-alive', 'Lock taken from a live holder');
  const found = keptWhileAlive(trace);
  const atMs = timeOf(trace, found);
  if (atMs !== undefined) {
    const place = placesOf(trace).find(({ gone }) => gone?.seq === found.records?.[0]);
    const name = place ? who(place.who) : 'the holder';
    return [note('harm', `yes, ${at(atMs)}`, `${name} is alive, but loses the lock ${at(atMs)}.`, atMs)];
  }
  const hasHeld = stepsInto(trace, 'bo/lock', 'held').length > 0;
  const isOut = goal.verdict === 'broken' && !hasHeld && stuck(trace, { goal, inTime: goal })[0]!.is !== 'harm';
  const never = topic('next', 'Bo gets the lock')('harm', 'never', 'Bo never gets the lock.');
  return [no(trace, note), ...(isOut ? [never] : [])];
};

/** Only where somebody reads before they write. */
export const lostUpdate: OutcomeReader = (trace) => {
  if (!stepsOf(trace, 'resource').some(({ event }) => event.type === 'read')) return [];
  const note = topic('lost-update', 'Lost update');
  const [lost] = lostUpdatesIn(trace);
  if (!lost) return [no(trace, note, 'Every sale counts.')];
  const heading = `${who(lost.who)} writes over ${who(lost.over)}, ${at(lost.atMs)}.`;
  return [note('harm', `yes, ${at(lost.atMs)}`, heading, lost.atMs)];
};

/** What it costs ZooKeeper to hand a lock from one to the next. */
export const requests: OutcomeReader = (trace) => {
  const { verdict, measured: total = 0 } = requestsATurn(10)(trace);
  const turns = stepsInto(trace, 'lock', 'held').length;
  const note = topic('requests', 'Requests to ZooKeeper');
  if (turns === 0) return [note('open', formatCount(total), 'Nobody gets the lock.')];
  const is = verdict === 'broken' ? 'open' : 'plain';
  const heading = `${counted(turns, 'turns')} ${turns === 1 ? 'costs' : 'cost'} ${counted(total, 'requests')}.`;
  const woken = wokenAtOnce(Infinity)(trace).measured ?? 0;
  return [
    note(is, `${formatCount(total)}, or ${Math.round(total / turns)} per turn`, heading),
    topic('woken', 'Woken by one release')('plain', ['nobody', 'one worker'][woken] ?? `up to ${woken} workers`),
  ];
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

export const orders: OutcomeReader = (trace) => {
  const note = topic('old-order', 'Old leader obeyed');
  // Order number 0 only says who leads.
  const { late } = lateWritesIn(trace, ({ event }) => !String(event['write']).endsWith('#0'));
  const [first] = late;
  if (!first) return [no(trace, note)];
  const { atMs, actor } = first.taken;
  const heading = `${who(actor)} still obeys ${who(first.who)} after ${who(first.after)} has taken over.`;
  return [note('harm', `${times(late.length)}, ${late.length > 1 ? 'first ' : ''}${at(atMs)}`, heading, atMs)];
};
