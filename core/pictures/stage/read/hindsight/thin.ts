import type { StageBox, StagePart } from '../../stage.ts';
import { indexAt, type Instant, type Track } from '../../track.ts';

/** Enough for a count to move smoothly while a run plays. */
const mostEntries = 150;

/** Drops most entries of the tracks that change at every call. Their values at `steps` stay exact, and so do their last. */
export function thinBoxes(boxes: readonly StageBox[], steps: readonly Instant[]): void {
  for (const track of boxes.flatMap(countingTracksOf)) {
    if (track.length <= mostEntries) continue;
    const exact = new Set([...steps.map((step) => indexAt(track, step)), track.length - 1]);
    const every = Math.ceil(track.length / mostEntries);
    // The value at the end of a burst stays on the stage for long.
    const lastingMs = track.at(-1)![0] / mostEntries;
    const lasts = (index: number) => track[index + 1]![0] - track[index]![0] > lastingMs;
    const kept = track.filter((_, index) => index % every === 0 || exact.has(index) || lasts(index));
    track.length = 0;
    for (const entry of kept) if (!isSame(entry[2], track.at(-1)?.[2])) track.push(entry);
  }
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function countingTracksOf(box: StageBox): Track<unknown>[] {
  if (box.kind === 'card') return [box.status, ...box.parts.flatMap(tracksOf)];
  return box.kind === 'panel' ? box.parts.flatMap(tracksOf) : [];
}

function tracksOf(part: StagePart): Track<unknown>[] {
  if (part.is === 'count') return [part.count];
  if (part.is === 'retries') return [part.calling, part.sleeping];
  if (part.is === 'breaker') return [part.failures, part.refused];
  const queue = part.is === 'queue' ? part : 'queue' in part ? part.queue : undefined;
  // Thinned apart, a queue could have more abandoned calls than calls.
  if (queue) return (queue.abandoned?.length ?? 0) > 1 ? [] : [queue.length];
  return part.is === 'gauge' ? [part.used] : [];
}
