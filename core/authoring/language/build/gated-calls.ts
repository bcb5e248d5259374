/** A lock around calls. It is the lock of any other text, whose clients run a gate in place of their steps. */
import { callOutcomes } from '../../../analysis/facts/overload.ts';
import { gateMachine, type GateInput } from '../../../machines/stack/gate.ts';
import { withCalls } from '../../../pictures/timeline/lanes/gated-caller.ts';
import type { Fault } from '../../../simulator/scenario/faults.ts';
import { faultsOf } from '../parse/faults.ts';
import { serviceOf } from '../parse/services.ts';
import type { Settings } from '../parse/settings.ts';
import { gateOf, sourceOf } from './call-stacks.ts';
import { maxLanes } from './locks.ts';
import { callLanes, overloadSetup } from './overload.ts';
import {
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  roundsOf,
  type Participant,
  type Participants,
} from './participants.ts';
import { semaphoreSetup } from './semaphores.ts';
import { serviceSetup } from './services.ts';
import type { BuiltSetup } from './setup.ts';
import type { LockProgram } from './steps.ts';

/** Curator's usual retry policy waits about this long. kazoo's lock joins the line again by itself. */
const curatorRetryMs = 1000;

/** A gate keeps the lock through all the tries of a call, and never closes its session. */
function gateProgram({ client }: Settings): LockProgram {
  const rejoins = client?.startsWith('curator') && { rejoinAfterMs: curatorRetryMs };
  return {
    address: gateOf,
    actors({ name }, _locks, stopsOn = 'nothing') {
      const input: GateInput = { name: gateOf(name), acquireTimeoutMs: Infinity, stopsOn, ...rejoins };
      const lock = [`${name}/lock`];
      const gate = { machine: gateMachine, input, wires: { acquire: lock, release: lock }, clocked: true };
      // Zootrope's own client checks its lease before each try, whereas another one's timers race with the program's.
      return { [input.name]: { ...gate, ...(stopsOn === 'doubt' && !client && { wakesLast: true }) } };
    },
  };
}

export function gatedCallSetup(participants: Participants): BuiltSetup {
  const { clients, resources, settings } = participants;
  const holders = clients.filter(({ actions }) => findAction(actions, 'take')).map(withoutTimeout);
  const isOnZooKeeper = !serviceOf(settings) && findInAny(holders, 'take')!.leaseMs === undefined;
  const names = holders.map(({ name }) => name);
  const named = namedAmong(names, participants);
  const lock = (isOnZooKeeper ? semaphoreSetup : serviceSetup)(
    { ...participants, clients: holders, names: named },
    gateProgram(settings),
  );
  const calls = overloadSetup(participants, lock.actors);
  const { progress, ...held } = lock;
  return {
    ...held,
    ...calls,
    ...lanesOf(participants, named, lock),
    restMs: progress!.settleMs,
    jobs: ({ trace }) =>
      callOutcomes(trace, calls.sources!).flatMap(({ who, toMs: atMs, result }) =>
        result === 'answered' ? { who, atMs } : [],
      ),
    // A caller with a rate is never done.
    rounds: Object.fromEntries(
      clients.map((client) => [client.name, callGapMs(client, resources) ? Infinity : roundsOf(client.actions)]),
    ),
    faultTypes: lock.faultTypes.filter((type) => type !== 'hang'),
    inject(fault, fromMs, all) {
      if (fault.targets.includes(calls.partitionable!)) return calls.inject!(fault, fromMs, all);
      const isPlain = (name: string): boolean => participants.names.includes(name) && !names.includes(name);
      const parts = fault.targets.map((name) => {
        const own = { ...fault, targets: [name] };
        const special = isPlain(name) ? undefined : lock.inject!(own, fromMs);
        if (special) return special;
        const faults = faultsOf(own, fromMs, settings.servers ?? 1);
        return { faults: lock.actors[gateOf(name)]?.wakesLast ? faults.map(withTimersFirst) : faults };
      });
      return { faults: parts.flatMap((part) => part.faults ?? []), cues: parts.flatMap((part) => part.cues ?? []) };
    },
    check: (script, setup) => [...(lock.check?.(script, setup) ?? []), ...calls.check!(script, setup)],
    retouch: (drawn, ...context) => calls.retouch(lock.retouch(drawn, ...context), ...context),
  };
}

/** A Node process that wakes up fires its overdue timers before it reads its sockets. */
const withTimersFirst = (fault: Fault): Fault => (fault.type === 'pause' ? { ...fault, first: 'timers' } : fault);

/** Of a crowd, only those whom a fault names get a lane of their own. */
function namedAmong(names: readonly string[], { faults }: Participants): readonly string[] {
  if (names.length <= maxLanes) return names;
  return names.filter((name) => faults.some(({ fault }) => fault.targets.includes(name))).slice(0, maxLanes);
}

/** @param lock its lanes are that of the lock, and then one for each of `named`. */
function lanesOf(
  participants: Participants,
  named: readonly string[],
  { lanes: [lockLane, ...holderLanes], permits = 1, holdings }: BuiltSetup,
): Pick<BuiltSetup, 'lanes' | 'pictureLanes'> {
  const callers = firstCallers(participants.clients);
  const lock = { what: permits > 1 ? 'a permit' : 'the lock', holdings: holdings! };
  const own = callers
    .filter(({ name }) => named.includes(name))
    .map((caller, at) => withCalls(holderLanes[at]!, sourceOf(caller, participants), lock));
  const others = callers.filter(({ name }) => !named.includes(name));
  const { lanes, pictureLanes } = callLanes(participants, others);
  return { lanes: [lockLane!, ...own, ...lanes], pictureLanes: [lockLane!, ...own, ...pictureLanes] };
}

/** `give up after` limits a caller's attempts, and not its wait for the lock. */
function withoutTimeout(client: Participant): Participant {
  return { ...client, actions: client.actions.filter(({ does }) => does !== 'giveUp') };
}
