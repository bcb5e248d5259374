import { storeLanes } from './naming.ts';
import type { Actors } from '../../../kernel/actor.ts';
import type { LockHolderInput } from '../../../machines/lock/holder.ts';
import { presets, usualPreset, type Preset, type PresetId } from '../../../machines/lock-service/presets.ts';
import { withTerm } from '../../../machines/lock-service/rules.ts';
import { expandFault, injectableKinds, type Fault } from '../../../simulator/scenario/faults.ts';
import {
  lockService,
  outageOf,
  serviceHolder,
  serviceLock,
  terminated,
  type ServiceFault,
} from '../../../simulator/cast/services.ts';
import { bothHold } from '../../../pictures/timeline/lanes/bands.ts';
import { beliefsUntilGivingUp, leading, type BeliefSubject } from '../../../pictures/timeline/lanes/beliefs.ts';
import { heldBy, stillHeldBy } from '../../../pictures/timeline/lanes/lock.ts';
import { stored } from '../../../pictures/timeline/lanes/stored.ts';
import { programSetup, resourceActor, stepProgram, type LockProgram } from './steps.ts';
import { limits } from '../parse/limits.ts';
import { checkServiceSupport, presetOf } from './service-support.ts';
import type { FaultSentence } from '../parse/faults.ts';
import type { Span } from '../../../pictures/timeline/timeline.ts';
import type { LaneOf } from '../../../pictures/timeline/run-view.ts';
import { faultIntervals, faultRecordsOf } from '../../../analysis/facts/faults.ts';
import { effectsIn, stepsOf } from '../../../analysis/facts/steps.ts';
import { stopAt } from '../../../pictures/timeline/lanes/states.ts';
import { leasesOf } from '../../../analysis/facts/holdings.ts';
import { fencingNumbersOf } from '../../../analysis/facts/fencing-numbers.ts';
import { during, blank, isIn } from '../../../pictures/timeline/spans.ts';
import {
  findAction,
  lockPaths,
  findInAny,
  startTimes,
  topicOf,
  writersTakeLock,
  type Participant,
  type Participants,
} from './participants.ts';
import { forHolders } from './picture/for-holders.ts';
import { electionLength, mergeActors, serviceAddress, type BuiltSetup } from './setup.ts';

/** Clients that work, or lead, while they hold a lock on Redis, etcd, Kubernetes or PostgreSQL, or any lock with a TTL. Those in `names` get a lane. */
export function serviceSetup(participants: Participants, program = stepProgram): BuiltSetup {
  const { clients, settings, names } = participants;
  const id = presetOf(settings);
  const { rules, title } = serviceOf(participants, id);
  const isElection = topicOf(clients[0]!) === 'stand';
  const paths = lockPaths(clients);
  const holders = clients.map((client) => {
    const own = id ? rules : withOwnClock(rules, client);
    return isElection ? leaderActors(client, own) : programActors(client, own, paths, program);
  });
  const subject: BeliefSubject = {
    machine: 'lock',
    holdings: ({ trace }) => leasesOf(trace),
    ...(isElection
      ? { says: leading.says, role: leading.role, lapse: leading.lapse, waiting: 'waits to be elected' }
      : { says: 'still acts as holder', role: 'holds the lock' }),
  };
  const lapseMs = 2 * (rules.termMs ?? 10_000);
  return {
    believer: 'lock',
    retouch: forHolders,
    ...(isElection
      ? { holds: 'election', ...electionLength(clients, lapseMs, 'caller', 'calling') }
      : { holds: 'lock', paths, ...programSetup(clients, lapseMs) }),
    termMs: rules.termMs,
    isGuarded: isElection || writersTakeLock(clients),
    holdings: subject.holdings,
    // What a fault of the server does depends on the service, so a text has to name one.
    faultTypes: id
      ? injectableKinds('lockService', 'client', 'server', 'service', 'work')
      : ['pause', 'kill', 'partition', 'hang'],
    inject: (fault, atMs) =>
      fault.type === 'hang'
        ? undefined
        : serviceFaults(
            fault,
            atMs + 0.001,
            clients.map(({ name }) => name),
          ),
    ...(id && { check: (script) => checkServiceSupport(script, id) }),
    actors: { ...lockService(serviceAddress, rules), ...mergeActors(holders), ...resourceActor(participants) },
    starts: startTimes(clients, isElection ? 1600 : undefined),
    lanes: [
      serviceLane(title),
      ...names.map((name) => beliefsUntilGivingUp(name, subject)),
      ...storeLanes(participants, stored),
    ],
    bands: [
      isElection
        ? bothHold(names, 'both act as leader', 'both lead')
        : bothHold(names, 'both think they hold the lock', 'both claim it'),
    ],
  };
}

/** A lock with a TTL on no particular service runs as it does on Redis. */
function serviceOf(
  { clients, settings, checks }: Participants,
  id: PresetId | undefined,
): { rules: Preset; title: string } {
  const usual: Preset = presets[id ?? usualPreset.Redis];
  const leaseMs = findInAny(clients, 'take')?.leaseMs;
  const termMs = leaseMs ?? settings.ttlMs;
  const timed = termMs === undefined ? usual : withTerm(usual, termMs);
  const preset = id === 'redisson' && leaseMs !== undefined ? withoutWatchdog(timed) : timed;
  // Redis hands out no number, but the script that takes the lock can count.
  const usesIncr = checks && preset.service === 'Redis';
  const title = usesIncr ? 'Redis with INCR' : preset.service;
  return { rules: usesIncr ? { ...preset, number: 'INCR' } : preset, title: id ? title : 'The lock' };
}

/** Redisson doesn't renew a lock that is taken with a `leaseTime`. */
function withoutWatchdog({ renewMs: _, ...rules }: Preset): Preset {
  return { ...rules, watches: 'clock' };
}

/** The client of such a lock renews it if the text says so, and knows from its own clock when the TTL is over. */
function withOwnClock(rules: Preset, { actions }: Participant): Preset {
  const renews = findAction(actions, 'renew');
  return { ...rules, looksMs: 1, insistsMs: 0, ...(renews && { renewMs: renews.everyMs ?? rules.termMs! / 3 }) };
}

function clientOptions({ actions }: Participant, rules: Preset) {
  const acquireWithinMs = findAction(actions, 'giveUp')?.ms;
  return { service: serviceAddress, rules, ...(acquireWithinMs !== undefined && { acquireWithinMs }) };
}

function stopsOn({ actions }: Participant, { service }: Preset): 'loss' | 'nothing' {
  // client-go calls OnStoppedLeading, in which the usual program exits.
  const listens = findAction(actions, 'stopWhen') ?? (service === 'Kubernetes' && !findAction(actions, 'goOn'));
  return listens ? 'loss' : 'nothing';
}

function leaderActors(client: Participant, rules: Preset): Actors {
  const { name, actions } = client;
  const holdWithinMs = findAction(actions, 'stepDown')?.ms;
  // For a leader that writes nothing, the first write is due after the longest run.
  const workMs = findAction(actions, 'write')?.everyMs ?? 2 * limits.runMs;
  const input: LockHolderInput = {
    name,
    resource: 'resource',
    stopsOn: stopsOn(client, rules),
    workMs,
    writes: Math.ceil(limits.runMs / workMs),
    ...(holdWithinMs !== undefined && { holdWithinMs }),
  };
  return serviceHolder(input, clientOptions(client, rules));
}

function programActors(client: Participant, rules: Preset, paths: string[], program: LockProgram): Actors {
  const { name } = client;
  const stops = stopsOn(client, rules);
  const options = { ...clientOptions(client, rules), name, listens: stops !== 'nothing' };
  return {
    ...program.actors(client, { paths, guard: paths[0] }, stops, []),
    ...serviceLock(`${name}/lock`, program.address(name), options),
  };
}

/** @param names of the clients. Any other target is the server. */
function serviceFaults(fault: FaultSentence, fromMs: number, names: readonly string[]): ServiceFault {
  const all = fault.targets.map((who) => faultsFor(names.includes(who) ? who : serviceAddress, fault, fromMs, names));
  return { faults: all.flatMap(({ faults }) => faults), cues: all.flatMap(({ cues }) => cues) };
}

function faultsFor(process: string, fault: FaultSentence, fromMs: number, names: readonly string[]): ServiceFault {
  const { type, forMs } = fault;
  const toMs = fromMs + (forMs ?? limits.runMs);
  const only = (...faults: Fault[]): ServiceFault => ({ faults, cues: [] });
  const cutOff = process === serviceAddress ? names : [process];
  const silence = cutOff.map((who): Fault => ({ type: 'partition', between: [who, serviceAddress], fromMs, toMs }));
  switch (type) {
    case 'terminate':
      return terminated(process, fromMs);
    case 'partition':
      return only(...silence);
    // Requests don't notice a closed connection, so a partition stands for the time without a new one.
    case 'disconnect':
      return only({ type: 'disconnect', process, fromMs }, ...(forMs === undefined ? [] : silence));
    case 'restart':
    case 'crash':
    case 'failover':
    case 'staleFailover':
      return outageOf(process, type, fromMs, toMs);
    default:
      return only(...expandFault({ ...fault, targets: [process] }, fromMs, [serviceAddress]));
  }
}

/** Why a holder loses a lock that it hasn't released. */
const lossWords: Readonly<Record<string, string>> = {
  expired: 'expires',
  takenOver: 'taken over',
  closed: 'freed with its connection',
  forgotten: 'forgotten',
};

/** Who holds the lock, and when its server is down or frozen. */
function serviceLane(name: string): LaneOf {
  return (run) => {
    const numbers = fencingNumbersOf(run.trace);
    const grants = leasesOf(run.trace);
    const free = (fromMs: number, toMs = Infinity): Span[] =>
      fromMs < toMs ? [{ ...blank, says: 'free', fromMs, toMs }] : [];
    let spans = [
      ...free(0, grants[0]?.fromMs),
      ...grants.flatMap((grant, at): Span[] => {
        const { participant, fromMs, toMs } = grant;
        const look = heldBy(run, participant);
        const held = { ...look, fromMs, toMs, number: numbers.during(grant) };
        const deaths = faultIntervals(run.trace, 'kill', participant).filter((death) => isIn([grant], death.fromMs));
        const orphaned = deaths.slice(0, 1).map((death) => ({ fromMs: death.fromMs, toMs }));
        const left = { look: 'ghost', ...stillHeldBy(run.nameOf(participant)) } as const;
        return [...during([held], orphaned, left), ...free(toMs, grants[at + 1]?.fromMs)];
      }),
    ];
    const away = (says: string) =>
      ({ look: 'hatched', tone: 'done', label: '', short: says, says, number: undefined }) as const;
    spans = during(spans, faultIntervals(run.trace, 'pause', serviceAddress), away('frozen'));
    spans = during(spans, faultIntervals(run.trace, 'kill', serviceAddress), away('down'));
    const jumps = faultRecordsOf(run.trace).filter(({ fault }) => fault.type === 'skew');
    const notes = jumps.map(({ atMs }) => ({ atMs, text: 'clock jumps' }));
    const marks = effectsIn(stepsOf(run.trace, serviceAddress), 'ended').flatMap(({ atMs, effect }) => {
      const says = lossWords[String(effect['why'])];
      return says ? { ...stopAt({ atMs }), says, means: `${says}, without a release` } : [];
    });
    return { id: serviceAddress, name, spans, notes, marks };
  };
}
