/**
 * The callers of a text about overload, as actors. A call passes those of these layers that the text names:
 *
 *   caller ─▶ lock ─▶ retry ─▶ budget ─▶ semaphore ─▶ pacer ─▶ breaker ─▶ timeout ─▶ the next in the chain, or the network
 *   └── each caller's own ──┘  └──────────────── shared by the callers ────────────┘
 */
import { asker } from '../../../simulator/cast/calls.ts';
import type { Actors } from '../../../kernel/actor.ts';
import type { Backoff } from '../../../machines/retry/backoff.ts';
import { ratioBudget } from '../../../machines/retry/budget.ts';
import { asWritten } from '../../../machines/retry/policy.ts';
import * as layers from '../../../machines/stack/layers.ts';
import { stack, type Layer } from '../../../machines/stack/stack.ts';
import { arrivalsMachine } from '../../../machines/workload/arrivals.ts';
import { exponential } from '../../../machines/workload/service-time.ts';
import type { Action } from '../parse/actions.ts';
import { breakerRules } from './calls.ts';
import { overloadDefaults } from './overload-defaults.ts';
import {
  allActions,
  callChain,
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  type Participant,
  type Participants,
} from './participants.ts';
import { sessionOptions } from './setup.ts';

/** Longer than any run can fill. Finite, since a trace is JSON. */
const endlessQueue = 1_000_000;

/** The actors that pass calls down to the next layer. */
interface Outlet {
  owner: string;
  addresses: readonly string[];
  /** The most calls that they make in all, and at once. A layer with too few instances would make calls wait. */
  calls: number;
  atOnce: number;
}

const network = layers.endpointLayer('service');

/** The address of the machine that makes a first caller's calls. */
export function sourceOf(caller: Participant, { resources }: Participants): string {
  return `${caller.name}/${callGapMs(caller, resources) === undefined ? 'asker' : 'client'}`;
}

/** @param untilMs when callers with a rate stop. */
export function callStacks(participants: Participants, starts: Record<string, number>, untilMs: number): Actors {
  const actors: Actors = {};
  const [first, ...middle] = callChain(participants.clients) as [Participant, ...Participant[]];
  const addShared = (above: Outlet[], client: Participant) => {
    const shared = sharedLayers(client, participants);
    const owner = above.length > 1 ? 'the-shared-client' : client.name;
    const hasBreaker = shared.some(({ name }) => name === 'breaker');
    return shared.reduce((outlets, layer) => [addLayer(actors, outlets, hasBreaker ? 'breaker' : owner, layer)], above);
  };
  const addOwn = (above: Outlet[], client: Participant): Outlet => {
    const { name, actions } = client;
    const outlet = addLayer(actors, above, name, retryLayerOf(client, participants));
    const calls = outlet.calls * triesOf(actions);
    // The next in the chain goes on with a try that has timed out.
    const abandons = middle.length > 0 && client !== middle.at(-1) && findAction(actions, 'giveUp');
    return { ...outlet, calls, atOnce: abandons ? calls : outlet.atOnce };
  };
  const callers = firstCallers(participants.clients).map((caller) => {
    const source = addSource(actors, caller, participants, untilMs - starts[caller.name]!);
    const lock = lockLayerOf(caller, participants);
    return addOwn([lock ? addLayer(actors, [source], caller.name, lock) : source], caller);
  });
  const last = middle.reduce((above, client) => addShared([addOwn(above, client)], client), addShared(callers, first));
  for (const outlet of last) addLayer(actors, [outlet], outlet.owner, network);
  return actors;
}

function addSource(actors: Actors, caller: Participant, participants: Participants, forMs: number): Outlet {
  const { name: owner, actions } = caller;
  const [name, gapMs] = [sourceOf(caller, participants), callGapMs(caller, participants.resources)];
  if (gapMs === undefined) {
    Object.assign(actors, asker(owner, '', { patienceMs: Infinity }));
    return { owner, addresses: [name], calls: 1, atOnce: 1 };
  }
  const { isRandom } = findAction(actions, 'call')!;
  const mean = Math.max(1, Math.ceil(forMs / gapMs));
  // Random calls stop by the clock. Their number stays within five standard deviations.
  const calls = isRandom ? mean + 5 * Math.ceil(Math.sqrt(mean)) : mean;
  actors[name] = {
    machine: arrivalsMachine,
    input: { name, gapMs, calls, ...(isRandom && { spread: exponential, forMs }) },
  };
  const atOnce = isRandom ? calls : Math.min(calls, Math.ceil(longestCallMs(actions) / gapMs) + 2);
  return { owner, addresses: [name], calls, atOnce };
}

function longestCallMs(actions: readonly Action[]): number {
  const tries = triesOf(actions);
  if (tries === Infinity || actions.some(({ does }) => ['pace', 'cap', 'retryAfter'].includes(does))) return Infinity;
  const { baseMs, windowCapMs = baseMs } = backoffOf(actions);
  const waitMs = Math.min(windowCapMs, baseMs * (1 << Math.min(30, Math.max(0, tries - 2))));
  return tries * (findAction(actions, 'giveUp')?.ms ?? Infinity) + (tries - 1) * waitMs;
}

/** A cancellation reaches only the network layer, which then drops the answer. */
function addLayer(actors: Actors, above: readonly Outlet[], owner: string, { below: _, ...layer }: Layer): Outlet {
  const sum = (key: 'calls' | 'atOnce') => above.reduce((total, outlet) => total + outlet[key], 0);
  const callers = above.flatMap(({ addresses }) => addresses);
  const added = stack(owner, layer, { callers, callsAtOnce: sum('atOnce') });
  const call = [`${owner}/${layer.name}`];
  const cancel = layer.machine === network.machine ? call : [];
  for (const address of callers) actors[address]!.wires = { ...actors[address]!.wires, call, cancel };
  Object.assign(actors, added);
  const addresses = Object.keys(added).filter((address) => added[address]!.machine === layer.machine);
  return { owner, addresses, calls: sum('calls'), atOnce: sum('atOnce') };
}

/** The caller keeps the lock through all of its tries, and goes on if it loses it. */
function lockLayerOf({ actions }: Participant, { resources, settings }: Participants): Layer | undefined {
  const path = findAction(actions, 'take')?.path;
  if (path === undefined) return undefined;
  const { timeoutMs: sessionTimeoutMs, servers } = sessionOptions(settings);
  const permits = findInAny(resources, 'permit')?.count ?? overloadDefaults.permits;
  return layers.gate(network, {
    path,
    permits,
    sessionTimeoutMs,
    servers,
    acquireTimeoutMs: Infinity,
    onDoubt: 'goesOn',
  });
}

const triesOf = (actions: readonly Action[]): number => findAction(actions, 'try')?.times ?? overloadDefaults.tries;

function retryLayerOf(client: Participant, participants: Participants): Layer {
  const { actions } = client;
  const hasTimeoutBelow = sharedLayers(client, participants).some(({ name }) => name === 'timeout');
  const tryTimeoutMs = hasTimeoutBelow ? undefined : findAction(actions, 'giveUp')?.ms;
  const policy = { ...asWritten, totalCalls: triesOf(actions), backoff: backoffOf(actions) };
  if (findAction(actions, 'retryAfter')) policy.retryAfter = 'added';
  return layers.retryLayer(network, { ...policy, ...(tryTimeoutMs && { tryTimeoutMs }) });
}

type Waits = Extract<Backoff, { kind: 'fixed' | 'exponential' }>;

function backoffOf(actions: readonly Action[]): Waits {
  const [fixed, growing] = [findAction(actions, 'wait'), findAction(actions, 'backOff')];
  const jitter = findAction(actions, 'jitter') && ({ jitter: 'full', floorMs: 0 } as const);
  if (fixed) return { kind: 'fixed', baseMs: fixed.ms, ...jitter };
  if (!growing) return { ...(overloadDefaults.backoff as Waits), ...jitter };
  const { ms: baseMs, capMs = Math.max(baseMs, overloadDefaults.backoffCapMs) } = growing;
  return { kind: 'exponential', baseMs, factor: 2, windowCapMs: capMs, ...jitter };
}

function sharedLayers({ actions }: Participant, { resources }: Participants): Layer[] {
  const [budget, cap, pace] = [findAction(actions, 'budget'), findAction(actions, 'cap'), findAction(actions, 'pace')];
  const [rules, timeout] = [breakerRules(allActions(resources)), findAction(actions, 'giveUp')];
  const windowMs = budget?.windowMs ?? overloadDefaults.budgetWindowMs;
  return [
    budget && layers.retryBudgetLayer(network, { budget: ratioBudget({ ratio: budget.percent / 100, windowMs }) }),
    cap && layers.bulkheadLayer(network, { maxConcurrent: cap.count, queueLength: endlessQueue }),
    pace &&
      layers.rateLimitLayer(network, { quota: { kind: 'paced', intervalMs: pace.perMs / pace.count, toleranceMs: 0 } }),
    rules && layers.breakerLayer(network, rules),
    // A breaker has to see a timeout, and the wait for a turn is no part of a try.
    (cap ?? pace ?? rules) && timeout && layers.timeoutLayer(network, { totalMs: timeout.ms }),
  ].filter((layer) => layer !== undefined);
}
