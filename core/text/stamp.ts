import type { Stamp } from '../machines/clock/node.ts';
import type { ReplicaStamp } from '../machines/clock/stamped-replica.ts';
import { formatDuration } from './duration.ts';

/**
 * @param clock the one in the stamp that decides.
 * @returns `5 s` by a wall clock, `3` by a Lamport clock, `5 s #2` by a hybrid one, and `ana 1, bo 2` by a vector clock.
 */
export function stampText(clock: string, stamp: unknown): string {
  if (stamp === undefined) return '';
  const { wallMs, lamport, hybrid, vector } = stamp as Stamp;
  if (clock === 'wall') return time(wallMs);
  if (clock === 'lamport') return String(lamport);
  if (clock === 'hybrid') return hybrid.c === 0 ? time(hybrid.l) : `${time(hybrid.l)} #${hybrid.c}`;
  const counts = Object.entries(vector).map(([node, count]) => `${node} ${count}`);
  return counts.sort().join(', ');
}

/** @returns `5 s`, `5 s #2` with a hybrid clock's count, or `E1 W0` by a vector clock. @param replicas all of them, by name. */
export function replicaStampText(stamp: ReplicaStamp, replicas: readonly string[]): string {
  if ('vector' in stamp) return replicas.map((name) => `${name[0]!.toUpperCase()}${stamp.vector[name] ?? 0}`).join(' ');
  const { l, c } = stamp.time;
  return c === 0 ? time(l) : `${time(l)} #${c}`;
}

function time(ms: number): string {
  return `${ms < 0 ? '−' : ''}${formatDuration(Math.abs(ms))}`;
}
