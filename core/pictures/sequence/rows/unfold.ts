/** Undoes the loops that would hide the point: waits that grow, and a series of failures whose last one stands outside its loop. */
import { mostRows } from '../excerpt.ts';
import type { SequenceEntry } from './entry.ts';
import { comfortableRows, type Folded, type FoldedLoop, rowOf, rowsIn } from './fold.ts';
import { gapsOf, isGrowing, leadOf, waitsOf } from './loop-text.ts';

/** Beyond this, a heading that lists the waits reads better. */
const mostRounds = 5;

/** @param isKept whether a loop must stay as it is. */
export function unfold(nodes: readonly Folded[], isKept: (loop: FoldedLoop) => boolean): Folded[] {
  let rows = rowsIn(nodes).length;
  return nodes.flatMap((node, index): Folded[] => {
    if (node.is === 'row' || node.times === undefined || node.body.some(({ is }) => is === 'loop') || isKept(node))
      return [node];
    const { times, body } = node;
    const waitsMs = waitsOf(leadOf(node));
    const hasOneMore = failsOnceMore(node, nodes.slice(index + 1, index + 2 + body.length));
    const grows = isGrowing(waitsMs.length > 0 ? waitsMs : gapsOf(node));
    const added = (times - 1) * body.length + waitsMs.length;
    const room =
      hasOneMore && times === 2
        ? mostRows
        : (grows && times <= mostRounds) || (hasOneMore && times === 3)
          ? comfortableRows
          : 0;
    if (rows + added > room) return [{ ...node, hasOneMore }];
    rows += added;
    return Array.from({ length: times }, (_, round) =>
      rowsIn(body).map(({ entries }) => rowOf(entries[round]!)),
    ).flat();
  });
}

/** Whether the rows after a loop repeat its round as far as its failure and its last request. A landmark may stand among them. */
function failsOnceMore({ body }: FoldedLoop, after: readonly Folded[]): boolean {
  const round = rowsIn(body).map(({ entries }) => entries[0]!);
  const next = after.map((node) => (node.is === 'row' ? node.entries[0] : undefined));
  const keys = next
    .filter((entry) => !entry?.isLandmark || round.some(({ key }) => key === entry.key))
    .map((entry) => entry?.key);
  const failure = round.findIndex(showsFailure);
  const request = round.findLastIndex(({ row }) => row.look === 'request');
  return failure >= 0 && round.slice(0, Math.max(failure, request) + 1).every(({ key }, place) => key === keys[place]);
}

function showsFailure({ row, isTimeout = false }: SequenceEntry): boolean {
  return isTimeout || row.look === 'error' || row.look === 'harm' || row.look === 'bad';
}
