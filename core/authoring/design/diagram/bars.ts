/** Ties the ends of bars to the rows that cause them. */
import { bisect } from '../../../collections/bisect.ts';
import type { Instant } from '../../../pictures/stage/track.ts';
import { narrator } from '../../../machines/program/design-protocol.ts';
import type { TimedPeriod } from '../../../pictures/sequence/rows/entry.ts';
import type { BarSnap, DraftBar, DraftRow } from './draft.ts';
import type { FaultDraft } from './faults.ts';
import { sameInstantMs } from './journey.ts';
import { lifelinesOf, preferredSeq } from './order.ts';
import { earliest } from './source.ts';

const survivesCrash: ReadonlySet<DraftBar['look']> = new Set(['keeps', 'outage', 'partition']);

/** @param rows in their final order. @returns periods whose `seq`s are indexes into them. */
export function tieBars(
  bars: readonly DraftBar[],
  rows: readonly DraftRow[],
  { crashAfter }: FaultDraft,
  latencyMs: number,
): TimedPeriod[] {
  const indexOf = rowFinder(rows, latencyMs);
  return uncrowded(bars).flatMap(({ snaps = ['back', 'back'] as const, ...bar }) => {
    const { column, look, from } = bar;
    const to = survivesCrash.has(look) ? bar.to : earliest([bar.to, crashAfter(column, from.seq)]);
    const tie = (end: Instant, snap: BarSnap): Instant => ({ atMs: end.atMs, seq: indexOf(column, end, snap) });
    if (column === narrator) return [];
    const start = tie(from, snaps[0]);
    const end = to && tie(to, snaps[1]);
    // It would only be a stub under its own note.
    if (start.seq === rows.length - 1 && rows[start.seq]!.row.is === 'note') return [];
    return { ...bar, from: start, to: end, isExact: true };
  });
}

function rowFinder(
  rows: readonly DraftRow[],
  latencyMs: number,
): (column: string, end: Instant, snap: BarSnap) => number {
  // An acknowledgement has no row, so what follows it is a round trip away from its request.
  const reachMs = 2 * latencyMs + sameInstantMs;
  const lifelines = lifelinesOf(rows);
  let highest = -1;
  const progress = rows.map((draft) => (highest = Math.max(highest, preferredSeq(draft))));
  return (column, { atMs, seq }, snap) => {
    const meetings = lifelines.get(column) ?? [];
    const place = bisect(meetings, ({ point }) => point.seq > seq);
    const before = meetings[place - 1];
    const after = meetings[place];
    if (before?.point.seq === seq) return before.index;
    const neighbours = snap === 'back' ? [before, after] : [after, before];
    const within = (ms: number) => neighbours.find((each) => each && Math.abs(each.point.atMs - atMs) < ms);
    const near = within(sameInstantMs) ?? within(reachMs);
    if (near) return near.index;
    // Its cause may be a note on another lifeline, such as a session's expiry.
    const next = bisect(progress, (each) => each > seq);
    const cause = [next - 1, next].find(
      (index) => rows[index]?.row.is === 'note' && rows[index].points[0].atMs === atMs,
    );
    return cause ?? next - 0.5;
  };
}

const mostKeys = 2;

/** A lifeline has room for the bars of only a few keys at once. */
function uncrowded(bars: readonly DraftBar[]): DraftBar[] {
  let open: DraftBar[] = [];
  return bars.filter((bar) => {
    if (bar.look !== 'keeps') return true;
    open = open.filter(({ to }) => !to || to.seq > bar.from.seq);
    const hasRoom = open.filter(({ column }) => column === bar.column).length < mostKeys;
    if (hasRoom) open.push(bar);
    return hasRoom;
  });
}
