/** Changes to a text's figure that only the picture needs. The stage is built from the lanes as they were. */
import type { Arrow, Band, Figure, Lane } from '../../frame/figure/figure.ts';
import { isIn } from '../../frame/figure/spans.ts';

export function forReaders(figure: Figure): Figure {
  const lanes = withStoreBetweenRivals(figure).map((lane) => withoutSliver(inOneColour(lane, figure), figure.endMs));
  return {
    ...figure,
    lanes,
    bands: figure.bands.map((band) => withoutPrelude(band, figure.endMs)),
    arrows: withUnguardedWrites(figure),
  };
}

/** Labels the writes that a participant sends after losing its lock, and that have no label for worse. */
function withUnguardedWrites({ lanes, arrows }: Figure): Arrow[] {
  const lapses = new Map(lanes.map(({ id, spans }) => [id, spans.filter(({ wrong }) => wrong)]));
  return arrows.map((arrow) => {
    const isPlainWrite = arrow.to === 'resource' && arrow.tone === 'calls' && arrow.label === undefined;
    // A write is often the last thing that a holder does, and times are rounded.
    const isUnguarded = isPlainWrite && isIn(lapses.get(arrow.from) ?? [], arrow.sentMs - 1);
    return isUnguarded ? { ...arrow, tone: 'waits', label: 'writes without the lock' } : arrow;
  });
}

/** More arrows than this across a lane would hide it. */
const mostCrossings = 3;

/** Two that keep writing get a side of the store each, so that no arrow crosses a lane. */
function withStoreBetweenRivals({ lanes, arrows }: Figure): Lane[] {
  const [first, second, store] = lanes.slice(-3);
  if (!first || !second || store?.id !== 'resource') return lanes;
  const crossings = arrows.filter(({ from }) => from === first.id).length;
  const areRivals = arrows.every(({ from }) => from === first.id || from === second.id);
  return areRivals && crossings > mostCrossings ? [...lanes.slice(0, -3), first, store, second] : lanes;
}

/** A band that does harm within this share of the time axis has one colour. A sliver of amber would only puzzle. */
const preludeShare = 0.06;

function withoutPrelude(band: Band, endMs: number): Band {
  const { fromMs, harmsFromMs = Infinity } = band;
  return harmsFromMs - fromMs < preludeShare * endMs ? { ...band, harmsFromMs: fromMs } : band;
}

/** A breaker that is open has one state, so its bar keeps its colour where a band shows the harm. */
function inOneColour(lane: Lane, { bands }: Figure): Lane {
  if (lane.id !== 'breaker' || !bands.some(({ harmsFromMs }) => harmsFromMs !== undefined)) return lane;
  const spans: Lane['spans'] = [];
  for (const span of lane.spans) {
    const last = spans.at(-1);
    if (last?.toMs === span.fromMs && last.says === span.says && span.tone === 'harm') last.toMs = span.toMs;
    else spans.push({ ...span });
  }
  return { ...lane, spans };
}

/** Stairs that take less than this share of the time axis show nothing. */
const sliverShare = 0.03;

/** A breaker's count that shoots up to its limit is shown as a mark at each opening. */
function withoutSliver(lane: Lane, endMs: number): Lane {
  const { stairs, limit, counts: _, ...rest } = lane;
  if (lane.id !== 'breaker' || !limit) return lane;
  const countingMs = stairs.reduce(
    (sum, { atMs, count }, at) => sum + (count > 0 ? (stairs[at + 1]?.atMs ?? endMs) - atMs : 0),
    0,
  );
  const reached = stairs.filter(({ count }) => count >= limit.count);
  if (reached.length === 0 || countingMs > sliverShare * endMs) return lane;
  const marks = reached.map(({ atMs }) => ({ atMs, look: 'stop', tone: 'done', says: limit.label }) as const);
  return { ...rest, stairs: [], marks };
}
