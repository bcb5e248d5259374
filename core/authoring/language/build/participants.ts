/** Reads a script's declarations as participants, and answers the questions that validation and the builders share. */
import { namingOf } from './naming.ts';
import type { RetryPolicy } from '../../../machines/retry/policy.ts';
import type { Naming } from '../../../text/names.ts';
import type { Action } from '../parse/actions.ts';
import { limits } from '../parse/limits.ts';
import { isReservedName } from '../parse/namesakes.ts';
import type { Declaration, Script } from '../parse/script.ts';
import { serviceOf } from '../parse/services.ts';
import type { Settings } from '../parse/settings.ts';

/** A client or a resource, with the actions of all its declarations. */
export type Participant = Omit<Declaration, 'names' | 'clauses'> & { name: string };

/** The input of a builder. */
export interface Participants extends Pick<Script, 'spellings'> {
  naming: Naming;
  /** Those that act: they take a lock, stand for leader, register, call or pay. */
  clients: readonly Participant[];
  /** Those that only have properties: a lock, a report, a called service, a breaker. */
  resources: readonly Participant[];
  /** The clients' names. */
  names: readonly string[];
  /** The resource that the clients write, and whether it checks fencing tokens. */
  written: string | undefined;
  checks: boolean;
  settings: Settings;
  faults: Script['faults'];
}

export function participantsOf(script: Script): Participants {
  const { declarations, settings, faults, spellings } = script;
  const all = groupByName(declarations).map((participant) => withTtl(participant, settings));
  const resources = all.filter((participant) => !topicOf(participant));
  const clients = all.filter(topicOf);
  const names = clients.map(({ name }) => name);
  const [written, checks] = [findInAny(clients, 'write')?.what, findInAny(resources, 'check') !== undefined];
  const targets = allActions(clients).flatMap((action) => ('target' in action ? [action.target] : []));
  const naming = namingOf([...new Set([...names, ...targets])], script);
  return { clients, resources, names, written, checks, settings, faults, spellings, naming };
}

/** A later sentence can add to an earlier one: `the shop uses a key`. */
function groupByName(declarations: readonly Declaration[]): Participant[] {
  const all: Participant[] = [];
  for (const { names, clauses: _, ...declaration } of declarations)
    for (const name of names) {
      // What a resource does from some time on is a change of its own, and takes no additions.
      const known = all.find((other) => other.name === name && (other.atMs === undefined || topicOf(other)));
      const adds = known && declaration.atMs === undefined && !topicIn(declaration.actions);
      if (adds) known.actions = [...known.actions, ...declaration.actions];
      else all.push({ name, ...declaration });
    }
  return all;
}

/** The `ttl` setting applies to every lock that has no TTL of its own. */
function withTtl(participant: Participant, { ttlMs }: Settings): Participant {
  if (ttlMs === undefined) return participant;
  const actions = participant.actions.map((action) =>
    action.does === 'take' ? { leaseMs: ttlMs, ...action } : action,
  );
  return { ...participant, actions };
}

/** A client's first action. All clients of a text share one. */
export const topics = ['take', 'stand', 'register', 'call', 'pay'] as const;
export type Topic = (typeof topics)[number];

function topicIn(actions: readonly Action[]): Topic | undefined {
  const [first] = actions.flatMap(({ does }) => topics.filter((topic) => topic === does));
  // A lock around a call is part of how it is made.
  return first === 'take' && findAction(actions, 'call') ? 'call' : first;
}

/** A client that reads and writes without a lock belongs with those that take one. */
export function topicOf({ actions }: Participant): Topic | undefined {
  return topicIn(actions) ?? (findAction(actions, 'read') ? 'take' : undefined);
}

/** The names of the usual examples, whose runs are thus the same with roles as without. */
const usualNames: Readonly<Record<Topic, readonly string[]>> = {
  take: ['ana', 'bo', 'cy'],
  stand: ['ana', 'bo', 'cy'],
  register: ['checkout'],
  call: ['web', 'api', 'search'],
  pay: ['shop', 'bank'],
};

/** @returns for each participant, a name that depends only on its place in the text. */
export function rolesByPlace(names: readonly string[], topic: Topic): Map<string, string> {
  const own = names.filter((name) => !isReservedName(name));
  return new Map(own.map((name, at) => [name, usualNames[topic][at] ?? `client-${at + 1}`]));
}

/** Each kind has a builder, in the file of that name. */
export type RunKind =
  | 'services'
  | 'locks'
  | 'semaphores'
  | 'elections'
  | 'registries'
  | 'payments'
  | 'calls'
  | 'overload'
  | 'gated-calls';

export function runKindOf(participants: Participants): RunKind {
  const { clients, resources, settings } = participants;
  if (isOverload(participants)) return findInAny(clients, 'take') ? 'gated-calls' : 'overload';
  const topic = topicOf(clients[0]!)!;
  if (serviceOf(settings) && (topic === 'take' || topic === 'stand')) return 'services';
  if (topic !== 'take')
    return ({ stand: 'elections', register: 'registries', pay: 'payments', call: 'calls' } as const)[topic];
  if (findInAny(clients, 'take')?.leaseMs !== undefined) return 'services';
  return findInAny(resources, 'permit') ? 'semaphores' : 'locks';
}

/** What a lock's client may say besides its steps and its timeout. */
export const lockOptions: readonly Action['does'][] = ['stopWhen', 'goOn', 'repeat', 'stay', 'renew'];

const overloadVerbs: readonly Action['does'][] = [
  'serve',
  'queue',
  'allow',
  'backOff',
  'jitter',
  'budget',
  'retryAfter',
  'bucket',
  'cap',
  'pace',
  'take',
  ...lockOptions,
];

/** Whether a text about calls has anything that only overload.ts builds. */
export function isOverload({ clients, resources }: Pick<Participants, 'clients' | 'resources'>): boolean {
  if (!clients[0] || topicOf(clients[0]) !== 'call') return false;
  const hasOwnWords = allActions([...clients, ...resources]).some((action) => {
    if (action.does === 'call') return (action.withinMs ?? action.isRandom) !== undefined;
    if (action.does === 'try') return action.times === Infinity || resources.some(isBreaker);
    return overloadVerbs.includes(action.does);
  });
  if (hasOwnWords) return true;
  if (isCallChain(clients)) return firstCallers(clients).length > 1 || resources.some(isBreaker);
  return new Set(clients.map(({ actions }) => JSON.stringify(actions))).size > 1;
}

export const isBreaker = ({ actions }: Participant): boolean =>
  actions.some(({ does }) => does === 'open' || does === 'openAt');

/** @returns the time between a caller's calls, or undefined if it calls once. Before a breaker, the default is a second. */
export function callGapMs({ actions }: Participant, resources: readonly Participant[]): number | undefined {
  const { everyMs, withinMs } = findAction(actions, 'call') ?? {};
  const isSingle = (withinMs ?? findAction(actions, 'take') ?? findAction(actions, 'repeat')) !== undefined;
  return everyMs ?? (!isSingle && resources.some(isBreaker) ? 1000 : undefined);
}

/** The clients that nobody calls. */
export function firstCallers(clients: readonly Participant[]): Participant[] {
  const callees = new Set(clients.map(calleeOf));
  return clients.filter(({ name }) => !callees.has(name));
}

export function findAction<Does extends Action['does']>(actions: readonly Action[], does: Does) {
  return actions.find((action): action is Extract<Action, { does: Does }> => action.does === does);
}

type WithActions = Pick<Participant, 'actions'>;

/** @returns the first action of this kind that any of the participants has. */
export function findInAny<Does extends Action['does']>(participants: readonly WithActions[], does: Does) {
  return findAction(allActions(participants), does);
}

export const allActions = (participants: readonly WithActions[]): Action[] =>
  participants.flatMap(({ actions }) => actions);

export function lockPaths(clients: readonly WithActions[]): string[] {
  return [...new Set(allActions(clients).flatMap((action) => (action.does === 'take' ? [action.path] : [])))];
}

/** `the lock has 2 permits` is about /lock. */
export const pathOf = ({ name }: Participant): string => (name === 'lock' ? '/lock' : name);

export function permitsOf(path: string, resources: readonly Participant[]): number {
  const own = resources.filter((resource) => pathOf(resource) === path);
  return findInAny(own, 'permit')?.count ?? 1;
}

/** kazoo's lock gives no token, has one permit, and doesn't tell its holder of a lost connection. */
export function exceedsKazoo({ clients, resources }: Pick<Participants, 'clients' | 'resources'>): boolean {
  return Boolean(findInAny(resources, 'check') ?? findInAny(resources, 'permit') ?? findInAny(clients, 'stopWhen'));
}

export const calleeOf = ({ actions }: Participant): string | undefined => findAction(actions, 'call')?.target;

/** Whether a callee calls another in turn. */
export function isCallChain(clients: readonly Participant[]): boolean {
  return firstCallers(clients).length < clients.length;
}

/** @returns the clients that call each other, from the first caller on. Clients outside that chain are left out. */
export function callChain(clients: readonly Participant[]): Participant[] {
  const chain: Participant[] = [];
  let [next] = firstCallers(clients);
  while (next && !chain.includes(next)) {
    chain.push(next);
    const callee = calleeOf(next);
    next = clients.find(({ name }) => name === callee);
  }
  return chain;
}

export const roundsOf = (actions: readonly Action[]): number => findAction(actions, 'repeat')?.times ?? 1;

/** `work 2 s, write the report 3 times` works before each of the writes. @returns the work and the steps of all rounds. */
export function effortOf({ actions }: WithActions): { workMs: number; steps: number } {
  let [workMs, steps] = [0, 0];
  let lastMs: number | undefined;
  for (const action of actions) {
    if (action.does === 'work') lastMs = action.ms;
    const times = action.does === 'write' ? (action.times ?? 1) : 1;
    const works = action.does === 'work' ? 1 : times - 1;
    workMs += works * (lastMs ?? 0);
    if (['take', 'read', 'write'].includes(action.does)) steps += times;
    if (lastMs !== undefined) steps += works;
  }
  return { workMs: workMs * roundsOf(actions), steps: steps * roundsOf(actions) };
}

/** How long all of them work, one after the other. */
export function totalWorkMs(clients: readonly Participant[]): number {
  return clients.reduce((sum, client) => sum + effortOf(client).workMs, 0);
}

/** A client that doesn't work counts as one that works for a moment. */
export function shortestWorkMs(clients: readonly Participant[]): number {
  const worksOf = ({ actions }: Participant) =>
    actions.flatMap((action) => (action.does === 'work' ? [action.ms] : []));
  return Math.min(...clients.map(worksOf).flatMap((works) => (works.length > 0 ? works : [400])));
}

export const writersTakeLock = (clients: readonly Participant[]): boolean =>
  clients.every(({ actions }) => findAction(actions, 'take') ?? !findAction(actions, 'write'));

/** How often a client tries, and its wait between tries if the text gives one. */
export function retriesOf(actions: readonly Action[]): { totalCalls: number; backoff?: RetryPolicy['backoff'] } {
  const wait = findAction(actions, 'wait');
  const totalCalls = findAction(actions, 'try')?.times ?? 1;
  return { totalCalls, ...(wait && { backoff: { kind: 'fixed', baseMs: wait.ms } }) };
}

/** Roughly how many tries of one call fit into a run. The default wait soon reaches 10 s. */
export function triesInRun(actions: readonly Action[]): number {
  const waitMs = findAction(actions, 'wait')?.ms ?? 10_000;
  return Math.min(retriesOf(actions).totalCalls, Math.ceil(limits.runMs / waitMs));
}

/**
 * Clients start in the order of the text, each while the one before is still working.
 *
 * @param shortestMs the shortest work. Without work, they still start far enough apart that the network can't reorder them.
 */
export function startTimes(
  clients: readonly Participant[],
  shortestMs = shortestWorkMs(clients),
): Record<string, number> {
  const gapMs = Math.min(800, Math.round(shortestMs / 2)) || 1;
  const crowd = clients.filter(({ isCrowd }) => isCrowd).length;
  return Object.fromEntries(
    clients.map(({ name, atMs, isCrowd }, at) => {
      const together = at === 0 ? 200 : 300 + Math.round((200 * at) / crowd);
      return [name, atMs ?? (isCrowd ? together : 200 + at * gapMs)];
    }),
  );
}
