import { isComplete } from '../../core/analysis/facts/steps.ts';
import { didNotHappen, type Check, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { isLate } from '../../core/analysis/facts/writes.ts';
import type { Service } from '../../core/machines/lock-service/presets.ts';
import type { Trace } from '../../core/trace/record.ts';
import { lateWriteHarms } from '../kit/outcome/locks.ts';
import { at, inWords, topic, who } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { boGotMs, historiesOf, type History, isTakenAway, isWipedBefore, servicesWhere } from './history.ts';

export const isWrittenLate = ({ writes }: History): boolean => writes.some(isLate);

/** Neither of them has finished the job, and Ana has the lock to the end. */
export const isStuck = ({ turns, writes }: History): boolean =>
  turns.at(-1)?.participant === 'ana' && turns.at(-1)?.toMs === Infinity && writes.length === 0;

const namesOf = (histories: readonly History[]) => histories.map(({ service }) => service).join(', ');

/** No report takes a write by an earlier holder after one by a later. */
export const noLateWrite: Check = (trace) => {
  const harmed = historiesOf(trace).filter(isWrittenLate);
  if (harmed.length === 0) return holdsSoFar(trace);
  const records = harmed.flatMap(({ writes }) => writes.filter(isLate).map(({ step }) => step.seq));
  const why = `a report takes a write by an earlier holder after one by a later, with ${namesOf(harmed)}`;
  return { verdict: 'broken', why, records: records.sort((a, b) => a - b), measured: harmed.length, unit: 'locks' };
};

export const nobodyStuck: Check = (trace) => {
  const stuck = historiesOf(trace).filter(isStuck);
  if (stuck.length === 0 || !isComplete(trace)) return holdsSoFar(trace);
  return { verdict: 'broken', why: `Bo never gets the lock, with ${namesOf(stuck)}` };
};

export const everyReportWritten: Check = (trace) => {
  const isUnwritten = ({ writes }: History) => !writes.some(({ isAccepted }) => isAccepted);
  if (!historiesOf(trace).some(isUnwritten)) return { verdict: 'holds' };
  return didNotHappen(trace, `the report is never written with ${servicesWhere(trace, isUnwritten)}`);
};

/** Ana has lost a lock by the time she writes, and nothing checks her write. */
export function whyLucky(trace: Trace): string | undefined {
  const services = servicesWhere(trace, (history) => {
    const write = history.writes.find(({ who, isAccepted }) => who === 'ana' && isAccepted);
    if (!write || write.token !== undefined) return false;
    return isTakenAway(history) || isWipedBefore(trace, history, write.atMs);
  });
  return services ? `Ana loses the lock with ${services}, but she writes before Bo does` : undefined;
}

/** @returns `Ana is refused with Redis and etcd, and Bo with Redis.` */
function refusalsIn(trace: Trace): string {
  const refusals = ['ana', 'bo'].flatMap((writer) => {
    const isRefused = ({ writes }: History) => writes.some((write) => write.who === writer && !write.isAccepted);
    const services = servicesWhere(trace, isRefused);
    return services ? [{ name: who(writer), services }] : [];
  });
  const clauses = refusals.map(({ name, services }, at) => `${name}${at === 0 ? ' is refused' : ''} with ${services}`);
  return `${clauses.join(', and ')}.`;
}

/** It happens with these of the run's locks, and with no other. */
export function exactly(happens: (history: History) => boolean, ...expected: Service[]): Check {
  return (trace) => {
    const odd = historiesOf(trace).filter((history) => happens(history) !== expected.includes(history.service));
    return odd.length === 0 ? holdsSoFar(trace) : didNotHappen(trace, `it is the other way round with ${namesOf(odd)}`);
  };
}

/** One fact for each lock. */
export const eachLock: OutcomeReader = (trace) => {
  const histories = historiesOf(trace);
  const namesOf = (test: (history: History) => boolean) =>
    inWords(histories.filter(test).map(({ service }) => service));
  const isRefused = ({ writes }: History) => writes.some(({ isAccepted }) => !isAccepted);
  return histories.map((history) => {
    const note = topic(history.id, history.service);
    const { who: writer = '', atMs = 0 } = history.writes.find((write) => isLate(write) || !write.isAccepted) ?? {};
    const harm = [`${who(writer)} writes late`, `with ${namesOf(isWrittenLate)}.`];
    if (isWrittenLate(history)) return note.harm(lateWriteHarms(history.writes), `a late write, ${at(atMs)}`, harm);
    if (!isComplete(trace)) return note('open', 'no late write so far');
    if (isStuck(history)) return note('open', 'Bo waits for good', `Bo never gets the lock, with ${namesOf(isStuck)}.`);
    if (isRefused(history)) return note('well', `a write is refused, ${at(atMs)}`, refusalsIn(trace), atMs);
    const gotMs = boGotMs(history);
    return gotMs === Infinity ? note('well', 'Bo isn’t let in') : note('well', `Bo’s ${at(gotMs)}`, undefined, gotMs);
  });
};
