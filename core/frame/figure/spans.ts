import type { Lane, Span, Tone } from './figure.ts';
import type { Interval } from '../../facts/steps.ts';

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
  const kept: LookChange[] = [];
  for (const change of changes) {
    if (kept.at(-1)?.atMs === change.atMs) kept.pop();
    if (!isAlike(kept.at(-1), change)) kept.push(change);
  }
  return kept.map(({ atMs, ...look }, i) => ({ ...look, fromMs: atMs, toMs: kept[i + 1]?.atMs ?? Infinity }));
}

function isAlike(a: Look | undefined, b: Look): boolean {
  return (['look', 'tone', 'says', 'label', 'number', 'wrong'] as const).every((part) => a?.[part] === b[part]);
}

/** Changes how spans look where these stretches cover them; a function may leave some of them as they are. */
export function during(
  spans: readonly Span[],
  stretches: readonly Interval[],
  lookOf: Partial<Look> | ((span: Span) => Partial<Look> | false),
): Span[] {
  const edges = stretches.flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  return spans.flatMap((span) => {
    const look = typeof lookOf === 'function' ? lookOf(span) : lookOf;
    if (!look) return [span];
    return cutAt(span, edges).map((part) => (isIn(stretches, part.fromMs) ? { ...part, ...look } : part));
  });
}

export function isIn(stretches: readonly Interval[], atMs: number): boolean {
  return stretches.some(({ fromMs, toMs }) => atMs >= fromMs && atMs < toMs);
}

/** Cuts a stretch at the given instants; those outside it do not count. */
export function cutAt<T extends Interval>(stretch: T, instants: readonly number[]): T[] {
  const within = instants.filter((atMs) => atMs > stretch.fromMs && atMs < stretch.toMs).sort((a, b) => a - b);
  const edges = [stretch.fromMs, ...new Set(within), stretch.toMs];
  return edges.slice(1).map((toMs, i) => ({ ...stretch, fromMs: edges[i]!, toMs }));
}

/** Leaves out what happens in a lane from `endMs` on. */
export function laneUntil(lane: Lane, endMs: number): Lane {
  const begun = lane.spans.filter(({ fromMs, toMs }) => fromMs < Math.min(toMs, endMs));
  return {
    ...lane,
    spans: begun.map((span) => ({ ...span, toMs: Math.min(span.toMs, endMs) })),
    marks: lane.marks.filter(({ atMs }) => atMs <= endMs),
    wedges: lane.wedges.filter(({ fromMs }) => fromMs < endMs),
    stairs: lane.stairs.filter(({ atMs }) => atMs <= endMs),
    ...(lane.cells && {
      cells: { ...lane.cells, answers: lane.cells.answers.filter(({ atMs }) => atMs <= endMs) },
    }),
  };
}
