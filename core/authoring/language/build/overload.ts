import { groupBy } from '../../../collections/group-by.ts';
import { healthCues, serviceStatesFor } from './service-outages.ts';
import { displayName } from './naming.ts';
import type { LaneOf } from '../../../pictures/timeline/run-view.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { breaker, countsOfBreaker } from '../../../pictures/timeline/lanes/breaker.ts';
import { service } from '../../../pictures/timeline/lanes/calls.ts';
import { loadOutcomes } from '../../../pictures/timeline/lanes/outcomes.ts';
import { callRows, serviceLoad } from '../../../pictures/timeline/lanes/overload.ts';
import { rateLimitLayer, workerQueue } from '../../../machines/stack/layers.ts';
import { stack, type Layer } from '../../../machines/stack/stack.ts';
import { flakyServiceMachine } from '../../../machines/workload/flaky-service.ts';
import type { Cue } from '../../../simulator/scenario/scenario.ts';
import { limits } from '../parse/limits.ts';
import { callStacks, sourceOf } from './call-stacks.ts';
import { breakerRules, calledService, withCallPlan } from './calls.ts';
import { withNetworkHops } from './network-hops.ts';
import { overloadDefaults } from './overload-defaults.ts';
import {
  allActions,
  callChain,
  calleeOf,
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  type Participant,
  type Participants,
} from './participants.ts';
import { latencyCues, type BuiltSetup } from './setup.ts';

const queueAddress = 'service/queue';

/** Callers of a service with a capacity or a rate limit, and what they do about it. @param gates see `callStacks`. */
export function overloadSetup(participants: Participants, gates: Actors = {}): BuiltSetup {
  const { clients, resources } = participants;
  const target = calleeOf(callChain(clients).at(-1)!)!;
  const names = [...participants.names, target, ...(breakerRules(allActions(resources)) ? ['breaker'] : [])];
  const { actors, setup } = limitedService(target, resources);
  const starts = startsOf(participants);
  return withCallPlan(participants, (untilMs) => ({
    ...setup,
    names,
    starts,
    // With its seed, a text draws the same arrivals as the users of the lesson “retry-storm”.
    roles: new Map(participants.names.map((name, at) => [name, at === 0 ? 'users' : `caller-${at + 1}`])),
    sources: firstCallers(clients).map((caller) => sourceOf(caller, participants)),
    actors: withNetworkHops({ ...callStacks(participants, starts, untilMs, gates), ...actors }, participants),
    ...callLanes(participants, firstCallers(clients)),
  }));
}

/** The callers of one line are spread evenly over their period, or over one interval of their rate. */
function startsOf({ clients, resources }: Participants): Record<string, number> {
  const callers = firstCallers(clients);
  const starts = callers.map((caller) => {
    const call = findAction(caller.actions, 'call')!;
    const group = callers.filter(({ actions }) => actions.includes(call));
    const overMs = call.withinMs ?? (call.isRandom ? 0 : (callGapMs(caller, resources) ?? 0));
    const offsetMs = Math.round((group.indexOf(caller) * overMs) / group.length);
    return [caller.name, (caller.atMs ?? overloadDefaults.startMs) + offsetMs] as const;
  });
  return Object.fromEntries(starts);
}

/** The service of any run of calls, which here hands each call to its rate limiter and its workers. */
function limitedService(target: string, resources: readonly Participant[]): ReturnType<typeof calledService> {
  const plain = calledService(target, resources);
  const [capacity, quota] = [findInAny(resources, 'serve'), findInAny(resources, 'allow')];
  if (!capacity && !quota) return plain;
  // No run has more calls than records.
  const [servers, serviceMs] = capacity ? [capacity.count, overloadDefaults.serviceMs] : [limits.records, 0];
  const waitingRoom = findInAny(resources, 'queue')?.length ?? overloadDefaults.queueLength;
  const workers = workerQueue('queue', {
    servers,
    serviceMs,
    hearsCancel: true,
    ...(waitingRoom < Infinity && { waitingRoom }),
  });
  const top = withQuota(workers, resources);
  const below = [`service/${top.name}`];
  const actors: Actors = {
    service: {
      machine: flakyServiceMachine,
      input: { failing: 0, forwardsAs: 'service' },
      wires: { call: below, cancel: below, slow: [queueAddress] },
    },
    ...stack('service', top, { callers: ['service'] }),
  };
  const usual: Participant = { name: target, line: 0, isCrowd: false, actions: [{ does: 'last', ms: serviceMs }] };
  const times = latencyCues(capacity ? [usual, ...resources] : resources);
  const inject: BuiltSetup['inject'] = (fault, fromMs, all = [{ fault, fromMs }]) => {
    if (!fault.targets.includes(target)) return undefined;
    const states = serviceStatesFor(target, { fault, fromMs }, all);
    // A paused service takes nothing from its queue, while one that is partitioned works on.
    const scales = states.flatMap(({ atMs, isFrozen }, at): Cue[] =>
      isFrozen === (states[at - 1]?.isFrozen ?? false)
        ? []
        : [{ atMs, to: queueAddress, event: { type: 'scale', servers: isFrozen ? 0 : servers } }],
    );
    // A kill comes first, so that a frozen service doesn't serve its queue as it dies.
    const health = groupBy(healthCues(states), ({ event }) => event.type === 'broke');
    return { cues: [...(health.get(true) ?? []), ...scales, ...(health.get(false) ?? [])] };
  };
  const cues = [...times, ...plain.setup.cues!.filter(({ event }) => event.type !== 'slow')];
  return { actors, setup: { ...plain.setup, cues, inject, workers: queueAddress } };
}

export function withQuota(layer: Layer, resources: readonly Participant[]): Layer {
  const quota = findInAny(resources, 'allow');
  if (!quota) return layer;
  return rateLimitLayer(layer, {
    quota: findInAny(resources, 'bucket')
      ? { kind: 'tokenBucket', capacity: quota.count, intervalMs: quota.perMs / quota.count }
      : { kind: 'fixedWindow', quota: quota.count, windowMs: quota.perMs },
    maxWaitMs: 0,
  });
}

/** The lanes of these callers, and of what they call. */
export function callLanes(
  participants: Participants,
  callers: readonly Participant[],
): Required<Pick<BuiltSetup, 'lanes' | 'pictureLanes'>> {
  const { clients, resources } = participants;
  const target = calleeOf(callChain(clients).at(-1)!)!;
  const rules = breakerRules(allActions(resources));
  const limitMs = findAction(callChain(clients).at(-1)!.actions, 'giveUp')?.ms ?? 0;
  const called = [
    ...(rules ? [breaker('The breaker', (found) => countsOfBreaker(found, rules), limitMs)] : []),
    service(displayName(target, participants.naming), 'service', limitMs),
    serviceLoad(queueAddress, findInAny(resources, 'serve')?.count),
  ];
  // A row for each call of a steady stream would only draw a slope.
  const steady = callers.filter((caller) => callGapMs(caller, resources) !== undefined);
  const burst = callers.filter((caller) => !steady.includes(caller));
  const groups = [
    ...(burst.length > 0 ? [groupLane(callRows, burst, participants, 'all/callers')] : []),
    ...(steady.length > 0 ? [groupLane(loadOutcomes, steady, participants, 'all/steady')] : []),
  ];
  return {
    lanes: [...(callers.length > 0 ? [groupLane(callRows, callers, participants, 'all/callers')] : []), ...called],
    pictureLanes: [...groups, ...called],
  };
}

/** @param id of the lane, unless there is only one caller. */
function groupLane(
  lane: typeof callRows,
  callers: readonly Participant[],
  participants: Participants,
  id: string,
): LaneOf {
  const { naming } = participants;
  const sources = callers.map((caller) => sourceOf(caller, participants));
  const { name, isCrowd } = callers[0]!;
  if (callers.length === 1) return lane(name, displayName(name, naming), sources);
  const [noun, another] = new Set(callers.map((caller) => caller.name.replace(/-\d+$/, 's')));
  const crowd = !another && isCrowd ? (naming.spellingOf(noun!) ?? noun) : 'callers';
  const isRest =
    callers.some((caller) => findAction(caller.actions, 'take')) &&
    callers.length < firstCallers(participants.clients).length;
  return lane(id, `${callers.length} ${isRest ? 'other ' : ''}${crowd}`, sources);
}
