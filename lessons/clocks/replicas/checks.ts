import { harmAt } from '../../../core/analysis/check/harm.ts';
import { type Check, didNotHappen } from '../../../core/analysis/check/verdict.ts';
import {
  finallyStored,
  type EnteredWrite,
  type ReplicatedWrites,
  replicatedWritesOf,
} from '../../../core/analysis/facts/replicated-writes.ts';
import { isComplete, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { nameOf } from '../../../core/text/names.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { recordOf, topic } from '../../kit/outcome/note.ts';
import type { OutcomeReader } from '../../kit/outcome/outcome.ts';
import { replicas } from './cast.ts';

export function hasReplicas(trace: Trace): boolean {
  return stepsOf(trace, 'db').length > 0;
}

/** @returns the write that was made last, if a replica has stored it and its writer was never told. */
function unconfirmedIn(facts: ReplicatedWrites): EnteredWrite | undefined {
  const write = facts.writes.at(-1);
  if (!write || write.saved) return undefined;
  return replicas.some((replica) => finallyStored(facts, replica).includes(write.id)) ? write : undefined;
}

/** Of the writes that were reported as saved, both replicas end up with the one that was made last. */
export const lastSaveKept: Check = (trace) => {
  const facts = replicatedWritesOf(trace);
  const last = facts.writes.findLast(({ saved }) => saved);
  if (!last || !isComplete(trace) || unconfirmedIn(facts)) return { verdict: 'unknown' };
  const lacking = replicas.filter((replica) => !finallyStored(facts, replica).includes(last.id));
  if (lacking.length === 0) return { verdict: 'holds' };
  const hasSeen = (replica: string): boolean =>
    facts.decisions.some((own) => own.replica === replica && own.id === last.id);
  if (!lacking.some(hasSeen))
    return { ...didNotHappen(trace, `the ${last.id} never reaches the other replica`), records: [last.entered.seq] };
  const lost = facts.decisions.find(({ step, stored }) => step.seq > last.entered.seq && !stored.includes(last.id))!;
  const why = `the ${last.id} was written last, and the ${lost.stored[0]} is stored`;
  return { verdict: 'broken', why, records: [lost.step.seq, last.entered.seq] };
};

/** The correction was made last and reported as saved, and both replicas end up with the typo. */
export const correctionLost: Check = (trace) => {
  const facts = replicatedWritesOf(trace);
  const last = facts.writes.findLast(({ saved }) => saved);
  const isLost = last?.id === 'correction' && replicas.every((own) => finallyStored(facts, own).join() === 'typo');
  if (isLost && isComplete(trace)) return { verdict: 'holds', records: [last.entered.seq] };
  return didNotHappen(trace, 'the correction is not replaced by the typo');
};

export const lastSave: OutcomeReader = (trace) => {
  const goal = lastSaveKept(trace);
  const note = topic('last-write', 'Last write kept');
  const facts = replicatedWritesOf(trace);
  const unconfirmed = unconfirmedIn(facts);
  if (unconfirmed)
    return [
      note('open', 'not confirmed', `${nameOf(unconfirmed.who)} isn’t told that the ${unconfirmed.id} is saved.`),
    ];
  const last = facts.writes.findLast(({ saved }) => saved);
  if (!last || goal.verdict === 'unknown') return [note('open', 'nothing is saved', 'Nothing is saved.')];
  const what = `The ${last.id}`;
  if (goal.verdict === 'holds') return [note('well', 'yes', `${what} is kept.`)];
  const blame = { sinceMs: last.entered.atMs, victim: last.who };
  if (goal.didNotOccur) {
    const harm = harmAt(trace.records.at(-1)!, 'never', `${what} never reaches the other replica.`, blame);
    return [note.harm([harm], 'no, one replica never gets it')];
  }
  const harm = harmAt(recordOf(trace, goal)!, 'lost-update', `${what} is lost.`, blame);
  return [note.harm([harm], 'no, its stamp is lower', [`${what} is written last`, 'but it’s lost.'])];
};

/** Whether West had Ana's write when Bo made his. */
export function hadSeenTheTypo(trace: Trace): boolean {
  return replicatedWritesOf(trace).decisions.find(({ replica }) => replica === 'west')?.id === 'typo';
}

/** How long Bo waits to be told that his write is saved. */
export function boWaitsMs(trace: Trace): number {
  const { entered, saved } = replicatedWritesOf(trace).writes.find(({ who }) => who === 'bo') ?? {};
  return entered ? (saved ?? trace.records.at(-1)!).atMs - entered.atMs : 0;
}
