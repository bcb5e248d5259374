/** The timeline's words, which are the lesson's own, placed at records. A figure's times are rounded and have no `seq`. */

import { type Harm, involving } from '../../../../analysis/check/harm.ts';
import { bisect } from '../../../../collections/bisect.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import { writesOf } from '../../../../analysis/facts/writes.ts';
import type { Lane, Span, Tone } from '../../../timeline/timeline.ts';
import { type Instant, setValue, type Track } from '../../track.ts';
import type { Run } from '../run.ts';

export function laneOf({ figure }: Run, id: string): Lane | undefined {
  return figure.lanes.find((lane) => lane.id === id && lane.rows === 1);
}

/**
 * @param steps of the box, in order.
 * @returns the last of these steps in a millisecond of the figure, or else the first record from then on.
 */
function recordAt({ trace }: Run, steps: readonly Step[], roundedMs: number): Instant | undefined {
  const own = steps[firstFrom(steps, roundedMs + 1) - 1];
  if (own && Math.round(own.atMs) === roundedMs) return own;
  return trace.records[firstFrom(trace.records, roundedMs)];
}

function firstFrom(records: readonly Instant[], roundedMs: number): number {
  return bisect(records, ({ atMs }) => Math.round(atMs) >= roundedMs);
}

/** @returns what a lane shows at each record; null between its spans. Of two spans at once, the later counts. */
export function placedSpans(run: Run, lane: Lane | undefined, steps: readonly Step[]): Track<Span | null> {
  const spans = (lane?.spans ?? []).toSorted((a, b) => a.fromMs - b.fromMs);
  const harms = involving(run.harms, lane?.id ?? '');
  const track: Track<Span | null> = [];
  for (const [index, span] of spans.entries()) {
    const from = recordAt(run, steps, span.fromMs);
    if (from) setValue(track, from, { ...span, tone: toneOf(span, harms) });
    const isFollowed = span.toMs >= (spans[index + 1]?.fromMs ?? run.figure.endMs);
    const to = isFollowed ? undefined : recordAt(run, steps, span.toMs);
    if (to) setValue(track, to, null);
  }
  return track;
}

/** A span keeps the harm tone only if its own participant is involved in harm by then. */
function toneOf({ tone, toMs }: Span, harms: readonly Harm[]): Tone {
  return tone === 'harm' && !harms.some(({ sinceMs }) => sinceMs <= toMs) ? 'waits' : tone;
}

/** @returns a function that finds the words for what a resource holds after a write, or else at the start. */
export function storedWords(run: Run, resource: string): (write?: Step) => string | undefined {
  const stored = resource.includes('/')
    ? []
    : (laneOf(run, resource)?.spans.filter(({ look }) => look === 'ground') ?? []);
  const accepted = writesOf(run.trace, resource).filter(
    ({ isAccepted, isAnnouncement }) => isAccepted && !isAnnouncement,
  );
  // The timeline has only the last write of a millisecond.
  const lastWrites = new Map(accepted.map(({ atMs, step }) => [Math.round(atMs), step]));
  return (write) => {
    const atMs = Math.round(write?.atMs ?? 0);
    if (write && lastWrites.get(atMs) !== write) return undefined;
    return stored.findLast(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs)?.says;
  };
}
