import type { RunView } from '../../frame/figure/run.ts';
import { stepsOf } from '../../facts/steps.ts';
import { pathsIn } from './participants.ts';
import { holdingsAt, lockAddress, type Locks } from './locks-by-path.ts';
import type { Participant } from './setup.ts';

interface Waiting {
  who: string;
  path: string;
  sinceMs: number;
}

/** Some who wait for each other when the run ends. */
export function deadlocksIn(run: RunView, names: readonly string[], locks: Locks): { atMs: number; says: string }[] {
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
    const [one, ...others] = ring.map((each) => `${run.nameOf(each.who)} waits for ${each.path}`);
    const all = [one!, ...others.slice(0, -1)].join(', ');
    return [{ atMs: Math.max(...ring.map(({ sinceMs }) => sinceMs)), says: `${all}, and ${others.at(-1)!}` }];
  }
  return [];
}

/**
 * Some who take the same locks in another order are written down for their deadlock: each begins before the one above has all of theirs.
 *
 * @returns how long each works until then; nothing for others.
 */
export function crossingMs(parts: readonly Participant[]): number[] {
  const next = new Map<string, Set<string>>();
  for (const part of parts) {
    const order = pathsIn([part]);
    for (const [at, path] of order.entries())
      next.set(path, new Set([...(next.get(path) ?? []), ...order.slice(at + 1)]));
  }
  const leadsTo = (path: string, goal: string, seen: readonly string[] = []): boolean =>
    [...next.get(path)!].some(
      (successor) =>
        successor === goal || (!seen.includes(successor) && leadsTo(successor, goal, [...seen, successor])),
    );
  if (![...next.keys()].some((path) => leadsTo(path, path))) return [];
  return parts.map(({ actions }) => {
    const untilLast = actions.slice(
      0,
      actions.findLastIndex(({ does }) => does === 'take'),
    );
    return untilLast.reduce((sum, action) => sum + (action.does === 'work' ? action.ms : 0), 0);
  });
}

/** When clients take locks in different orders, an early starter may get all of its locks before the next asks for any. */
export function whyNoDeadlock(
  run: RunView,
  parts: readonly Participant[],
  starts: Readonly<Record<string, number>>,
): string | undefined {
  const orders = parts.map((part) => pathsIn([part]));
  const firsts = new Set(orders.map(([first]) => first));
  const [one, next] = parts;
  if (!one || !next || firsts.size < parts.length || orders.some(({ length }) => length < 2)) return undefined;
  const begins = orders[0]!.map(
    (path) => holdingsAt(run, path).find(({ participant }) => participant === one.name)?.fromMs ?? Infinity,
  );
  if (Math.max(...begins) >= starts[next.name]!) return undefined;
  const all = begins.length === 2 ? 'both locks' : 'all locks';
  return `${run.nameOf(one.name)} has ${all} before ${run.nameOf(next.name)} begins`;
}
