/** Reads from a trace who still waits at its end, and whether a fault explains that. */

import { lockMethods, type TaskState } from '../../machines/program/design-protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../trace/record.ts';
import { noSession } from '../../zk/messages.ts';
import { codeEffects, isCode } from './code-effects.ts';
import type { Waiter } from './design.ts';

interface OpenTask extends TaskState {
  who: string;
  seq: number;
}

interface OpenCall extends Required<Omit<Waiter, 'who' | 'blocked'>> {
  task: string | undefined;
  /** A timeout or a retry may have given it up. */
  isGuarded: boolean;
}

interface OpenWork {
  tasks: Map<string, OpenTask>;
  /** Calls that somebody awaits and that haven't been answered, by id. */
  calls: Map<string, OpenCall>;
  /** The task of each sleep and retry that isn't over. */
  timed: Map<string, string | undefined>;
  /** By task, the path of the lock that it waits for. */
  locks: Map<string | undefined, string>;
  /** Requests to ZooKeeper that haven't been answered, by id. */
  requests: Map<string, { task: string | undefined; text: string }>;
}

/**
 * @param hasSetLength with `runUntil`, the author expects some waits to last.
 * @param isCutShort timers are still running, so whoever waits for one isn't stuck.
 */
export function waitersOf(records: readonly TraceRecord[], hasSetLength: boolean, isCutShort: boolean): Waiter[] {
  const work = openWork(records);
  const { tasks, calls, timed, locks } = work;
  const awaited = awaitedCalls(work);
  const timers = new Map<string | undefined, number>();
  if (isCutShort) for (const task of timed.values()) timers.set(task, (timers.get(task) ?? 0) + 1);
  const isExcused = ({ id, state, branches }: OpenTask): boolean =>
    state === 'parked' ? hasSetLength : (timers.get(id) ?? 0) >= branches;
  const chainOf = (first: OpenTask): OpenTask[] => {
    const chain = [first];
    for (const { id } of chain) {
      const callee = tasks.get(awaited.get(id)?.call.id ?? '');
      if (callee) chain.push(callee);
    }
    return chain;
  };
  const chains = [...tasks.values()]
    .filter(({ id, state }) => !calls.has(id) && state !== 'parked')
    .map(chainOf)
    .filter((chain) => !chain.some(isExcused));
  if (chains.length === 0) return [];

  // A standby is meant to wait for as long as a healthy leader keeps its znode. The end may catch that leader in a call.
  const { clients, znodes } = sessionsOf(records);
  const stuck = new Set(
    chains.flatMap((chain) => (!isCutShort || locks.has(chain.at(-1)!.id) ? chain.map(({ who }) => who) : [])),
  );
  const isParked = (owner: string): boolean =>
    [...tasks.values()].some(({ who, state }) => who === owner && state === 'parked');
  const led = znodes.filter(({ owner }) => !stuck.has(owner) && (hasSetLength || isParked(owner)));
  const isStandby = ({ id, who }: OpenTask): boolean =>
    clients.has(who) &&
    !awaited.has(id) &&
    led.some(({ path, owner }) => owner !== who && path.startsWith(`${locks.get(id) ?? ''}/`));
  return chains
    .filter((chain) => !isStandby(chain.at(-1)!))
    .map((chain) => {
      const [first] = chain;
      const last = chain.at(-1)!;
      const open = awaited.get(first!.id);
      const { line, seq } = open && !open.isGuarded && first!.branches > 1 ? open : first!;
      const blocked = awaited.has(last.id) ? undefined : blockedAt(last, work);
      return { who: first!.who, line, seq, ...(open && { call: open.call }), ...(blocked && { blocked }) };
    });
}

function blockedAt({ id, who, line }: OpenTask, { requests }: OpenWork): Waiter['blocked'] {
  return { who, line, request: [...requests.values()].find(({ task }) => task === id)?.text };
}

/** @returns where an `at` or a callback of this participant waits after these records. A method's task has its caller's id. */
export function ownTaskLine(records: readonly TraceRecord[], who: string): number | undefined {
  return [...openWork(records).tasks.values()].find((task) => task.who === who && task.id.startsWith(`${who}#`))?.line;
}

/** @returns by task, its latest open call. With several branches, the earliest: a later one may just be a heartbeat. */
function awaitedCalls({ tasks, calls }: OpenWork): Map<string | undefined, OpenCall> {
  const awaited = new Map<string | undefined, OpenCall>();
  for (const open of calls.values()) {
    const earlier = awaited.get(open.task);
    if (!earlier || earlier.isGuarded || tasks.get(open.task ?? '')?.branches === 1) awaited.set(open.task, open);
  }
  return awaited;
}

function openWork(records: readonly TraceRecord[]): OpenWork {
  const work: OpenWork = {
    tasks: new Map(),
    calls: new Map(),
    timed: new Map(),
    locks: new Map(),
    requests: new Map(),
  };
  for (const record of records) {
    if (record.kind === 'step' && isCode(record.actor)) readStep(work, record);
    if (record.kind !== 'fault' || record.fault.type !== 'kill' || record.change !== 'begins') continue;
    for (const [id, { who }] of work.tasks) if (who === record.actor) work.tasks.delete(id);
  }
  return work;
}

function readStep({ tasks, calls, timed, locks, requests }: OpenWork, step: StepRecord): void {
  const { event, seq } = step;
  if (event.type === 'answered' || event.type === 'refused') calls.delete(event['call'] as string);
  if (event.type === 'settled' || event.type === 'worked') timed.delete((event['call'] ?? event['id']) as string);
  for (const effect of codeEffects(step)) {
    if (effect.type === 'call') timed.set(effect.call, effect.scope.task);
    if (effect.type === 'marked' && effect.mark.is === 'sleeps' && effect.mark.forMs !== null)
      timed.set(effect.mark.id, effect.scope.task);
    if (effect.type === 'marked' && effect.mark.is === 'zk') {
      const { step: stage, call, method, path, text } = effect.mark;
      const { task } = effect.scope;
      if (stage === 'request') requests.set(call, { task, text });
      else requests.delete(call);
      if (lockMethods.includes(method) && stage === 'request') locks.set(task, path);
      else if (lockMethods.includes(method)) locks.delete(task);
    }
    if (effect.type === 'post' && effect.message.type === 'invoke' && !effect.message.isEvent) {
      const { call: id, label, scope, line } = effect.message;
      const isGuarded = Boolean(scope.timeouts ?? scope.attempt);
      calls.set(id, { call: { id, to: participantOf(effect.to), label }, line, seq, task: scope.task, isGuarded });
    }
    if (effect.type !== 'turnEnded') continue;
    for (const task of effect.tasks) {
      if (task.state === 'finished') tasks.delete(task.id);
      else tasks.set(task.id, { ...task, who: participantOf(step.actor), seq });
    }
  }
}

/** @returns who has had a session, and the ephemeral znodes at the end. */
function sessionsOf(records: readonly TraceRecord[]): {
  clients: Set<string>;
  znodes: { path: string; owner: string }[];
} {
  const clients = new Map<unknown, string>();
  const znodes = new Map<string, string>();
  for (const record of records) {
    if (record.kind === 'step' && record.event.type === 'connected')
      clients.set(record.event['sessionId'], participantOf(record.actor));
    if (record.kind === 'znode') znodes.set(record.path, record.change === 'deleted' ? noSession : record.owner);
  }
  return {
    clients: new Set(clients.values()),
    znodes: [...znodes].flatMap(([path, session]) =>
      clients.has(session) ? { path, owner: clients.get(session)! } : [],
    ),
  };
}

/** Whether anything was lost for good. A delay, or a pause or partition that ends, only changes the timing. */
export function hasLoss(records: readonly TraceRecord[]): boolean {
  return records.some((record) => {
    if (record.kind === 'fault') return record.fault.type === 'kill' || record.fault['forMs'] === undefined;
    return record.kind === 'lost' || (record.kind === 'session' && record.change === 'expired');
  });
}
