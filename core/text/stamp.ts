import type { Stamp } from '../machines/clock/node.ts';
import { formatDuration } from './duration.ts';

/**
 * @param clock the one in the stamp that decides.
 * @returns `5 s` by a wall clock, `3` by a Lamport clock, `5 s #2` by a hybrid one, and `ana 1, bo 2` by a vector clock.
 */
export function stampText(clock: string, stamp: unknown): string {
  if (stamp === undefined) return '';
  const { wallMs, lamport, hybrid, vector } = stamp as Stamp;
  const time = (ms: number) => `${ms < 0 ? '−' : ''}${formatDuration(Math.abs(ms))}`;
  if (clock === 'wall') return time(wallMs);
  if (clock === 'lamport') return String(lamport);
  if (clock === 'hybrid') return hybrid.c === 0 ? time(hybrid.l) : `${time(hybrid.l)} #${hybrid.c}`;
  const counts = Object.entries(vector).map(([node, count]) => `${node} ${count}`);
  return counts.sort().join(', ');
}
