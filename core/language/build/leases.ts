import type { Actors } from '../../kernel/actor.ts';
import { errandMachine } from '../../machines/lock/errand.ts';
import { resourceMachine } from '../../machines/lock/resource.ts';
import type { Fault } from '../../scenario/faults.ts';
import { grantor, leaseHolder, leaseOf } from '../../cast/leases.ts';
import { bothHold } from '../../lanes/bands.ts';
import { beliefs } from '../../lanes/beliefs.ts';
import { lease, leased } from '../../lanes/lease.ts';
import { stored } from '../../lanes/stored.ts';
import { isErrand, type Participants } from './participants.ts';
import { errandsDone, stepsOfActions } from './steps.ts';
import { actionOf, startsOf, titled, type Setup } from './setup.ts';

/** Some who work under a lock that runs out by itself, as one in Redis does, renewed or not, and write. */
export function leaseStage({ parts, things }: Participants): Setup {
  const { path, leaseMs: termMs = 0 } = parts.flatMap(({ actions }) => actionOf(actions, 'take') ?? [])[0]!;
  const isFree = isErrand(parts);
  const checks = things.some(({ actions }) => actionOf(actions, 'check'));
  const what = parts.map(({ actions }) => actionOf(actions, 'write')?.what).find((other) => other !== undefined);
  const names = parts.map(({ name }) => name);
  const holders = parts.map(({ name, actions }): Actors => {
    const renews = actionOf(actions, 'renew');
    const renewMs = renews ? (renews.everyMs ?? termMs / 3) : 1000 * termMs;
    const lease = { termMs, renewMs, answerMs: 5000, waits: true, drift: 0, jitter: 0 };
    if (isFree) {
      const [errand, lock] = [`${name}/errand`, `${name}/lock`];
      const input = { name, steps: stepsOfActions(name, actions, { paths: [path], guard: path }) };
      const wires = { acquire: [lock], release: [lock], close: [] };
      return { [errand]: { machine: errandMachine, input, wires }, ...leaseOf(name, errand, lease) };
    }
    return leaseHolder(
      {
        name,
        resource: 'resource',
        workMs: actionOf(actions, 'work')?.ms ?? 0,
        writes: actionOf(actions, 'write')?.times ?? 1,
        rounds: actionOf(actions, 'repeat')?.times ?? 1,
        stopsOn: actionOf(actions, 'stopWhen') ? 'loss' : 'nothing',
      },
      lease,
    );
  });
  return {
    names,
    paths: [path],
    isRead: parts.some(({ actions }) => actionOf(actions, 'read')),
    isGuarded: parts.every(({ actions }) => actionOf(actions, 'take') ?? !actionOf(actions, 'write')),
    permits: 1,
    holds: 'lock',
    holdings: leased.holdings,
    ...(isFree && { jobs: (run) => errandsDone(run, parts) }),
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
      ...(Object.assign({}, ...holders) as Actors),
      resource: { machine: resourceMachine, input: { checks } },
    },
    // Without work, they still start far enough apart that the network can't change their order.
    starts: startsOf(parts, Math.min(...parts.map(({ actions }) => actionOf(actions, 'work')?.ms ?? 400))),
    lanes: [
      lease('grantor', 'The lock'),
      ...names.map((name) => beliefs(name, leased)),
      ...(what === undefined ? [] : [stored('resource', titled(what), what)]),
    ],
    bands: [bothHold(names, 'both think they hold it', 'false holder')],
    ...(what !== undefined && { written: { address: 'resource', name: what } }),
  };
}
