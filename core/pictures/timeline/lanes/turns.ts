import type { Mark, Span } from '../timeline.ts';
import type { LaneRead } from '../run-view.ts';

export interface CallerTurn {
  askedMs: number;
  fromMs: number;
  toMs: number;
  /** When it made a wasted request. */
  wastedMs: readonly number[];
  /** How the row looks while it waits. */
  waits: Pick<Span, 'tone' | 'says'>;
}

/** A thin row for each caller in the order of their turns, with its wait, its turn, and a tick for each wasted request. */
export function turns(
  unsorted: readonly CallerTurn[],
  says: string,
): Pick<LaneRead, 'rows' | 'rowsAre' | 'spans' | 'marks'> {
  const all = unsorted.toSorted((a, b) => (a.fromMs === b.fromMs ? 0 : a.fromMs - b.fromMs));
  return {
    rows: all.length,
    rowsAre: 'Each row is a client.',
    spans: all.flatMap(({ askedMs, fromMs, toMs, waits }, row): Span[] => [
      { row, fromMs: askedMs, toMs: fromMs, look: 'thin', ...waits },
      { row, fromMs, toMs, look: 'bar', tone: 'holds', says },
    ]),
    marks: all.flatMap(({ wastedMs }, row) =>
      wastedMs.map((atMs): Mark => ({ row, atMs, look: 'tick', tone: 'harm' })),
    ),
  };
}
