import type { Lane, Span, Tone } from './timeline.ts';
import { indexAfter, joinIntervals } from '../../analysis/facts/intervals.ts';
import type { Interval } from '../../analysis/facts/steps.ts';

/** How a span looks, apart from its start and end. */
export type Look = Omit<Span, keyof Interval>;

export type LookChange = Look & { atMs: number };

/** Something stored or true, with a label that the lane’s head repeats. */
export function ground(tone: Tone, says: string, short?: string): Look {
  return { look: 'ground', tone, label: says, short, says };
}

/** Draws nothing and has no status. */
export const blank: Look = { look: 'none', tone: 'done', says: '' };

/** Each look lasts until the next, and the last one forever. At one instant the last change wins; no-ops are dropped. */
export function inTurn(changes: readonly LookChange[]): Span[] {
  const distinct: LookChange[] = [];
  for (const change of changes) {
    if (distinct.at(-1)?.atMs === change.atMs) distinct.pop();
    if (!isAlike(distinct.at(-1), change)) distinct.push(change);
  }
  return distinct.map(({ atMs, ...look }, i) => ({ ...look, fromMs: atMs, toMs: distinct[i + 1]?.atMs ?? Infinity }));
}

function isAlike(a: Look | undefined, b: Look): boolean {
  return (
    a?.look === b.look &&
    a.tone === b.tone &&
    a.says === b.says &&
    a.label === b.label &&
    a.number === b.number &&
    a.wrong === b.wrong
  );
}

/** Changes how spans look where these stretches cover them; a function may leave some of them as they are. */
export function during(
  spans: readonly Span[],
  intervals: readonly Interval[],
  lookOf: Partial<Look> | ((span: Span) => Partial<Look> | false),
): Span[] {
  if (intervals.length === 0) return [...spans];
  const edges = intervals.flatMap(({ fromMs, toMs }) => [fromMs, toMs]).sort((a, b) => a - b);
  const covered = joinIntervals(
    intervals.filter(({ fromMs, toMs }) => fromMs < toMs).sort((a, b) => a.fromMs - b.fromMs),
  );
  const edgeAfter = (atMs: number) => indexAfter(edges, atMs, (edgeMs) => edgeMs);
  const isCovered = (atMs: number) =>
    (covered[indexAfter(covered, atMs, ({ toMs }) => toMs)]?.fromMs ?? Infinity) <= atMs;
  return spans.flatMap((span) => {
    const look = typeof lookOf === 'function' ? lookOf(span) : lookOf;
    if (!look) return [span];
    const parts = cutAt(span, edges.slice(edgeAfter(span.fromMs), edgeAfter(span.toMs)));
    return parts.map((part) => (isCovered(part.fromMs) ? { ...part, ...look } : part));
  });
}

export function isIn(intervals: readonly Interval[], atMs: number): boolean {
  return intervals.some(({ fromMs, toMs }) => atMs >= fromMs && atMs < toMs);
}

/** Cuts a stretch at the given instants; those outside it do not count. */
export function cutAt<T extends Interval>(interval: T, instants: readonly number[]): T[] {
  const within = instants.filter((atMs) => atMs > interval.fromMs && atMs < interval.toMs).sort((a, b) => a - b);
  const edges = [interval.fromMs, ...new Set(within), interval.toMs];
  return edges.slice(1).map((toMs, i) => ({ ...interval, fromMs: edges[i]!, toMs }));
}

/** Leaves out what happens in a lane from `endMs` on. */
export function laneUntil(lane: Lane, endMs: number): Lane {
  const started = lane.spans.filter(({ fromMs, toMs }) => fromMs < Math.min(toMs, endMs));
  return {
    ...lane,
    spans: started.map((span) => ({ ...span, toMs: Math.min(span.toMs, endMs) })),
    marks: lane.marks.filter(({ atMs }) => atMs <= endMs),
    wedges: lane.wedges.filter(({ fromMs }) => fromMs < endMs),
    stairs: lane.stairs.filter(({ atMs }) => atMs <= endMs),
    ...(lane.cells && { cells: { ...lane.cells, answers: lane.cells.answers.filter(({ atMs }) => atMs <= endMs) } }),
  };
}
