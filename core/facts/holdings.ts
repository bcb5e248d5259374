import type { Trace } from '../trace/record.ts';
import type { Znodes } from '../frame/views/znode-tree.ts';
import { watchesOf, type Sessions, type Watching } from './sessions.ts';

/** A contender's znode, from its creation to its deletion. */
export interface Contender {
  path: string;
  participant: string;
  /** The ten digits that ZooKeeper appended. */
  sequence: number;
  createdMs: number;
  deletedMs: number;
}

export interface Queue {
  /** By creation. */
  contenders: readonly Contender[];
  watches: readonly Watching[];
  /** How many may hold at once: with k permits a contender watches the k before it. */
  permits: number;
}

export function queueOf(trace: Trace, sessions: Sessions, { all }: Znodes): Queue {
  const watches = watchesOf(trace, sessions);
  const contenders = all.flatMap(({ path, owner, createdMs, deletedMs }): Contender[] => {
    const digits = /\d{10}$/.exec(path)?.[0];
    if (digits === undefined || owner === '') return [];
    return [{ path, participant: owner, sequence: Number(digits), createdMs, deletedMs }];
  });
  return { contenders, watches, permits: mostAtOnce(watches) };
}

/** @returns the most watches that one contender ever had set at the same time; 1 where nobody watched. */
function mostAtOnce(watches: readonly Watching[]): number {
  const firing = new Map<string, number[]>();
  let most = 1;
  for (const { participant, setMs, firedMs } of watches) {
    const open = (firing.get(participant) ?? []).filter((atMs) => atMs > setMs);
    open.push(firedMs);
    firing.set(participant, open);
    most = Math.max(most, open.length);
  }
  return most;
}
