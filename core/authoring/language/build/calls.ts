import { displayName } from './naming.ts';
import { cockatielConsecutive, resilience4j } from '../../../machines/breaker/libraries.ts';
import { breakerAsWritten, type BreakerRules } from '../../../machines/breaker/rules.ts';
import { unavailableStatus } from '../../../machines/calls/layer.ts';
import { arrivalsMachine } from '../../../machines/workload/arrivals.ts';
import { asWritten } from '../../../machines/retry/policy.ts';
import { endpointLayer, retryLayer, timeoutLayer } from '../../../machines/stack/call-layers.ts';
import { stack, type Layer } from '../../../machines/stack/stack.ts';
import { behindBreaker } from '../../../simulator/cast/breaker.ts';
import { countsOfBreaker, breaker } from '../../../pictures/timeline/lanes/breaker.ts';
import { breakerOutcomes, callerOutcomes } from '../../../pictures/timeline/lanes/outcomes.ts';
import { harms, waitsOn } from '../../../pictures/timeline/lanes/bands.ts';
import { calls, service, askerLane, tries } from '../../../pictures/timeline/lanes/calls.ts';
import type { Action } from '../parse/actions.ts';
import { power } from '../../../machines/reproducible-math.ts';
import type { Cue } from '../../../simulator/scenario/scenario.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { asker } from '../../../simulator/cast/calls.ts';
import { flakyServiceMachine } from '../../../machines/workload/flaky-service.ts';
import {
  callChain,
  calleeOf,
  findAction,
  isCallChain,
  retriesOf,
  type Participant,
  type Participants,
} from './participants.ts';
import { callPlanOf } from './call-plan.ts';
import { checkCallReferences } from './check-calls.ts';
import { withNetworkHops } from './network-hops.ts';
import { forCallers } from './picture/for-callers.ts';
import { healthCues, outageTypes, serviceStatesFor } from './service-outages.ts';
import { latencyCues, mergeActors, serviceChanges, type BuiltSetup } from './setup.ts';
import { unanswered } from './unanswered.ts';

/** Callers of a service that may fail or hang. They can have a timeout, retries or a shared breaker. */
export function callSetup(participants: Participants): BuiltSetup {
  return withCallPlan(participants, (untilMs) => setupUntil(participants, untilMs));
}

/** @param build makes the setup in which callers with a rate stop at that time. */
export function withCallPlan(participants: Participants, build: (untilMs: number) => BuiltSetup): BuiltSetup {
  const plan = callPlanOf(participants);
  if (!plan) return build(0);
  const calling: BuiltSetup['calling'] = {
    planFor: (faults) => callPlanOf(participants, faults)!,
    until: (forMs) => build(forMs).actors,
  };
  return { ...build(plan.forMs), calling };
}

/** @param untilMs when callers with a rate stop. */
function setupUntil(participants: Participants, untilMs: number): BuiltSetup {
  const { clients, resources } = participants;
  const forMs = untilMs - Math.min(...clients.map(({ atMs = 0 }) => atMs));
  const [{ actions }] = clients as [Participant];
  const { target, everyMs } = findAction(actions, 'call')!;
  const rules = breakerRules(resources.flatMap((resource) => resource.actions));
  if (rules) return breakerSetup(participants, rules, forMs);
  if (isCallChain(clients) || (clients.length === 1 && everyMs === undefined)) return chainSetup(participants, untilMs);
  const { setup, actors } = calledService(target, resources);
  const [limitMs, tries] = [findAction(actions, 'giveUp')?.ms ?? 0, retriesOf(actions)];
  const names = [...participants.names, target];
  // Without a rate, each calls once.
  const gapMs = everyMs ?? 1;
  const count = everyMs === undefined ? 1 : Math.ceil(forMs / gapMs);
  const callsAtOnce = Math.min(count, Math.ceil(60_000 / gapMs));
  const callers = clients.map(({ name }) => {
    const source = `${name}/calls`;
    const limited =
      limitMs > 0 ? timeoutLayer(endpointLayer('service'), { totalMs: limitMs }) : endpointLayer('service');
    const layers = tries.totalCalls > 1 ? retryLayer(limited, { ...asWritten, ...tries }) : limited;
    const below = stack(name, layers, { callsAtOnce, callers: [source] });
    return { ...arrivals(source, gapMs, count, Object.keys(below)[0]!), ...below };
  });
  return {
    ...setup,
    names,
    actors: mergeActors([...callers, actors]),
    starts: staggeredStarts(clients, gapMs),
    lanes: [
      service(displayName(target, participants.naming), 'service', limitMs),
      ...clients.map(({ name }) => calls(name, displayName(name, participants.naming), `${name}/calls`)),
      ...(clients.length === 1 && count > 1
        ? [callerOutcomes('all/calls', callsTitle(participants), `${clients[0]!.name}/calls`)]
        : []),
    ],
  };
}

function callsTitle({ clients, naming }: Participants): string {
  return clients.length === 1 ? `${displayName(clients[0]!.name, naming)}’s calls` : 'Calls';
}

function breakerSetup(participants: Participants, rules: BreakerRules, forMs: number): BuiltSetup {
  const { clients, resources, names } = participants;
  const [{ actions }] = clients as [Participant];
  const { target, everyMs = 1000 } = findAction(actions, 'call')!;
  const limitMs = findAction(actions, 'giveUp')?.ms ?? 0;
  return {
    ...calledService(target, resources).setup,
    names: [...names, target, 'breaker'],
    actors: behindBreaker(names, rules, { perSecond: (1000 * names.length) / everyMs, forMs, failing: 0, limitMs }),
    starts: staggeredStarts(clients, everyMs),
    lanes: [
      service(displayName(target, participants.naming), 'service', limitMs),
      breaker('The breaker', (found) => countsOfBreaker(found, rules), limitMs),
      breakerOutcomes('all/calls', callsTitle(participants)),
    ],
    bands: [
      harms(['service', 'breaker'], 'refuses calls to a healthy service', 'needless refusals'),
      waitsOn(['breaker', 'service'], 'no answers'),
    ],
  };
}

/** Spreads the callers evenly over one interval. */
function staggeredStarts(clients: readonly Participant[], everyMs: number): Record<string, number> {
  return Object.fromEntries(
    clients.map(({ name, atMs }, at) => [name, atMs ?? 200 + Math.round((at * everyMs) / clients.length)]),
  );
}

/** The sentence chooses the breaker: cockatiel's for failures in a row, a homemade one for a count, resilience4j's for a rate. */
export function breakerRules(actions: readonly Action[]): BreakerRules | undefined {
  const [failures, share] = [findAction(actions, 'open'), findAction(actions, 'openAt')];
  const trials = findAction(actions, 'probe')?.count;
  if (failures?.inARow)
    return cockatielConsecutive({
      threshold: failures.failures,
      halfOpenAfterMs: failures.forMs,
      halfOpenSampling: { calls: trials ?? 1, threshold: 0 },
    });
  if (failures)
    return breakerAsWritten({
      failureThreshold: failures.failures,
      recoveryTimeoutMs: failures.forMs,
      halfOpenRequests: trials,
    });
  if (!share) return undefined;
  const { percent, least, window, forMs } = share;
  return resilience4j({
    slidingWindow:
      'calls' in window
        ? { type: 'COUNT_BASED', size: window.calls }
        : { type: 'TIME_BASED', size: Math.max(1, Math.round(window.ms / 1000)) },
    minimumNumberOfCalls: least,
    failureRateThreshold: percent,
    waitDurationInOpenStateMs: forMs,
    permittedNumberOfCallsInHalfOpenState: trials,
    slowCallDurationThresholdMs: findAction(actions, 'slowCall')?.ms,
  });
}

/** A chain of callers that ends at a service, each with its own timeout and retries. The first may make just one call. */
function chainSetup(participants: Participants, untilMs: number): BuiltSetup {
  const { clients, resources } = participants;
  const chain = callChain(clients);
  const [first, last] = [chain[0]!, chain.at(-1)!];
  const target = calleeOf(last)!;
  const { setup, actors } = calledService(target, resources);
  const { everyMs } = findAction(first.actions, 'call')!;
  const [limitMs, times] = [timeoutOf(first), retriesOf(first.actions).totalCalls];
  // A caller with one call and one try needs no layers of its own.
  const onlyWaits = everyMs === undefined && times === 1;
  const bottom: Layer = { ...endpointLayer('service'), name: `${last.name}/call` };
  const layers = (onlyWaits ? chain.slice(1) : chain).reduceRight(addLayer, bottom);
  const source = `${first.name}/${everyMs === undefined ? 'asker' : 'calls'}`;
  const count = everyMs === undefined ? 1 : Math.ceil((untilMs - (first.atMs ?? 0)) / everyMs);
  const callsAtOnce = everyMs === undefined ? 1 : Math.min(count, maxCallsAtOnce(chain, everyMs));
  const below = stack('', layers, { callers: [source], callsAtOnce });
  const [top] = Object.keys(below) as [string];
  const origin =
    everyMs === undefined
      ? asker(first.name, top, { patienceMs: onlyWaits && limitMs > 0 ? limitMs : 600_000 })
      : arrivals(source, everyMs, count, top);
  const names = [...chain.map(({ name }) => name), target];
  const triesLane = (participant: Participant) =>
    tries(participant.name, displayName(participant.name, participants.naming), source, `${participant.name}/retry`);
  return {
    ...setup,
    names,
    actors: withNetworkHops({ ...origin, ...below, ...actors }, participants),
    starts: { [first.name]: first.atMs ?? 200 },
    lanes: [
      ...(onlyWaits ? [askerLane(first.name, displayName(first.name, participants.naming), source)] : []),
      ...(everyMs === undefined
        ? (onlyWaits ? chain.slice(1) : chain).map(triesLane)
        : [calls(first.name, displayName(first.name, participants.naming), source)]),
      service(displayName(target, participants.naming), 'service', timeoutOf(last)),
    ],
  };
}

/** Each concurrent call needs its own actors, which slow the run down, so this is a tight bound. */
function maxCallsAtOnce(chain: readonly Participant[], everyMs: number): number {
  const longestMs = chain.reduceRight((belowMs, client) => {
    const [limitMs, times] = [timeoutOf(client), retriesOf(client.actions).totalCalls];
    const fixedMs = findAction(client.actions, 'wait')?.ms;
    const waitsMs = Array.from({ length: times - 1 }, (_, at) => fixedMs ?? Math.min(10_000, 1000 * power(2, at)));
    return times * Math.min(limitMs || Infinity, belowMs) + waitsMs.reduce((sum, ms) => sum + ms, 0);
  }, Infinity);
  return Math.ceil(Math.min(60_000, longestMs) / everyMs) + 1;
}

const timeoutOf = ({ actions }: Participant): number => findAction(actions, 'giveUp')?.ms ?? 0;

/** A caller that gives up doesn't cancel, so the layers below keep working on the call. */
function addLayer(below: Layer, client: Participant): Layer {
  const totalMs = timeoutOf(client);
  const tries = retriesOf(client.actions);
  const wait = {
    ...timeoutLayer(below, { totalMs, callersDeadline: 'ignored', onTimeout: 'abandons' }),
    spreads: tries.totalCalls,
  };
  const limited = totalMs > 0 ? { ...wait, name: `${client.name}/timeout` } : below;
  return { ...retryLayer(limited, { ...asWritten, ...tries }), name: `${client.name}/retry` };
}

function arrivals(name: string, gapMs: number, calls: number, below: string): Actors {
  return { [name]: { machine: arrivalsMachine, input: { name, gapMs, calls }, wires: { call: [below] } } };
}

/** The called service, at the address `service` for every caller: its health, and the faults it can suffer. */
export function calledService(target: string, resources: readonly Participant[]) {
  const actors: Actors = { service: { machine: flakyServiceMachine, input: { failing: 0 } } };
  const declarations = resources.filter(({ name }) => name === target);
  const setup: Omit<BuiltSetup, 'actors' | 'starts' | 'lanes'> = {
    served: 'service',
    retouch: forCallers,
    unanswered,
    check: checkCallReferences,
    cues: [
      ...latencyCues(declarations),
      ...serviceChanges(declarations, 'fail', (action) => ({
        to: 'service',
        event: { type: 'fails', failing: action ? action.calls / action.of : 0 },
      })),
      ...declarations.flatMap(countedFailures),
    ],
    faultTypes: outageTypes,
    partitionable: target,
    inject(fault, fromMs, all = [{ fault, fromMs }]) {
      if (!fault.targets.includes(target)) return undefined;
      return { cues: healthCues(serviceStatesFor(target, { fault, fromMs }, all)) };
    },
  };
  return { actors, setup };
}

function countedFailures({ atMs = 0, actions }: Participant): Cue[] {
  return actions
    .filter((action) => action.does === 'failNext')
    .map(({ count, status = unavailableStatus, retryAfterMs }) => ({
      atMs,
      to: 'service',
      event: { type: 'failsNext', calls: count, status, ...(retryAfterMs && { retryAfterMs }) },
    }));
}
