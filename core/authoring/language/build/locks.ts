import { storeLanes } from './naming.ts';
import type { LaneOf, RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import { formatList } from '../../../text/sentence.ts';
import { holdingsOf, type Holding } from '../../../analysis/facts/holdings.ts';
import { joinIntervals } from '../../../analysis/facts/intervals.ts';
import { effectsIn, stepsOf } from '../../../analysis/facts/steps.ts';
import type { Actors } from '../../../kernel/actor.ts';
import { lockMachine } from '../../../machines/lock/lock.ts';
import { sessionActor } from '../../../simulator/cast/session.ts';
import { kazooLockOf } from '../../../simulator/cast/kazoo.ts';
import { bothHold } from '../../../pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../../pictures/timeline/lanes/beliefs.ts';
import { inLine, waitingLine } from '../../../pictures/timeline/lanes/line.ts';
import { lock, lockSpans } from '../../../pictures/timeline/lanes/lock.ts';
import { stopAt } from '../../../pictures/timeline/lanes/states.ts';
import { stored } from '../../../pictures/timeline/lanes/stored.ts';
import { total } from '../../../pictures/timeline/lanes/total.ts';
import { crossingMs, deadlockBands, deadlocksIn, lockWaitsOf, whyNoDeadlock, type HoldingsAt } from './deadlocks.ts';
import {
  exceedsKazoo,
  findAction,
  findInAny,
  lockPaths,
  permitsOf,
  shortestWorkMs,
  startTimes,
  totalWorkMs,
  type Participant,
  type Participants,
} from './participants.ts';
import { forHolders } from './picture/for-holders.ts';
import { mergeActors, sessionOptions, zooKeeperFaults, type BuiltSetup } from './setup.ts';
import {
  lockAddress,
  locksOf,
  programSetup,
  resourceActor,
  stepProgram,
  type Locks,
  type LockProgram,
} from './steps.ts';

/** With more clients, the figure shows totals instead of a lane for each. */
export const maxLanes = 6;

/** Clients that take ZooKeeper's locks. Those in `names` get a lane. */
export function lockSetup(participants: Participants, program = stepProgram): BuiltSetup {
  const { clients, resources, settings } = participants;
  const names = clients.map(({ name }) => name);
  const { timeoutMs } = sessionOptions(settings);
  const locks = locksOf(clients);
  const { paths, guard } = locks;
  const permitsAt = (path: string): number => permitsOf(path, resources);
  const permits = Math.max(1, ...paths.map(permitsAt));
  const hasOneLock = paths.length === 1 && guard !== undefined;
  // A waiter whose session ends on the same tick as the holder's never has the lock.
  const holdingsAt: HoldingsAt = ({ trace, endMs }, path) =>
    holdingsOf(trace, endMs, paths.length === 1 ? { permits } : { permits: permitsAt(path), path }).filter(
      ({ fromMs, toMs }) => fromMs < toMs,
    );
  const prefersKazoo = settings.client ? settings.client === 'kazoo' : program === stepProgram;
  const usesKazoo = hasOneLock && prefersKazoo && !exceedsKazoo(participants);
  const actors = clients.map((client) => {
    const address = program.address(client.name);
    return {
      ...programOf(client, locks, program),
      ...(usesKazoo
        ? kazooActors(client, address, guard, participants)
        : recipeActors(client, address, locks, participants)),
    };
  });
  const starts = startTimes(clients, Math.min(shortestWorkMs(clients), ...crossingMs(clients)));
  const { faultTypes, inject } = zooKeeperFaults(names, settings);
  // Sessions that stay open keep a run going, as those of a deadlock do.
  const mayGoOn = !hasOneLock || findInAny(clients, 'stay') !== undefined;
  const isShownByLock = hasOneLock && clients.every(staysInLock);
  return {
    ...programSetup(clients, timeoutMs),
    ...(isShownByLock ? lockFigure(participants) : stepFigure(participants, locks, holdingsAt)),
    ...(mayGoOn && { restMs: totalWorkMs(clients) + timeoutMs }),
    paths,
    permits,
    permitsAt,
    isGuarded: guard !== undefined,
    holds: 'lock',
    retouch: forHolders,
    believer: hasOneLock ? 'lock' : 'errand',
    holdings: (run, path) => (path === undefined ? paths : [path]).flatMap((own) => holdingsAt(run, own)),
    deadlocks: (run) => deadlocksIn(run, names, locks, holdingsAt),
    noDeadlock: (run) => whyNoDeadlock(run, clients, starts, holdingsAt),
    faultTypes: hasOneLock ? [...faultTypes, 'hang'] : faultTypes,
    inject,
    actors: { ...mergeActors(actors), ...resourceActor(participants) },
    starts,
  };
}

function programOf(client: Participant, locks: Locks, program: LockProgram): Actors {
  const { name, actions } = client;
  const news = findAction(actions, 'stopWhen')?.news;
  const stopsOn = news ? ({ disconnected: 'doubt', expired: 'loss' } as const)[news] : 'nothing';
  return program.actors(client, locks, stopsOn, findAction(actions, 'stay') ? [] : [`${name}/session`]);
}

function kazooActors(
  { name, actions }: Participant,
  program: string,
  path: string,
  { settings }: Participants,
): Actors {
  const { timeoutMs: sessionTimeoutMs, servers } = sessionOptions(settings);
  const withinMs = findAction(actions, 'giveUp')?.ms;
  const gate = { path: flatPath(path), sessionTimeoutMs, servers, ...(withinMs && { acquireTimeoutMs: withinMs }) };
  return kazooLockOf(name, program, gate);
}

/** kazoo’s lock creates its own znode, but no parents. */
function flatPath(path: string): string {
  return `/${path.slice(1).replaceAll('/', '-')}`;
}

/** A machine for each lock that the client takes, and the session that they share. */
function recipeActors(
  client: Participant,
  address: string,
  locks: Locks,
  { settings, resources }: Participants,
): Actors {
  const { name, actions } = client;
  const program = [address];
  const notices = { held: program, failed: program, released: program, doubted: program, lost: program };
  const wires = { submit: [`${name}/session`], ...notices, queued: [], unwelcome: [] };
  const withinMs = findAction(actions, 'giveUp')?.ms;
  const machines = lockPaths([client]).map((path, at): Actors => {
    const prefix = locks.paths.length > 1 && { as: String(at + 1) };
    const input = {
      path,
      contender: name,
      permits: permitsOf(path, resources),
      ...prefix,
      ...(withinMs && { acquireWithinMs: withinMs }),
    };
    return { [lockAddress(name, path, locks)]: { machine: lockMachine, input, wires, clocked: true } };
  });
  const addresses = machines.flatMap(Object.keys);
  return {
    ...mergeActors(machines),
    ...sessionActor(name, sessionOptions(settings), addresses, { closed: addresses }),
  };
}

/** Whether the lane of its lock shows all that a client does: it takes the lock first, lets go last, and doesn't read. */
function staysInLock({ actions }: Participant): boolean {
  const steps = actions
    .map(({ does }) => does)
    .filter((does) => ['take', 'letGo', 'read', 'work', 'write'].includes(does));
  return steps.lastIndexOf('take') === 0 && !steps.includes('read') && !steps.slice(0, -1).includes('letGo');
}

type Lanes = Pick<BuiltSetup, 'lanes' | 'bands'>;

/** Who holds the one lock, and who believes so. */
function lockFigure(participants: Participants): Lanes {
  const { names } = participants;
  if (names.length > maxLanes)
    return { lanes: [total('zookeeper', 'ZooKeeper', 'requests', 'submit'), waitingLine('workers', 'The line')] };
  return {
    lanes: [lock('The lock'), ...names.map(inLine), ...storeLanes(participants, stored)],
    bands: [bothHold(names, 'both think they hold the lock', 'both claim it')],
  };
}

/** Who holds each lock, and which step each client is at. */
function stepFigure(participants: Participants, locks: Locks, holdingsAt: HoldingsAt): Lanes {
  const { paths } = locks;
  const lockLane =
    (path: string): LaneOf =>
    (run) => ({ id: path, name: path, spans: lockSpans(run, holdingsAt(run, path)) });
  const holdingsOfAny = (run: RunView, who: string): Holding[] => {
    const own = paths.flatMap((path) => holdingsAt(run, path)).filter(({ participant }) => participant === who);
    return joinIntervals(own.sort((a, b) => a.fromMs - b.fromMs)).map((interval) => ({
      participant: who,
      ...interval,
    }));
  };
  const clientLane = (name: string) =>
    beliefs(name, {
      machine: 'errand',
      holdings: (run) => holdingsOfAny(run, name),
      says: 'still thinks it has a lock',
      lapse: 'thinks it still has a lock',
    });
  return {
    lanes: [
      ...paths.map(lockLane),
      ...participants.names.map((name) => withPaths(clientLane(name), name, locks, holdingsAt)),
      ...storeLanes(participants, stored),
    ],
    bands: paths.length > 1 ? [deadlockBands(participants, locks, holdingsAt)] : [],
  };
}

/** Says which locks a client has and which it waits for, which is what a deadlock turns on. */
function withPaths(lane: LaneOf, name: string, locks: Locks, holdingsAt: HoldingsAt): LaneOf {
  return (run) => {
    const read = lane(run);
    const waits = lockWaitsOf(run, name, locks);
    const holdings = locks.paths.flatMap((path) =>
      holdingsAt(run, path)
        .filter(({ participant }) => participant === name)
        .map((holding) => ({ ...holding, path })),
    );
    const spans = read?.spans?.map((span) => {
      const awaited =
        span.look === 'thin' && span.tone === 'waits' && waits.findLast(({ fromMs }) => fromMs <= span.fromMs);
      if (awaited) return { ...span, label: `waits for ${awaited.path}` };
      const held = holdings.filter((holding) => isIn([holding], span.fromMs)).map(({ path }) => path);
      const isPlain = span.look === 'bar' && !span.wrong && held.length > 0;
      return isPlain ? { ...span, label: `works with ${formatList(held)}`, short: 'works' } : span;
    });
    const gaveUp = locks.paths.flatMap((path) =>
      effectsIn(stepsOf(run.trace, lockAddress(name, path, locks)), 'failed'),
    );
    return read && { ...read, spans, marks: [...(read.marks ?? []), ...gaveUp.map(stopAt)] };
  };
}
