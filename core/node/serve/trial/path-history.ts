import { queuePosition } from '../../../incidents/znode-paths.ts';
import type { Request } from '../../../zk/messages.ts';

const mostPaths = 10_000;

/** A set that keeps only the paths that were added most recently. */
export function recentPaths() {
  const paths = new Set<string>();
  return {
    add(path: string): void {
      paths.delete(path);
      paths.add(path);
      if (paths.size > mostPaths) for (const old of [...paths].slice(0, mostPaths / 2)) paths.delete(old);
    },
    has: (path: string): boolean => paths.has(path),
    /** The latest first. */
    all: (): string[] => [...paths].reverse(),
  };
}

/** The paths that clients have read or written, successfully or not. They show whether a check is spelled right. */
export function pathHistory() {
  const paths = recentPaths();
  let uses = 0;
  return {
    onRequest(request: Request): void {
      for (const part of request.op === 'multi' ? request.ops : [request]) {
        // On the wire, a path can be null.
        if (!('path' in part) || !part.path) continue;
        const { kind, parent } = queuePosition(part.path);
        // Every contender for a lock has a name of its own, and they would crowd out the other paths.
        const isContender = kind !== 'entry' || ('mode' in part && part.mode === 'ephemeralSequential');
        paths.add(isContender ? parent : part.path);
        uses++;
      }
    },
    all: paths.all,
    useCount: (): number => uses,
  };
}
