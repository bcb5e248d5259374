/**
 * The callers of a text about overload, as actors. A call passes those of these layers that the text names:
 *
 *   caller ─▶ lock ─▶ retry ─▶ budget ─▶ semaphore ─▶ pacer ─▶ breaker ─▶ timeout ─▶ the next in the chain, or the network
 *   └── each caller's own ──┘  └──────────────── shared by the callers ────────────┘
 */
import { groupBy } from '../../../collections/group-by.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { lanesMachine } from '../../../machines/calls/lanes.ts';
import { ratioBudget } from '../../../machines/retry/budget.ts';
import { asWritten } from '../../../machines/retry/policy.ts';
import type { GateInput } from '../../../machines/stack/gate.ts';
import * as layers from '../../../machines/stack/layers.ts';
import { stack, type Layer } from '../../../machines/stack/stack.ts';
import { arrivalsMachine } from '../../../machines/workload/arrivals.ts';
import { askerMachine } from '../../../machines/workload/asker.ts';
import { exponential } from '../../../machines/workload/service-time.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Action } from '../parse/actions.ts';
import { roles } from '../parse/faults.ts';
import { backoffOf } from './backoff-of.ts';
import { breakerRules } from './calls.ts';
import { overloadDefaults } from './overload-defaults.ts';
import {
  allActions,
  callChain,
  calleeOf,
  callGapMs,
  findAction,
  firstCallers,
  roundsOf,
  type Participant,
  type Participants,
} from './participants.ts';

/** Longer than any run can fill. Finite, since a trace is JSON. */
const endlessQueue = 1_000_000;

/** The actors that pass calls down to the next layer. */
interface Outlet {
  owner: string;
  addresses: readonly string[];
  /** The most calls that they make in all, and at once. A layer with too few instances would make calls wait. */
  calls: number;
  atOnce: number;
  /** Whether a caller above may stop, which the layers of its own process must hear of. */
  cancels?: boolean;
}

/** A restarted caller goes on numbering its calls, since the service may still be working on an earlier one. */
const disk = ['made'];

const network = layers.endpointLayer('service');

/** The address of the machine that makes a first caller's calls. */
export function sourceOf(caller: Participant, { resources }: Participants): string {
  return `${caller.name}/${callGapMs(caller, resources) === undefined ? 'asker' : 'client'}`;
}

/** The address of the machine that holds the lock during a caller's call. */
export const gateOf = (name: string): string => `${name}/gate`;

/**
 * @param untilMs when callers with a rate stop.
 * @param gates the gate of each caller that takes a lock, with what that needs.
 */
export function callStacks(
  participants: Participants,
  starts: Record<string, number>,
  untilMs: number,
  gates: Actors,
): Actors {
  const actors: Actors = {};
  const gatesOf = groupBy(Object.entries(gates), ([address]) => participantOf(address));
  const [first, ...middle] = callChain(participants.clients) as [Participant, ...Participant[]];
  const addShared = (above: Outlet[], client: Participant) => {
    const shared = sharedLayers(client, participants);
    const owner = above.length > 1 ? 'the-shared-client' : client.name;
    const hasBreaker = shared.some(({ name }) => name === 'breaker');
    return shared.reduce((outlets, layer) => [addLayer(actors, outlets, hasBreaker ? 'breaker' : owner, layer)], above);
  };
  const addOwn = (above: Outlet[], client: Participant): Outlet => {
    const { name, actions } = client;
    const received = middle.includes(client) ? above.map((outlet) => ({ ...outlet, cancels: false })) : above;
    const outlet = addLayer(actors, received, name, retryLayerOf(client, participants));
    const calls = outlet.calls * triesOf(actions);
    // The next in the chain goes on with a try that has timed out, or whose caller has stopped.
    const abandons = middle.length > 0 && client !== middle.at(-1) && (findAction(actions, 'giveUp') ?? outlet.cancels);
    return { ...outlet, calls, atOnce: abandons ? calls : outlet.atOnce };
  };
  const callers = firstCallers(participants.clients).map((caller) => {
    const source = addSource(actors, caller, participants, untilMs - starts[caller.name]!);
    // A participant's first actor is the one that is started.
    const gate = gatesOf.get(caller.name);
    for (const [address, actor] of gate ?? []) actors[address] = { ...actor };
    const outlet = addOwn([gate ? throughGate(actors, source) : source], caller);
    const lives = 1 + restartsOf(caller, participants);
    return { ...outlet, calls: lives * outlet.calls, atOnce: lives * outlet.atOnce };
  });
  const last = middle.reduce((above, client) => addShared([addOwn(above, client)], client), addShared(callers, first));
  for (const outlet of last) addLayer(actors, [outlet], outlet.owner, network);
  // If a gate waits for its session after a freeze, so must the timers that make tries.
  for (const [address, actor] of Object.entries(actors))
    if (!(address in gates) && gates[gateOf(participantOf(address))]?.wakesLast) actor.wakesLast = true;
  // A lock service belongs to no caller.
  const rest = Object.entries(gates).filter(([address]) => !(address in actors));
  return { ...actors, ...Object.fromEntries(rest) };
}

/** The calls of a killed process may still be under way when its successor begins, so each life needs room in the layers below. */
function restartsOf({ name }: Participant, { faults }: Participants): number {
  const mayHit = (target: string): boolean => [name, roles.actor, roles.next].includes(target);
  return faults.filter(({ fault }) => fault.type === 'kill' && fault.forMs && fault.targets.some(mayHit)).length;
}

/** A caller holds one permit, so the calls that it wants to make meanwhile wait in a single lane. */
function throughGate(actors: Actors, { owner, addresses, calls, atOnce }: Outlet): Outlet {
  const [source, gate] = [addresses[0]!, gateOf(owner)];
  const connect = (above: string, below: string): void => {
    actors[above]!.wires = { ...actors[above]!.wires, call: [below] };
    actors[below]!.wires = { ...actors[below]!.wires, settled: [above] };
  };
  if (atOnce === 1) connect(source, gate);
  else {
    const name = `${owner}/turns`;
    actors[name] = { machine: lanesMachine, input: { name, lanes: [gate] } };
    connect(source, name);
    connect(name, gate);
  }
  const { stopsOn } = actors[gate]!.input as GateInput;
  return { owner, addresses: [gate], calls, atOnce: 1, cancels: stopsOn !== 'nothing' };
}

function addSource(actors: Actors, caller: Participant, participants: Participants, forMs: number): Outlet {
  const { name: owner, actions } = caller;
  const [name, gapMs] = [sourceOf(caller, participants), callGapMs(caller, participants.resources)];
  if (gapMs === undefined) {
    const calls = roundsOf(actions);
    actors[name] = { machine: askerMachine, input: { name, patienceMs: Infinity, calls }, wires: { cancel: [] }, disk };
    return { owner, addresses: [name], calls, atOnce: 1 };
  }
  const { isRandom } = findAction(actions, 'call')!;
  const mean = Math.max(1, Math.ceil(forMs / gapMs));
  // Random calls stop by the clock. Their number stays within five standard deviations.
  const calls = isRandom ? mean + 5 * Math.ceil(Math.sqrt(mean)) : mean;
  actors[name] = {
    machine: arrivalsMachine,
    input: { name, gapMs, calls, ...(isRandom && { spread: exponential, forMs }) },
    disk,
  };
  const atOnce = isRandom ? calls : Math.min(calls, Math.ceil(longestCallMs(actions) / gapMs) + 2);
  return { owner, addresses: [name], calls, atOnce };
}

function longestCallMs(actions: readonly Action[]): number {
  const tries = triesOf(actions);
  if (tries === Infinity || actions.some(({ does }) => ['take', 'pace', 'cap', 'retryAfter'].includes(does)))
    return Infinity;
  const { baseMs, windowCapMs = baseMs } = backoffOf(actions);
  const waitMs = Math.min(windowCapMs, baseMs * (1 << Math.min(30, Math.max(0, tries - 2))));
  return tries * (findAction(actions, 'giveUp')?.ms ?? Infinity) + (tries - 1) * waitMs;
}

/** Unless a caller may stop, a cancellation reaches only the network layer, which then drops the answer. */
function addLayer(actors: Actors, above: readonly Outlet[], owner: string, { below: _, ...layer }: Layer): Outlet {
  const sum = (key: 'calls' | 'atOnce') => above.reduce((total, outlet) => total + outlet[key], 0);
  const callers = above.flatMap(({ addresses }) => addresses);
  const added = stack(owner, layer, { callers, callsAtOnce: sum('atOnce') });
  const call = [`${owner}/${layer.name}`];
  const cancels = above.some((outlet) => outlet.cancels);
  const cancel = cancels || layer.machine === network.machine ? call : [];
  for (const address of callers) actors[address]!.wires = { ...actors[address]!.wires, call, cancel };
  Object.assign(actors, added);
  const addresses = Object.keys(added).filter((address) => added[address]!.machine === layer.machine);
  return { owner, addresses, calls: sum('calls'), atOnce: sum('atOnce'), cancels };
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

/** The breaker guards the service, so in a chain it belongs to the last caller. */
function sharedLayers(client: Participant, { clients, resources }: Participants): Layer[] {
  const { actions } = client;
  const isLast = !clients.some(({ name }) => name === calleeOf(client));
  const [budget, cap, pace] = [findAction(actions, 'budget'), findAction(actions, 'cap'), findAction(actions, 'pace')];
  const [rules, timeout] = [isLast ? breakerRules(allActions(resources)) : undefined, findAction(actions, 'giveUp')];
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
