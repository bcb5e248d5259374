/** What became of the writes to two replicas. */

import type { ReplicaStamp } from '../../machines/clock/stamped-replica.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Trace, Typed } from '../../trace/record.ts';
import { oncePerTrace, type Step, stepsOf } from './steps.ts';

/** A value that a clerk enters. */
export interface EnteredWrite {
  id: string;
  who: string;
  entered: Step;
  /** When the clerk is told that it is saved. */
  saved: Step | undefined;
}

/** What a replica does with a write. */
export interface ReplicaDecision {
  replica: string;
  id: string;
  step: Step;
  is: 'kept' | 'dropped' | 'refused';
  /** All that the replica has afterwards. */
  stored: readonly string[];
  /** A write has either a stamp or the version that it replaces. */
  stamp: ReplicaStamp | undefined;
  replaces: number | undefined;
}

/** A message from one replica to the other. */
export interface ReplicaMessage {
  from: string;
  to: string;
  body: Typed;
  sentMs: number;
  /** When it has got past the network, and its lag begins. Infinity if it never does. */
  passedMs: number;
  arrivedMs: number;
}

export interface ReplicatedWrites {
  /** Each list is in the order of the run. */
  writes: EnteredWrite[];
  decisions: ReplicaDecision[];
  messages: ReplicaMessage[];
}

/** The machines must have the addresses `NAME/clerk`, `NAME/db` and `NAME/lag`. In any other run, the lists are empty. */
export const replicatedWritesOf: (trace: Trace) => ReplicatedWrites = oncePerTrace((trace) => ({
  writes: writesIn(stepsOf(trace, 'clerk')),
  decisions: stepsOf(trace, 'db').flatMap(decisionsIn),
  messages: stepsOf(trace, 'db').flatMap((step) => messagesIn(trace, step)),
}));

/** @returns what a replica has in the end. */
export function finallyStored({ decisions }: ReplicatedWrites, replica: string): readonly string[] {
  return decisions.findLast((decision) => decision.replica === replica)?.stored ?? [];
}

function writesIn(steps: readonly Step[]): EnteredWrite[] {
  return steps
    .filter(({ event, to }) => event.type === 'enter' && to === 'saving')
    .map((entered) => ({
      id: textOf(entered.event, 'id')!,
      who: participantOf(entered.actor),
      entered,
      saved: steps.find(({ actor, to }) => actor === entered.actor && to === 'saved'),
    }));
}

function decisionsIn(step: Step): ReplicaDecision[] {
  return step.effects.flatMap((effect) => {
    const { type } = effect;
    if (type !== 'kept' && type !== 'dropped' && type !== 'refused') return [];
    return {
      replica: participantOf(step.actor),
      id: textOf(effect, 'id')!,
      step,
      is: type,
      stored: effect['stored'] as string[],
      stamp: effect['stamp'] as ReplicaStamp | undefined,
      replaces: numberOf(effect, 'replaces'),
    };
  });
}

function messagesIn(trace: Trace, { actor, atMs, effects }: Step): ReplicaMessage[] {
  return effects.flatMap((effect) => {
    const address = textOf(effect, 'to');
    if (effect.type !== 'post' || !address?.endsWith('/lag')) return [];
    const body = effect['message'] as Typed;
    const to = participantOf(address);
    const isIt = ({ event }: Step): boolean => ['type', 'id', 'replaces'].every((key) => event[key] === body[key]);
    const heardMs = (by: string): number => stepsOf(trace, by).find(isIt)?.atMs ?? Infinity;
    const from = participantOf(actor);
    return { from, to, body, sentMs: atMs, passedMs: heardMs(address), arrivedMs: heardMs(`${to}/db`) };
  });
}
