import { holdingsOf } from '../../../analysis/facts/holdings.ts';
import type { LaneOf } from '../run-view.ts';
import { blank, ground, inTurn, isIn } from '../spans.ts';

/** A handover leaves a permit free for no longer than this. */
const handoverMs = 300;

/** How many of a semaphore's permits are in use. */
export function semaphore(name: string, permits: number): LaneOf {
  return ({ trace, endMs }) => {
    const holdings = holdingsOf(trace, endMs, { permits });
    const edgesMs = [...new Set(holdings.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].sort((a, b) => a - b);
    const changes = edgesMs
      .filter((atMs, at) => (edgesMs[at + 1] ?? Infinity) - atMs > handoverMs && atMs < endMs)
      .map((atMs) => {
        const used = holdings.filter((holding) => isIn([holding], atMs)).length;
        const look = ground('holds', `${used} of ${permits} permits in use`, `${used} of ${permits}`);
        return { atMs, ...(used === 0 ? blank : look) };
      });
    return { id: 'semaphore', name, spans: inTurn(changes) };
  };
}
