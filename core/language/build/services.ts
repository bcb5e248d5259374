import type { Actors } from '../../kernel/actor.ts';
import { errandMachine } from '../../machines/lock/errand.ts';
import type { LockHolderInput } from '../../machines/lock/holder.ts';
import { resourceMachine } from '../../machines/lock/resource.ts';
import { presets, type Preset } from '../../machines/lock-service/presets.ts';
import { withTerm } from '../../machines/lock-service/rules.ts';
import { expandFault, injectableKinds, type Fault } from '../../scenario/faults.ts';
import {
  lockService,
  outageOf,
  serviceHolder,
  serviceLock,
  terminated,
  type ServiceFault,
} from '../../cast/services.ts';
import { bothHold } from '../../lanes/bands.ts';
import { beliefs, leading, type Matter } from '../../lanes/beliefs.ts';
import { leasesOf } from '../../facts/holdings.ts';
import { stored } from '../../lanes/stored.ts';
import { familyOf, isErrand, pathsIn, type Participants } from './participants.ts';
import { errandsDone, stepsOfActions } from './steps.ts';
import { longestMs } from '../parse/limits.ts';
import { unfitFor } from './not-on-service.ts';
import { presetOf } from './preset-of.ts';
import { serviceLane } from './service-lane.ts';
import { actionOf, serviceAddress, startsOf, titled, type Participant, type Setup } from './setup.ts';
import type { FaultSentence } from '../parse/faults.ts';

/** Some who work under a lock of Redis, etcd, Kubernetes or PostgreSQL, or lead while they have it, and write. */
export function serviceStage({ parts, things, settings }: Participants): Setup {
  const id = presetOf(settings)!;
  const { service } = presets[id];
  const termMs = parts.flatMap(({ actions }) => actionOf(actions, 'take')?.leaseMs ?? [])[0] ?? settings.ttlMs;
  const checks = things.some(({ actions }) => actionOf(actions, 'check'));
  const preset: Preset = termMs === undefined ? presets[id] : withTerm<Preset>(presets[id], termMs);
  // Redis hands out no number, but the script that takes the lock can count.
  const counts = checks && service === 'Redis';
  const rules = counts ? { ...preset, number: 'INCR' } : preset;
  const isElection = familyOf(parts[0]!) === 'stand';
  const hasSteps = !isElection && isErrand(parts);
  const paths = pathsIn(parts);
  const what = parts.map(({ actions }) => actionOf(actions, 'write')?.what).find((other) => other !== undefined);
  const names = parts.map(({ name }) => name);
  const holders = parts.map((part) => (hasSteps ? errand(part, rules, paths) : holder(part, rules)));
  const matter: Matter = {
    machine: 'lock',
    holdings: ({ trace }) => leasesOf(trace),
    ...(isElection ? { says: leading.says, truth: leading.truth! } : { says: 'still acts as holder' }),
  };
  return {
    names,
    permits: 1,
    believer: 'lock',
    ...(isElection ? { holds: 'election', restMs: 2 * (rules.termMs ?? 10_000) } : { holds: 'lock', paths }),
    ...(rules.termMs !== undefined && { termMs: rules.termMs }),
    isRead: parts.some(({ actions }) => actionOf(actions, 'read')),
    isGuarded: isElection || parts.every(({ actions }) => actionOf(actions, 'take') ?? !actionOf(actions, 'write')),
    holdings: ({ trace }) => leasesOf(trace),
    ...(hasSteps && { jobs: (run) => errandsDone(run, parts) }),
    faultTypes: injectableKinds('lockService', 'client', 'server', 'service', ...(hasSteps ? [] : ['work' as const])),
    inject: (fault, atMs) => (fault.type === 'hang' ? undefined : serviceFaults(fault, atMs + 0.001, names)),
    unfit: (script) => unfitFor(script, id),
    actors: {
      ...lockService(serviceAddress, rules),
      ...(Object.assign({}, ...holders) as Actors),
      resource: { machine: resourceMachine, input: { checks } },
    },
    // Without work, they still start far enough apart that the network can't change their order.
    starts: startsOf(
      parts,
      isElection ? 1600 : Math.min(...parts.map(({ actions }) => actionOf(actions, 'work')?.ms ?? 400)),
    ),
    lanes: [
      serviceLane(counts ? 'Redis with INCR' : service),
      ...names.map((name) => beliefs(name, matter)),
      ...(what === undefined ? [] : [stored('resource', titled(what), what.startsWith('/') ? 'data' : what)]),
    ],
    bands: [
      isElection
        ? bothHold(names, 'both lead', 'two lead')
        : bothHold(names, 'both think they hold it', 'false holder'),
    ],
    ...(what !== undefined && { written: { address: 'resource', name: what } }),
  };
}

function clientOf({ actions }: Participant, rules: Preset) {
  const acquireWithinMs = actionOf(actions, 'giveUp')?.ms;
  return { service: serviceAddress, rules, ...(acquireWithinMs !== undefined && { acquireWithinMs }) };
}

function holder(part: Participant, rules: Preset): Actors {
  const { name, actions } = part;
  const write = actionOf(actions, 'write');
  const holdWithinMs = actionOf(actions, 'stepDown')?.ms;
  // client-go calls OnStoppedLeading, in which the usual program exits.
  const listens = actionOf(actions, 'stopWhen') ?? (rules.service === 'Kubernetes' && !actionOf(actions, 'goOn'));
  const everyMs = write?.everyMs ?? 2 * longestMs;
  const input: LockHolderInput = {
    name,
    resource: 'resource',
    stopsOn: listens ? 'loss' : 'nothing',
    ...(actionOf(actions, 'stand')
      ? { workMs: everyMs, writes: Math.ceil(longestMs / everyMs) }
      : { workMs: actionOf(actions, 'work')?.ms ?? 0, writes: write?.times ?? 1 }),
    rounds: actionOf(actions, 'repeat')?.times ?? 1,
    ...(holdWithinMs !== undefined && { holdWithinMs }),
  };
  return serviceHolder(input, clientOf(part, rules));
}

function errand(part: Participant, rules: Preset, paths: string[]): Actors {
  const { name, actions } = part;
  const [address, lock] = [`${name}/errand`, `${name}/lock`];
  const input = { name, steps: stepsOfActions(name, actions, { paths, guard: paths[0] }) };
  const wires = { acquire: [lock], release: [lock], close: [] };
  return {
    [address]: { machine: errandMachine, input, wires },
    ...serviceLock(lock, address, { ...clientOf(part, rules), name, listens: false }),
  };
}

/** @param names of the clients. Any other target is the server. */
function serviceFaults(fault: FaultSentence, fromMs: number, names: readonly string[]): ServiceFault {
  const all = fault.targets.map((who) => faultsFor(names.includes(who) ? who : serviceAddress, fault, fromMs, names));
  return { faults: all.flatMap(({ faults }) => faults), cues: all.flatMap(({ cues }) => cues) };
}

function faultsFor(process: string, fault: FaultSentence, fromMs: number, names: readonly string[]): ServiceFault {
  const { type, forMs } = fault;
  const toMs = fromMs + (forMs ?? longestMs);
  const only = (...faults: Fault[]): ServiceFault => ({ faults, cues: [] });
  const silence = (process === serviceAddress ? names : [process]).map((client): Fault => ({
    type: 'partition',
    between: [client, serviceAddress],
    fromMs,
    toMs,
  }));
  switch (type) {
    case 'terminate':
      return terminated(process, fromMs);
    case 'partition':
      return only(...silence);
    // Requests take no notice of a closed connection, so a partition stands for the time without a new one.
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
