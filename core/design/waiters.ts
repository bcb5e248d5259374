/** Reads from a trace who still waits at its end, and whether a fault explains that. */

import type { TaskState } from '../machines/program/design-protocol.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../trace/record.ts';
import { noSession } from '../zk/messages.ts';
import { codeEffects, isCode } from './code-effects.ts';
import type { Waiter } from './design.ts';

interface OpenTask extends TaskState {
  who: string;
  seq: number;
}

interface OpenWork {
  tasks: Map<string, OpenTask>;
  /** Calls that somebody awaits and that haven't been answered, by id. */
  calls: Map<string, NonNullable<Waiter['call']> & { task: string | undefined }>;
  /** The task of each sleep and retry that isn't over. */
  timed: Map<string, string | undefined>;
}

/**
 * @param hasSetLength with `runUntil`, the author expects some waits to last.
 * @param isCutShort timers are still running, so whoever waits for one isn't stuck.
 */
export function waitersOf(records: readonly TraceRecord[], hasSetLength: boolean, isCutShort: boolean): Waiter[] {
  const { tasks, calls, timed } = openWork(records);
  const latestCalls = new Map([...calls.values()].map(({ task, ...call }) => [task, call]));
  const timedTasks = new Set(isCutShort ? timed.values() : []);
  const chainOf = (first: OpenTask): OpenTask[] => {
    const chain = [first];
    for (const { id } of chain) {
      const callee = tasks.get(latestCalls.get(id)?.id ?? '');
      if (callee) chain.push(callee);
    }
    return chain;
  };
  const chains = [...tasks.values()]
    .filter(({ id, state }) => !calls.has(id) && state !== 'parked')
    .map(chainOf)
    .filter((chain) => !chain.some(({ id, state }) => timedTasks.has(id) || (hasSetLength && state === 'parked')));
  if (chains.length === 0) return [];

  // A standby is meant to wait for as long as a healthy leader keeps its znode.
  const { clients, owners } = sessionsOf(records);
  const stuck = new Set(chains.flat().map(({ who }) => who));
  const isParked = (owner: string): boolean =>
    [...tasks.values()].some(({ who, state }) => who === owner && state === 'parked');
  const hasLeader = owners.some((owner) => !stuck.has(owner) && (hasSetLength || isParked(owner)));
  const isStandby = ({ id, who }: OpenTask): boolean => hasLeader && clients.has(who) && !latestCalls.has(id);
  return chains
    .filter((chain) => !isStandby(chain.at(-1)!))
    .map(([first]) => {
      const { id, who, line, seq } = first!;
      const call = latestCalls.get(id);
      return { who, line, seq, ...(call && { call }) };
    });
}

function openWork(records: readonly TraceRecord[]): OpenWork {
  const work: OpenWork = { tasks: new Map(), calls: new Map(), timed: new Map() };
  for (const record of records) {
    if (record.kind === 'step' && isCode(record.actor)) readStep(work, record);
    if (record.kind !== 'fault' || record.fault.type !== 'kill' || record.change !== 'begins') continue;
    for (const [id, { who }] of work.tasks) if (who === record.actor) work.tasks.delete(id);
  }
  return work;
}

function readStep({ tasks, calls, timed }: OpenWork, step: StepRecord): void {
  const { event, seq } = step;
  if (event.type === 'answered' || event.type === 'refused') calls.delete(event['call'] as string);
  if (event.type === 'settled' || event.type === 'worked') timed.delete((event['call'] ?? event['id']) as string);
  for (const effect of codeEffects(step)) {
    if (effect.type === 'call') timed.set(effect.call, effect.scope.task);
    if (effect.type === 'marked' && effect.mark.is === 'sleeps') timed.set(effect.mark.id, effect.scope.task);
    if (effect.type === 'post' && effect.message.type === 'invoke' && !effect.message.isEvent) {
      const { call: id, label, scope } = effect.message;
      calls.set(id, { id, to: participantOf(effect.to), label, task: scope.task });
    }
    if (effect.type !== 'turnEnded') continue;
    for (const task of effect.tasks) {
      if (task.state === 'finished') tasks.delete(task.id);
      else tasks.set(task.id, { ...task, who: participantOf(step.actor), seq });
    }
  }
}

/** @returns who has had a session, and who owns an ephemeral znode at the end. */
function sessionsOf(records: readonly TraceRecord[]): { clients: Set<string>; owners: string[] } {
  const clients = new Map<unknown, string>();
  const znodes = new Map<string, string>();
  for (const record of records) {
    if (record.kind === 'step' && record.event.type === 'connected')
      clients.set(record.event['sessionId'], participantOf(record.actor));
    if (record.kind === 'znode') znodes.set(record.path, record.change === 'deleted' ? noSession : record.owner);
  }
  return {
    clients: new Set(clients.values()),
    owners: [...znodes.values()].flatMap((owner) => clients.get(owner) ?? []),
  };
}

/** Whether anything was lost for good. A delay, or a pause or partition that ends, only changes the timing. */
export function hasLoss(records: readonly TraceRecord[]): boolean {
  return records.some((record) => {
    if (record.kind === 'fault') return record.fault.type === 'kill' || record.fault['forMs'] === undefined;
    return record.kind === 'lost' || (record.kind === 'session' && record.change === 'expired');
  });
}
