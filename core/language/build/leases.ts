import type { Actors } from '../../kernel/actor.ts';
import { errandMachine } from '../../machines/lock/errand.ts';
import { resourceMachine } from '../../machines/lock/resource.ts';
import type { Fault } from '../../scenario/faults.ts';
import { grantor, leaseHolder, leaseOf } from '../../cast/leases.ts';
import { bothHold } from '../../lanes/bands.ts';
import { beliefs } from '../../lanes/beliefs.ts';
import { lease, leased } from '../../lanes/lease.ts';
import { stored } from '../../lanes/stored.ts';
import { finishedJobs, stepListOf } from './steps.ts';
import { findAction, findInAny, needsStepLists, startTimes, type Participants } from './participants.ts';
import { mergeActors, titled, type Setup } from './setup.ts';

/** Clients that work and write under a lock with a TTL, which they may renew. */
export function leaseSetup({ clients, resources }: Participants): Setup {
  const { path, leaseMs: termMs = 0 } = findInAny(clients, 'take')!;
  const hasSteps = needsStepLists(clients);
  const checks = findInAny(resources, 'check') !== undefined;
  const what = findInAny(clients, 'write')?.what;
  const names = clients.map(({ name }) => name);
  const holders = clients.map(({ name, actions }): Actors => {
    const renews = findAction(actions, 'renew');
    const renewMs = renews ? (renews.everyMs ?? termMs / 3) : 1000 * termMs;
    const lease = { termMs, renewMs, answerMs: 5000, waits: true, drift: 0, jitter: 0 };
    if (hasSteps) {
      const [errand, lock] = [`${name}/errand`, `${name}/lock`];
      const input = { name, steps: stepListOf(name, actions, { paths: [path], guard: path }) };
      const wires = { acquire: [lock], release: [lock], close: [] };
      return { [errand]: { machine: errandMachine, input, wires }, ...leaseOf(name, errand, lease) };
    }
    return leaseHolder(
      {
        name,
        resource: 'resource',
        workMs: findAction(actions, 'work')?.ms ?? 0,
        writes: findAction(actions, 'write')?.times ?? 1,
        rounds: findAction(actions, 'repeat')?.times ?? 1,
        stopsOn: findAction(actions, 'stopWhen') ? 'loss' : 'nothing',
      },
      lease,
    );
  });
  return {
    names,
    paths: [path],
    isRead: findInAny(clients, 'read') !== undefined,
    isGuarded: clients.every(({ actions }) => findAction(actions, 'take') ?? !findAction(actions, 'write')),
    permits: 1,
    holds: 'lock',
    holdings: leased.holdings,
    ...(hasSteps && { jobs: (run) => finishedJobs(run, clients) }),
    faultTypes: ['pause', 'kill', 'partition'],
    inject({ type, targets, forMs }, fromMs) {
      const [toMs, lasts] = [fromMs + (forMs ?? 600_000), forMs === undefined ? {} : { toMs: fromMs + forMs }];
      return {
        faults: targets.flatMap((process): Fault[] => {
          if (type === 'pause') return [{ type, process, fromMs, toMs }];
          if (type === 'kill') return [{ type, process, fromMs, ...lasts }];
          return type === 'partition' ? [{ type, between: [process, 'grantor'], fromMs, toMs }] : [];
        }),
      };
    },
    actors: {
      ...grantor({ termMs }),
      ...mergeActors(holders),
      resource: { machine: resourceMachine, input: { checks } },
    },
    starts: startTimes(clients),
    lanes: [
      lease('grantor', 'The lock'),
      ...names.map((name) => beliefs(name, leased)),
      ...(what === undefined ? [] : [stored('resource', titled(what), what)]),
    ],
    bands: [bothHold(names, 'both think they hold it', 'false holder')],
    ...(what !== undefined && { written: { address: 'resource', name: what } }),
  };
}
