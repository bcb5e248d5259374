import type { Holding } from '../../../analysis/facts/holdings.ts';
import { formatList } from '../../../text/sentence.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { blank, ground, inTurn, isIn } from '../spans.ts';
import { silencesOf } from './lock.ts';

/** A handover leaves a permit free for no longer than this. */
const handoverMs = 300;

/** With more contenders, their names would cut the lane into pieces too short to read. */
const mostNamed = 6;

/** How many of a semaphore's permits are in use, and by whom. */
export function semaphore(path: string, permits: number, holdingsIn: (run: RunView) => readonly Holding[]): LaneOf {
  return (run) => {
    const holdings = holdingsIn(run);
    const isNamed = new Set(holdings.map(({ participant }) => participant)).size <= mostNamed;
    const edgesMs = [...new Set(holdings.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].sort((a, b) => a - b);
    const changes = edgesMs
      .filter((atMs, at) => (edgesMs[at + 1] ?? Infinity) - atMs > handoverMs && atMs < run.endMs)
      .map((atMs) => {
        const names = holdings.filter((holding) => isIn([holding], atMs)).map((held) => run.nameOf(held.participant));
        if (names.length === 0) return { atMs, ...blank };
        const used = `${names.length} of ${permits}`;
        if (!isNamed) return { atMs, ...ground('holds', `${used} permits in use`, used) };
        return { atMs, ...ground('holds', `${used} permits: ${formatList(names)}`, names.join(', ')), shortest: used };
      });
    return { id: path, name: path, spans: inTurn(changes), wedges: silencesOf(run, holdings) };
  };
}
