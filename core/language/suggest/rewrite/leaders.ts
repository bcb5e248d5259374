import type { ScriptContext } from './scene.ts';

/** ZooKeeper looks for sessions to end once a tick. */
const tickMs = 2000;

/**
 * Who leads when a fault strikes “the leader”: the first in line to whom nothing has happened yet.
 *
 * @returns undefined if only the run can tell, as during a takeover or after a fault that a session may survive.
 */
export function leaderAt(atMs: number | undefined, scene: ScriptContext): string | undefined {
  const { inLine: names = scene.names, faults, planned = [], sessionMs = 10_000, stepDownMs = Infinity } = scene;
  if (atMs === undefined) return faults > 1 ? undefined : names[0];
  if (atMs >= stepDownMs) return undefined;
  const deposed: string[] = [];
  for (const { when, fault: strike } of planned) {
    if (!('atMs' in when)) return undefined;
    if (when.atMs >= atMs) continue;
    const { type, targets, forMs = Infinity } = strike;
    const isSilent = (type === 'pause' || type === 'partition') && forMs > sessionMs + tickMs;
    const isOver = type === 'expire' || ((type === 'kill' || isSilent) && when.atMs + sessionMs + tickMs < atMs);
    if (!isOver || !targets.every((target) => names.includes(target))) return undefined;
    deposed.push(...targets);
  }
  return names.find((name) => !deposed.includes(name));
}
