import { harmAt } from '../../core/analysis/check/harm.ts';
import { wokenAtOnce } from '../../core/analysis/check/herd.ts';
import { beliefsOf } from '../../core/analysis/facts/beliefs.ts';
import { excessesOf } from '../../core/analysis/facts/gate/account.ts';
import { openPlaces, placesOf, type QueueEntry } from '../../core/analysis/facts/lock-queue.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import { isComplete, type Step, stepsInto, stepsOf, effectsIn } from '../../core/analysis/facts/steps.ts';
import { type Check, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { counted, formatCount } from '../../core/text/count.ts';
import type { Trace } from '../../core/trace/record.ts';
import { at, no, topic, who } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';

/** The writes by `who`, who had last read before `over` wrote. */
export function lostUpdatesIn(trace: Trace): { seq: number; atMs: number; who: string; over: string }[] {
  return writesOf(trace).flatMap(({ step: { seq, atMs }, who, overwrites }) =>
    overwrites ? [{ seq, atMs, who, over: overwrites.who }] : [],
  );
}

/** @returns where the second of two clients has read the count that both will write over. */
export function secondReadOfLostUpdate(trace: Trace): Step | undefined {
  const [lost] = lostUpdatesIn(trace);
  const readers = lost ? [`${lost.who}/errand`, `${lost.over}/errand`] : [];
  return stepsOf(trace, 'errand').findLast(({ actor, event }) => event.type === 'found' && readers.includes(actor));
}

/** No client overwrites an update that it hasn't read. Measures the lost updates. */
export const noLostUpdate: Check = (trace) => {
  const lost = lostUpdatesIn(trace);
  const found = { measured: lost.length, expected: 0, unit: 'lost updates' };
  const [first] = lost;
  if (!first) return holdsSoFar(trace, found);
  const why = `${first.who} writes over an update of ${first.over}, without having read it`;
  return { verdict: 'broken', why, records: [first.seq], ...found };
};

/**
 * Each acquisition costs ZooKeeper at most this many requests, on average. Measures the requests of all locks together.
 * Some may come from clients still waiting at the end: if counting their turns too would bring it under the limit, the
 * result is unknown.
 */
export function requestsATurn(most: number): Check {
  return (trace) => {
    const turns = stepsInto(trace, 'lock', 'held').length;
    const measured = effectsIn(stepsOf(trace, 'lock'), 'submit').length;
    const found = { measured, expected: most * turns, unit: 'requests' };
    if (!isComplete(trace) || turns === 0) return { verdict: 'unknown', ...found };
    if (measured <= most * turns) return { verdict: 'holds', ...found };
    const waiting = openPlaces(trace).filter(({ acquired }) => !acquired).length;
    if (measured <= most * (turns + waiting))
      return { verdict: 'unknown', why: `${waiting} still wait for their turn`, ...found };
    return { verdict: 'broken', why: `${counted(turns, 'turns')} cost ${counted(measured, 'requests')}`, ...found };
  };
}

/** Only where somebody reads before they write. */
export const lostUpdate: OutcomeReader = (trace) => {
  if (!stepsOf(trace, 'resource').some(({ event }) => event.type === 'read')) return [];
  const note = topic('lost-update', 'Lost update');
  const all = lostUpdatesIn(trace);
  const [lost] = all;
  if (!lost) return [no(trace, note, 'Every sale counts.')];
  const heading = [`${who(lost.who)} writes over ${who(lost.over)}`, `${at(lost.atMs)}.`];
  const harms = all.map((write) =>
    harmAt({ ...write, actor: 'resource' }, 'lost-update', `${who(write.over)}’s update is lost.`, {
      culprit: write.who,
      overwritten: write.over,
    }),
  );
  return [note.harm(harms, `yes, ${at(lost.atMs)}`, heading)];
};

/** The lock let two in, or somebody went in without looking after the one ahead had left the line. */
export function whyLucky(trace: Trace): string | undefined {
  const places = placesOf(trace);
  const unchecked = places.find(({ acquired, who: name }, at) => {
    const ahead = places[at - 1];
    const entry = stepsInto(trace, `${name}/lock`, 'held')[0];
    return acquired && ahead && !ahead.acquired && entry?.event.type === 'notified' && isAbandoned(ahead, entry);
  });
  if (excessesOf(beliefsOf(trace, 'lock')).length > 0) return 'two hold the lock at once, but no sale is lost';
  return unchecked && `${who(unchecked.who)} goes in without looking, and nobody happens to be ahead`;
}

/** Whether this is the znode whose deletion the notification reports. */
function isAbandoned({ who: name }: QueueEntry, { event }: Step): boolean {
  return String(event['path']).includes(`/${name}-lock-`);
}

/** What it costs ZooKeeper to hand a lock from one to the next. */
export const requestsPerTurn: OutcomeReader = (trace) => {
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
