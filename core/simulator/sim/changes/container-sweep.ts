/**
 * Decides when the leader removes containers that have lost their last child, and expired TTL znodes.
 *
 * The leader checks at regular intervals, and submits the removals one by one with a pause between them. Each is a
 * separate write, which fails if the znode has gained a child meanwhile. A container that never had a child is kept.
 *
 * Limitation: a pending sweep doesn't keep a run going (see `Peer.isQuiet`). To see a container removed, keep a client
 * connected until then.
 *
 * Source: `ContainerManager`.
 */
import type { DataTree } from '../tree/data-tree.ts';
import { JavaHashSet } from '../tree/java-hash-set.ts';

export interface SweepSettings {
  /** When the server started or became the leader. */
  startedMs: number;
  everyMs: number;
}

/** `znode.container.maxPerMinute` is 10,000. */
const pauseMs = 6;

export function containerSweep(tree: DataTree, { startedMs, everyMs }: SweepSettings) {
  let checkedMs = startedMs;
  /** Removals that the last check found and that haven't been submitted yet. */
  let found: { path: string; atMs: number }[] = [];

  /** The earliest time at which a check removes it. */
  function removableMs(path: string, idleSinceMs: number): number {
    const { kind, mtimeMs, ttlMs } = tree.find(path)!;
    return kind === 'ttl' ? Math.max(mtimeMs + ttlMs + 1, idleSinceMs) : idleSinceMs;
  }

  function checkAfter(atMs: number): number {
    const checks = Math.ceil((Math.max(atMs, checkedMs + 1) - startedMs) / everyMs);
    return startedMs + checks * everyMs;
  }

  function nextCheckMs(): number | undefined {
    let nextMs: number | undefined;
    for (const [path, idleSinceMs] of tree.idle()) {
      const atMs = checkAfter(removableMs(path, idleSinceMs));
      nextMs = Math.min(nextMs ?? atMs, atMs);
    }
    return nextMs;
  }

  function check(atMs: number): void {
    // ZooKeeper iterates over a `HashSet`.
    const candidates = new JavaHashSet();
    for (const [path, idleSinceMs] of tree.idle()) if (removableMs(path, idleSinceMs) <= atMs) candidates.add(path);
    found = candidates.keys().map((path, at) => ({ path, atMs: atMs + at * pauseMs }));
    checkedMs = atMs;
  }

  return {
    nextDeadlineMs: (): number | undefined => found[0]?.atMs ?? nextCheckMs(),
    /** @returns the paths to try to remove now. */
    due(nowMs: number): string[] {
      const nextMs = found.length === 0 ? nextCheckMs() : undefined;
      if (nextMs !== undefined && nextMs <= nowMs) check(nextMs);
      const due = found.filter(({ atMs }) => atMs <= nowMs);
      found = found.slice(due.length);
      return due.map(({ path }) => path);
    },
  };
}
