import type { RunView, LaneOf } from '../../frame/figure/run.ts';
import type { Holding } from '../../facts/holdings.ts';
import { joinIntervals } from '../../facts/overlaps.ts';
import type { Actors } from '../../kernel/actor.ts';
import { errandMachine } from '../../machines/lock/errand.ts';
import { lockMachine } from '../../machines/lock/lock.ts';
import { resource, sessionActor } from '../../cast/zookeeper.ts';
import { beliefs } from '../../lanes/beliefs.ts';
import { owned } from '../../lanes/lock.ts';
import { stored } from '../../lanes/stored.ts';
import { pathsIn, type Participants } from './participants.ts';
import { crossingMs, deadlocksIn, whyNoDeadlock } from './deadlocks.ts';
import { errandsDone, stepsOfActions } from './steps.ts';
import { holdingsAt, lockAddress, takes, type Locks } from './locks-by-path.ts';
import { behaviours, zooKeeperFaultTypes, actionOf, startsOf, titled, type Setup } from './setup.ts';

/** Some who go through steps of their own, with one lock or several. */
export function errandStage({ parts, things, settings }: Participants): Setup {
  const { sessionTimeoutMs: timeoutMs = 10_000, servers = 1, client } = settings;
  const own = { timeoutMs, servers, ...(client && { behaviour: behaviours[client]! }) };
  const paths = pathsIn(parts);
  const writers = parts.filter(({ actions }) => actionOf(actions, 'write'));
  const guard = paths.find((path) => writers.every(({ actions }) => takes(actions, path)));
  const locks: Locks = { paths, guard };
  const names = parts.map(({ name }) => name);
  const what = parts.map(({ actions }) => actionOf(actions, 'write')?.what).find((other) => other !== undefined);
  const actors = parts.map(({ name, actions }): Actors => {
    const taken = paths.filter((path) => takes(actions, path));
    const [errand, its] = [`${name}/errand`, taken.map((path) => lockAddress(name, path, locks))];
    const script = { held: [errand], failed: [errand], released: [errand], queued: [], doubted: [], lost: [] };
    const wires = { submit: [`${name}/session`], ...script };
    return {
      [errand]: {
        machine: errandMachine,
        input: { name, steps: stepsOfActions(name, actions, locks) },
        wires: { acquire: its, release: its, close: [`${name}/session`] },
      },
      ...Object.fromEntries(
        taken.map((path, at) => {
          const withinMs = actionOf(actions, 'giveUp')?.ms;
          const input = {
            path,
            contender: name,
            permits: 1,
            as: String(at + 1),
            ...(withinMs && { acquireWithinMs: withinMs }),
          };
          return [lockAddress(name, path, locks), { machine: lockMachine, input, wires, clocked: true }];
        }),
      ),
      ...sessionActor(name, own, its),
    };
  });
  const steps = parts.flatMap(({ name, actions }) => stepsOfActions(name, actions, locks));
  const lastingMs = steps.map((step) => (step.does === 'work' ? step.ms : 0));
  const starts = startsOf(parts, Math.min(...lastingMs.filter((ms) => ms > 0), 1600, ...crossingMs(parts)));
  return {
    names,
    paths,
    isGuarded: guard !== undefined,
    isRead: parts.some(({ actions }) => actionOf(actions, 'read')),
    permits: 1,
    holds: 'lock',
    believer: 'errand',
    holdings: (run, path) => (path === undefined ? paths : [path]).flatMap((lockPath) => holdingsAt(run, lockPath)),
    jobs: (run) => errandsDone(run, parts),
    deadlocks: (run) => deadlocksIn(run, names, locks),
    noDeadlock: (run) => whyNoDeadlock(run, parts, starts),
    faultTypes: zooKeeperFaultTypes,
    restMs: lastingMs.reduce((sum, ms) => sum + ms, 0) + timeoutMs,
    actors: {
      ...(Object.assign({}, ...actors) as Actors),
      ...resource({ checks: things.some(({ actions }) => actionOf(actions, 'check')) }),
    },
    starts,
    lanes: [
      ...paths.map(lockLane),
      ...names.map((name) => beliefs(name, { machine: 'errand', holdings: (run) => merged(run, name, paths), says })),
      ...(what === undefined ? [] : [stored('resource', titled(what), what)]),
    ],
    bands: [],
    ...(what !== undefined && { written: { address: 'resource', name: what } }),
  };
}

const says = 'still thinks it has a lock';

/** When a participant held any of the locks. */
function merged(run: RunView, who: string, paths: readonly string[]): Holding[] {
  const own = paths.flatMap((path) => holdingsAt(run, path)).filter(({ participant }) => participant === who);
  return joinIntervals(own.sort((a, b) => a.fromMs - b.fromMs)).map((interval) => ({ participant: who, ...interval }));
}

/** Whose a lock is, by its path. */
function lockLane(path: string): LaneOf {
  return (run) => {
    const look = ({ participant }: Holding) => ({
      label: `${run.nameOf(participant)}’s`,
      says: `${run.nameOf(participant)}’s`,
    });
    const left = (owner: string) => ({
      label: `${owner}’s, who is dead`,
      short: `${owner}’s`,
      says: `still ${owner}’s`,
    });
    return { id: path, name: path, spans: owned(run, holdingsAt(run, path), look, 'nobody’s', left) };
  };
}
