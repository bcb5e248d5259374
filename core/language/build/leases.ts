import type { Actors } from '../../kernel/actor.ts';
import { resourceMachine } from '../../machines/lock/resource.ts';
import { expandFault } from '../../scenario/faults.ts';
import { grantor, leaseHolder, leaseOf } from '../../cast/leases.ts';
import { bothHold } from '../../lanes/bands.ts';
import { beliefs } from '../../lanes/beliefs.ts';
import { lease, leased } from '../../lanes/lease.ts';
import { stored } from '../../lanes/stored.ts';
import { finishedJobs, stepListActor } from './steps.ts';
import {
  findAction,
  findInAny,
  needsStepLists,
  startTimes,
  workOf,
  writersTakeLock,
  type Participants,
} from './participants.ts';
import { mergeActors, resourceTitle, type BuiltSetup } from './setup.ts';

/** Clients that work and write under a lock with a TTL, which they may renew. */
export function leaseSetup({ clients, names, written, checks }: Participants): BuiltSetup {
  const { path, leaseMs: termMs = 0 } = findInAny(clients, 'take')!;
  const hasSteps = needsStepLists(clients);
  const holders = clients.map((client): Actors => {
    const { name, actions } = client;
    const renews = findAction(actions, 'renew');
    const renewMs = renews ? (renews.everyMs ?? termMs / 3) : 1000 * termMs;
    const lease = { termMs, renewMs, answerMs: 5000, waits: true, drift: 0, jitter: 0 };
    if (hasSteps) return { ...stepListActor(client, [path]), ...leaseOf(name, `${name}/errand`, lease) };
    const stopsOn = findAction(actions, 'stopWhen') ? 'loss' : 'nothing';
    return leaseHolder({ name, resource: 'resource', ...workOf(actions), stopsOn }, lease);
  });
  return {
    paths: [path],
    isGuarded: writersTakeLock(clients),
    holds: 'lock',
    holdings: leased.holdings,
    ...(hasSteps && { jobs: (run) => finishedJobs(run, clients) }),
    faultTypes: ['pause', 'kill', 'partition'],
    inject: (fault, fromMs) => ({ faults: expandFault(fault, fromMs, ['grantor']) }),
    actors: {
      ...grantor({ termMs }),
      ...mergeActors(holders),
      resource: { machine: resourceMachine, input: { checks } },
    },
    starts: startTimes(clients),
    lanes: [
      lease('grantor', 'The lock'),
      ...names.map((name) => beliefs(name, leased)),
      ...(written === undefined ? [] : [stored('resource', resourceTitle(written), written)]),
    ],
    bands: [bothHold(names, 'both think they hold it', 'false holder')],
  };
}
