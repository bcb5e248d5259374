/**
 * Puts rows in order. A message takes time but its arrow is level, so it may stand anywhere between its send and its arrival. Each is placed
 * so that every lifeline keeps its true order. Where messages cross, no such place exists, and they stand in the order of sending.
 */
import { groupBy } from '../../../collections/group-by.ts';
import type { DraftRow } from './draft.ts';
import type { RunPoint } from './source.ts';

/** @returns for each lifeline, where the rows meet it, in the order of the run. */
export function lifelinesOf(rows: readonly DraftRow[]): Map<string, { point: RunPoint; index: number }[]> {
  const meetings = rows.flatMap(({ points }, index) => points.map((point) => ({ point, index })));
  return groupBy(
    meetings.sort((a, b) => a.point.seq - b.point.seq),
    ({ point }) => point.who,
  );
}

/** A request prefers its arrival, so that its reply follows it. */
export function preferredSeq({ row, points }: DraftRow): number {
  return points.at(row.look === 'request' ? -1 : 0)!.seq;
}

export function inOrder(rows: readonly DraftRow[]): DraftRow[] {
  const stacks = new Map(
    [...lifelinesOf(rows)].map(([who, meetings]) => [who, meetings.map(({ index }) => rows[index]!).reverse()]),
  );
  const isReady = (draft: DraftRow): boolean => draft.points.every(({ who }) => stacks.get(who)!.at(-1) === draft);
  const ordered = new Set<DraftRow>();
  let nowMs = 0;
  let reachedSeq = 0;
  // A reply that had to wait doesn't come between a request and the notes of its step.
  const rankOf = (draft: DraftRow): number =>
    draft.row.is === 'message' && preferredSeq(draft) < reachedSeq
      ? Math.floor(reachedSeq) + 0.999
      : preferredSeq(draft);
  for (const oldest of rows.toSorted((a, b) => a.points[0].seq - b.points[0].seq))
    while (!ordered.has(oldest)) {
      const ready = [...stacks.values()]
        .flatMap((stack) => stack.at(-1) ?? [])
        .filter((draft) => isReady(draft) && draft.points[0].seq <= oldest.points.at(-1)!.seq);
      const [next = oldest] = ready.sort((a, b) => rankOf(a) - rankOf(b) || preferredSeq(a) - preferredSeq(b));
      ordered.add(next);
      reachedSeq = Math.max(reachedSeq, preferredSeq(next));
      // An arrow that stands after its send takes the time of its place.
      nowMs = Math.max(nowMs, next.row.atMs);
      next.row.atMs = nowMs;
      for (const stack of stacks.values()) while (ordered.has(stack.at(-1)!)) stack.pop();
    }
  return [...ordered];
}
