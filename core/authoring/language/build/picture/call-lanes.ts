/** In a chain of callers, a layer that handles a few calls at once gets a lane for each, in place of a stack of unlabelled rows. */
import type { Lane, Span } from '../../../../pictures/timeline/timeline.ts';
import { during } from '../../../../pictures/timeline/spans.ts';

const mostLanes = 4;

export function withLaneForEachCall(lanes: readonly Lane[]): Lane[] {
  return lanes.flatMap((lane, at) => {
    const { counts, rowsAre: _, ...uncounted } = lane;
    if (counts !== 'tries') return lane;
    // A few tries are numbered one by one, which leaves the place of their count to the settings.
    if (lane.rows === 1) return lane.marks.length > mostLanes ? lane : uncounted;
    const calls = callsIn(lane);
    if (calls.length > mostLanes) return lane;
    return calls.map((spans, index): Lane => {
      const bars = spans.map((span): Span => (span.tone === 'calls' ? { ...span, look: 'bar' } : span));
      const id = index === 0 ? lane.id : `${lane.id}/${index}`;
      const heading = { id, qualifier: `(call ${index + 1})`, settings: lane.settings?.slice(0, 1) };
      return { ...uncounted, ...heading, rows: 1, spans: withAbandonedPart(bars, lanes[at - 1]), marks: [] };
    });
  });
}

/** A row is used again once its call is over. @returns the spans of each call, in the order of their starts. */
function callsIn({ spans }: Lane): Span[][] {
  const calls: Span[][] = [];
  for (const span of spans) {
    const last = calls.at(-1)?.at(-1);
    if (last?.row === span.row && last?.toMs === span.fromMs) calls.at(-1)!.push(span);
    else calls.push([span]);
  }
  return calls.sort((a, b) => a[0]!.fromMs - b[0]!.fromMs);
}

/** A caller that times out doesn't cancel. @param caller its try is the last one to begin before the call does. */
function withAbandonedPart(call: readonly Span[], caller: Lane | undefined): Span[] {
  const tries = caller?.spans.filter(({ fromMs, tone }) => tone === 'calls' && fromMs <= call[0]!.fromMs) ?? [];
  const leftMs = tries.toSorted((a, b) => a.fromMs - b.fromMs).at(-1)?.toMs ?? Infinity;
  const words = { label: 'goes on, but its caller has given up', short: 'abandoned', means: undefined };
  return during(call, [{ fromMs: leftMs, toMs: Infinity }], ({ tone }) => ({
    ...words,
    look: 'bar',
    tone: tone === 'harm' ? tone : 'waits',
  }));
}
