import type { LaneOf, RunView } from '../../frame/figure/run.ts';
import { joinIntervals } from '../../facts/overlaps.ts';
import { stepsOf } from '../../facts/steps.ts';
import type { Actors } from '../../kernel/actor.ts';
import { stepListMachine } from '../../machines/lock/step-list.ts';
import { lockMachine } from '../../machines/lock/lock.ts';
import { resource, sessionActor } from '../../cast/zookeeper.ts';
import { beliefs } from '../../lanes/beliefs.ts';
import type { Holding } from '../../facts/holdings.ts';
import { lockSpans } from '../../lanes/lock.ts';
import { stored } from '../../lanes/stored.ts';
import { finishedJobs, stepListOf, holdingsAt, lockAddress, takes, type Locks } from './steps.ts';
import { findAction, lockPaths, startTimes, type Participant, type Participants } from './participants.ts';
import {
  mergeActors,
  sessionOptions,
  resourceTitle,
  zooKeeperFaultTypes,
  type BuiltSetup,
  type Setup,
} from './setup.ts';

/** Clients that each go through their own list of steps, with one ZooKeeper lock or several. */
export function stepListSetup({ clients, settings, names, written, checks }: Participants): BuiltSetup {
  const session = sessionOptions(settings);
  const paths = lockPaths(clients);
  const writers = clients.filter(({ actions }) => findAction(actions, 'write'));
  const guard = paths.find((path) => writers.every(({ actions }) => takes(actions, path)));
  const locks: Locks = { paths, guard };
  const actors = clients.map(({ name, actions }): Actors => {
    const taken = paths.filter((path) => takes(actions, path));
    const [errand, lockAddresses] = [`${name}/errand`, taken.map((path) => lockAddress(name, path, locks))];
    const notices = { held: [errand], failed: [errand], released: [errand], queued: [], doubted: [], lost: [] };
    const wires = { submit: [`${name}/session`], ...notices };
    const withinMs = findAction(actions, 'giveUp')?.ms;
    const limit = withinMs ? { acquireWithinMs: withinMs } : {};
    const lockActors = taken.map((path, at): Actors => {
      const input = { path, contender: name, permits: 1, as: String(at + 1), ...limit };
      return { [lockAddress(name, path, locks)]: { machine: lockMachine, input, wires, clocked: true } };
    });
    return {
      [errand]: {
        machine: stepListMachine,
        input: { name, steps: stepListOf(name, actions, locks) },
        wires: { acquire: lockAddresses, release: lockAddresses, close: [`${name}/session`] },
      },
      ...mergeActors(lockActors),
      ...sessionActor(name, session, lockAddresses),
    };
  });
  const steps = clients.flatMap(({ name, actions }) => stepListOf(name, actions, locks));
  const lastingMs = steps.map((step) => (step.does === 'work' ? step.ms : 0));
  const starts = startTimes(clients, Math.min(...lastingMs.filter((ms) => ms > 0), 1600, ...crossingMs(clients)));
  const says = 'still thinks it has a lock';
  return {
    paths,
    isGuarded: guard !== undefined,
    holds: 'lock',
    believer: 'errand',
    holdings: (run, path) => (path === undefined ? paths : [path]).flatMap((lockPath) => holdingsAt(run, lockPath)),
    jobs: (run) => finishedJobs(run, clients),
    deadlocks: (run) => deadlocksIn(run, names, locks),
    noDeadlock: (run) => whyNoDeadlock(run, clients, starts),
    faultTypes: zooKeeperFaultTypes,
    restMs: lastingMs.reduce((sum, ms) => sum + ms, 0) + session.timeoutMs,
    actors: { ...mergeActors(actors), ...resource({ checks }) },
    starts,
    lanes: [
      ...paths.map(lockLane),
      ...names.map((name) =>
        beliefs(name, { machine: 'errand', holdings: (run) => holdingsOfAnyLock(run, name, paths), says }),
      ),
      ...(written === undefined ? [] : [stored('resource', resourceTitle(written), written)]),
    ],
  };
}

function holdingsOfAnyLock(run: RunView, who: string, paths: readonly string[]): Holding[] {
  const own = paths.flatMap((path) => holdingsAt(run, path)).filter(({ participant }) => participant === who);
  return joinIntervals(own.sort((a, b) => a.fromMs - b.fromMs)).map((interval) => ({ participant: who, ...interval }));
}

function lockLane(path: string): LaneOf {
  return (run) => ({ id: path, name: path, spans: lockSpans(run, holdingsAt(run, path)) });
}

interface Waiting {
  who: string;
  path: string;
  sinceMs: number;
}

/** Finds a cycle of clients that wait for each other when the run ends. */
function deadlocksIn(run: RunView, names: readonly string[], locks: Locks): { atMs: number; says: string }[] {
  const waiting = names.flatMap((who): Waiting[] => {
    const last = stepsOf(run.trace, `${who}/errand`).at(-1);
    const asked = last?.effects.find(({ type }) => type === 'acquire')?.['to'];
    const path = locks.paths.find((path) => lockAddress(who, path, locks) === asked);
    return last && path !== undefined ? [{ who, path, sinceMs: last.atMs }] : [];
  });
  const blocker = ({ path }: Waiting) => {
    const holder = holdingsAt(run, path).findLast(({ toMs }) => toMs >= run.endMs);
    return waiting.find(({ who }) => who === holder?.participant);
  };
  for (const first of waiting) {
    const ring = [first];
    for (let next = blocker(first); next && !ring.includes(next); next = blocker(next)) ring.push(next);
    if (blocker(ring.at(-1)!) !== first) continue;
    const waits = ring.map(({ who, path }) => `${run.nameOf(who)} waits for ${path}`);
    const says = `${waits.slice(0, -1).join(', ')}, and ${waits.at(-1)!}`;
    return [{ atMs: Math.max(...ring.map(({ sinceMs }) => sinceMs)), says }];
  }
  return [];
}

/**
 * An author who writes crossing lock orders wants to see the deadlock, so each client must start before the previous one has all its locks.
 *
 * @returns how long each client works before its last lock; empty if the orders don't cross.
 */
function crossingMs(clients: readonly Participant[]): number[] {
  const next = new Map<string, Set<string>>();
  for (const client of clients) {
    const order = lockPaths([client]);
    for (const [at, path] of order.entries())
      next.set(path, new Set([...(next.get(path) ?? []), ...order.slice(at + 1)]));
  }
  const leadsTo = (path: string, goal: string, seen: readonly string[] = []): boolean =>
    [...next.get(path)!].some(
      (successor) =>
        successor === goal || (!seen.includes(successor) && leadsTo(successor, goal, [...seen, successor])),
    );
  if (![...next.keys()].some((path) => leadsTo(path, path))) return [];
  return clients.map(({ actions }) => {
    const lastTake = actions.findLastIndex(({ does }) => does === 'take');
    return actions.slice(0, lastTake).reduce((sum, action) => sum + (action.does === 'work' ? action.ms : 0), 0);
  });
}

/** When clients take locks in different orders, an early starter may get all of its locks before the next asks for any. */
function whyNoDeadlock(run: RunView, clients: readonly Participant[], starts: Setup['starts']): string | undefined {
  const orders = clients.map((client) => lockPaths([client]));
  const firsts = new Set(orders.map(([path]) => path));
  const [first, next] = clients;
  if (!first || !next || firsts.size < clients.length || orders.some(({ length }) => length < 2)) return undefined;
  const begins = orders[0]!.map(
    (path) => holdingsAt(run, path).find(({ participant }) => participant === first.name)?.fromMs ?? Infinity,
  );
  if (Math.max(...begins) >= starts[next.name]!) return undefined;
  const all = begins.length === 2 ? 'both locks' : 'all locks';
  return `${run.nameOf(first.name)} has ${all} before ${run.nameOf(next.name)} begins`;
}
