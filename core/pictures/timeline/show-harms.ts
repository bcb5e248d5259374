/** Colours a timeline by the harms of its run. A lane only says where harm would show; the judge says whether there is any. */

import type { Harm } from '../../analysis/check/harm.ts';
import { type Arrow, type Band, type Lane, type Tone, emptyLane } from './timeline.ts';

type Parts = { lanes: Lane[]; arrows: Arrow[]; bands: Band[] };

/** What is over before any harm begins is only a warning. Harm that no part shows gets a mark. */
export function showHarms({ lanes, arrows, bands }: Parts, harms: readonly Harm[], endMs: number): Parts {
  const firstMs = harms.reduce((least, { sinceMs }) => Math.min(least, sinceMs), Infinity);
  const judged = <Part extends { tone?: Tone }>(part: Part, untilMs: number, tone: Tone = 'waits'): Part =>
    part.tone === 'harm' && untilMs < firstMs ? { ...part, tone } : part;
  const parts = {
    lanes: lanes.map((lane) => ({
      ...lane,
      spans: lane.spans.map((span) => judged(span, span.toMs)),
      // A tick is a call, and often stands on a wait.
      marks: lane.marks.map((mark) => judged(mark, mark.atMs, mark.look === 'tick' ? 'calls' : 'waits')),
    })),
    bands: bands.map((band) => judged(band.toMs < firstMs ? { ...band, harmsFromMs: undefined } : band, band.toMs)),
    arrows: arrows.map((arrow) => judged(arrow, Math.max(arrow.sentMs, arrow.arrivedMs ?? 0))),
  };
  const [first] = harms;
  const isShown = parts.lanes.some(hasHarmTone) || parts.bands.some((band) => band.harmsFromMs !== undefined);
  if (!first || isShown) return parts;
  // What never happens is known only at the end, which may lie beyond the timeline's.
  const atMs = first.kind === 'never' ? Math.min(first.atMs, endMs) : first.atMs;
  return atMs > endMs ? parts : { ...parts, lanes: withMark(parts.lanes, first, atMs) };
}

export function hasHarmTone({ spans = [], marks = [] }: Partial<Lane>): boolean {
  return [...spans, ...marks].some(({ tone }) => tone === 'harm');
}

/** Marks a harm in the lane of somebody involved, or else in one of its own. A lane that counts its marks can't take another. */
function withMark(lanes: readonly Lane[], { kind, victim, culprit, text }: Harm, atMs: number): Lane[] {
  const marked = (lane: Lane): Lane => ({
    ...lane,
    marks: [...lane.marks, { atMs, look: 'stop', tone: 'harm' }],
    notes: [...(lane.notes ?? []), { atMs, text: text.slice(0, -1), short: kind === 'deadlock' ? kind : 'harm' }],
  });
  const own = lanes.find(
    ({ id, counts, stairs }) => (id === victim || id === culprit) && (!counts || stairs.length > 0),
  );
  if (own) return lanes.map((lane) => (lane === own ? marked(lane) : lane));
  return [...lanes, marked({ ...emptyLane, id: 'run/harm', name: 'First harm' })];
}
