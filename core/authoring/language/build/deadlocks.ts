/** Clients that take several locks, and may wait for each other. */
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import type { Holding } from '../../../analysis/facts/holdings.ts';
import { intersect } from '../../../analysis/facts/intervals.ts';
import { type Interval, stepsOf } from '../../../analysis/facts/steps.ts';
import type { Band } from '../../../pictures/timeline/timeline.ts';
import type { BandOf, RunView } from '../../../pictures/timeline/run-view.ts';
import { findInAny, lockPaths, type Participant, type Participants } from './participants.ts';
import type { Setup } from './setup.ts';
import { lockAddress, programAddress, type Locks } from './steps.ts';

/** The holders of one lock, in order. */
export type HoldingsAt = (run: RunView, path: string) => Holding[];

interface Waiting {
  who: string;
  path: string;
  sinceMs: number;
}

/** Finds a cycle of clients that wait for each other when the run ends. */
export function deadlocksIn(
  run: RunView,
  names: readonly string[],
  locks: Locks,
  holdingsAt: HoldingsAt,
): { atMs: number; says: string }[] {
  const waiting = names.flatMap((who): Waiting[] => {
    const last = stepsOf(run.trace, programAddress(who)).findLast(
      ({ from, to, effects }) => from !== to || effects.length > 0,
    );
    if (faultIntervals(run.trace, 'kill', who).some(({ toMs }) => toMs > run.endMs)) return [];
    const asked = last?.effects.find(({ type }) => type === 'acquire')?.['to'];
    const path = locks.paths.find((path) => lockAddress(who, path, locks) === asked);
    return last && path !== undefined ? [{ who, path, sinceMs: last.atMs }] : [];
  });
  const holdersOf = ({ path }: Waiting): string[] =>
    holdingsAt(run, path).flatMap(({ participant, toMs }) => (toMs >= run.endMs ? participant : []));
  const stuck = stuckAmong(waiting, holdersOf);
  const blocker = (waiter: Waiting) => stuck.find(({ who }) => holdersOf(waiter).includes(who));
  for (const first of stuck) {
    const ring = [first];
    for (let next = blocker(first); next && !ring.includes(next); next = blocker(next)) ring.push(next);
    if (blocker(ring.at(-1)!) !== first) continue;
    const waits = ring.map(({ who, path }) => `${run.nameOf(who)} waits for ${path}`);
    const says =
      ring.length === 1 ? `${waits[0]!} while holding it` : `${waits.slice(0, -1).join(', ')}, and ${waits.at(-1)!}`;
    return [{ atMs: Math.max(...ring.map(({ sinceMs }) => sinceMs)), says }];
  }
  return [];
}

/** A single holder that can go on will free a permit, so a client is stuck only if all of its lock's holders are. */
function stuckAmong(waiting: Waiting[], holdersOf: (waiter: Waiting) => string[]): Waiting[] {
  const stuck = waiting.filter((waiter) =>
    holdersOf(waiter).every((holder) => waiting.some(({ who }) => who === holder)),
  );
  return stuck.length < waiting.length ? stuckAmong(stuck, holdersOf) : stuck;
}

/** @returns when a client waits for which lock, in order. */
export function lockWaitsOf({ trace, endMs }: RunView, who: string, locks: Locks): (Interval & { path: string })[] {
  const steps = stepsOf(trace, programAddress(who)).filter(
    ({ from, to, effects }) => from !== to || effects.length > 0,
  );
  const deaths = faultIntervals(trace, 'kill', who);
  return steps.flatMap(({ atMs, effects }, at) => {
    const asked = effects.find(({ type }) => type === 'acquire')?.['to'];
    const path = locks.paths.find((own) => lockAddress(who, own, locks) === asked);
    if (path === undefined) return [];
    const deathMs = deaths.find(({ fromMs }) => fromMs > atMs)?.fromMs;
    return { path, fromMs: atMs, toMs: Math.min(steps[at + 1]?.atMs ?? endMs, deathMs ?? endMs) };
  });
}

/**
 * A band wherever two clients each wait for a lock that the other holds, even if one of them later gives up. With permits,
 * a third client may end that wait, so only a deadlock that lasts gets a band.
 */
export function deadlockBands({ names, resources }: Participants, locks: Locks, holdingsAt: HoldingsAt): BandOf {
  return (_lanes, harms, run) => {
    const waits = new Map(names.map((who) => [who, lockWaitsOf(run, who, locks)]));
    const holdings = new Map(locks.paths.map((path) => [path, holdingsAt(run, path)]));
    const blocked = (who: string, by: string): Interval[] =>
      [...holdings]
        .flatMap(([path, all]) => {
          const held = all.filter(({ participant }) => participant === by);
          return intersect(
            waits.get(who)!.filter((wait) => wait.path === path),
            held,
          );
        })
        .sort((a, b) => a.fromMs - b.fromMs);
    const isHarm = harms.some(({ kind }) => kind === 'deadlock');
    const pairs = names.flatMap((who, at) => names.slice(at + 1).map((other): Band['between'] => [who, other]));
    return pairs.flatMap((between) =>
      intersect(blocked(...between), blocked(between[1], between[0])).flatMap(({ fromMs, toMs }): Band[] => {
        const harm = isHarm && toMs >= run.endMs && { harmsFromMs: fromMs };
        return harm || !findInAny(resources, 'permit') ? [{ between, fromMs, toMs, label: 'deadlock', ...harm }] : [];
      }),
    );
  };
}

/**
 * An author who writes crossing lock orders wants to see the deadlock, so each client must start before the previous one has all its locks.
 *
 * @returns how long each client works before its last lock; empty if the orders don't cross.
 */
export function crossingMs(clients: readonly Participant[]): number[] {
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
export function whyNoDeadlock(
  run: RunView,
  clients: readonly Participant[],
  starts: Setup['starts'],
  holdingsAt: HoldingsAt,
): string | undefined {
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
