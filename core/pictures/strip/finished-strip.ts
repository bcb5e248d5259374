import { max } from 'd3-array';
import { axisOf } from '../timeline/axis.ts';
import { toneOf } from '../timeline/draw-spans.ts';
import type { Timeline, Lane, Span } from '../timeline/timeline.ts';
import { shortName, type Strip, type StripBar, type StripRow } from './strip.ts';

/** In a lane with more, no mark is decisive. */
const mostLargeMarks = 3;

/** @returns the strip of a finished run, seen to its end. */
export function finishedStrip(timeline: Timeline): Strip {
  const { fromMs, toMs, startedAtMs } = axisOf(timeline, 0, 0);
  return {
    period: { fromMs, toMs, startedAtMs },
    seenMs: toMs,
    rows: timeline.lanes.map((lane) => rowOf(lane, timeline)),
    arrows: timeline.arrows,
    ...(timeline.isRecorded && { countsRest: true }),
  };
}

function rowOf(
  { id, name, rows, spans, marks, stairs, limit, cells }: Lane,
  { keepsNames, scale = 1, isRecorded }: Timeline,
): StripRow {
  const head = { id, name, short: keepsNames ? name : shortName(name) };
  if (cells) return { ...head, kind: 'cells', cells };
  // A breaker is read by its states, and its count is on the stage.
  if (stairs.length > 0 && id !== 'breaker') {
    const counts = [...stairs, ...(limit ? [limit, ...(limit.changes ?? [])] : [])];
    return {
      ...head,
      kind: 'count',
      stairs,
      limit,
      marks,
      most: Math.max(
        scale,
        max(counts, ({ count }) => count)!,
      ),
    };
  }
  if (rows > 1) return { ...head, kind: 'stack', rows, spans, marks };
  return {
    ...head,
    kind: 'bars',
    bars: spans.filter(({ look }) => look !== 'none').map(isRecorded ? recordedBarOf : barOf),
    marks: marks.map((mark) => ({ ...mark, isLarge: marks.length <= mostLargeMarks })),
  };
}

/** A timeline names a freeze on a bracket, which a strip has no room for. */
function withFreezeNamed(span: Span): Span {
  return span.look === 'hatched' && span.label !== undefined
    ? { ...span, label: `frozen: ${span.label}`, short: `frozen: ${span.short}` }
    : span;
}

/** A recording has many short turns, which have room only for an abbreviation. */
function recordedBarOf(span: Span): StripBar {
  const bar = barOf(withFreezeNamed(span));
  return span.shortest === undefined ? bar : { ...bar, labels: [...bar.labels, span.shortest] };
}

function barOf(span: Span): StripBar {
  const { fromMs, toMs, look, wrong, label, short, says } = span;
  const lastResort = look === 'thin' && ['waits', 'calls'].includes(span.tone) ? 'waits' : undefined;
  return {
    fromMs,
    toMs,
    // A frozen holder stays green, so that the moment when it loses the lock shows.
    tone: look === 'hatched' && !wrong ? span.tone : toneOf(span),
    labels: [label, short, says, lastResort].filter((text) => text !== undefined),
    isHatched: look === 'hatched' || look === 'silent',
    isDashed: wrong === true || look === 'gap' || look === 'ghost',
    isWait: look === 'thin',
  };
}
