import type { Timeline, Lane } from '../../../../pictures/timeline/timeline.ts';

export function withPlainBreaker(lane: Lane, figure: Timeline): Lane {
  return lane.id === 'breaker' ? withOpenings(withTrials(inOneColour(lane, figure))) : lane;
}

/** A breaker that is open has one state, so its bar keeps its colour where a band shows the harm. */
function inOneColour(lane: Lane, { bands }: Timeline): Lane {
  if (!bands.some(({ harmsFromMs }) => harmsFromMs !== undefined)) return lane;
  const spans: Lane['spans'] = [];
  for (const span of lane.spans) {
    const last = spans.at(-1);
    if (last?.toMs === span.fromMs && last.says === span.says && span.tone === 'harm') last.toMs = span.toMs;
    else spans.push({ ...span });
  }
  return { ...lane, spans };
}

/** What follows a half-open breaker says how its trial has gone. */
function withTrials(lane: Lane): Lane {
  const spans = lane.spans.map((span, at) => {
    const next = lane.spans[at + 1];
    if (span.look !== 'thin' || lane.spans[at - 1]?.look !== 'bar' || next?.look !== 'bar' || !span.isTimed)
      return span;
    const outcome = next.tone === 'holds' ? 'passes' : 'fails';
    return { ...span, label: `half-open: the trial ${outcome}`, short: `trial ${outcome}`, remark: undefined };
  });
  return { ...lane, spans };
}

/** A breaker that opens gets a mark each time, in place of its count. That is worth its room only if it never reaches the limit. */
function withOpenings(lane: Lane): Lane {
  const { stairs, limit, counts: _, ...rest } = lane;
  const reached = limit ? stairs.filter(({ count }) => count >= limit.count) : [];
  const marks = reached.map(({ atMs }) => ({ atMs, look: 'stop', tone: 'done', says: limit!.label }) as const);
  return marks.length > 0 ? { ...rest, stairs: [], marks } : lane;
}
