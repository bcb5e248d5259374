import type { Stage } from '../../../core/frame/stage/stage.ts';
import { hasHappened, type Instant, setValue, type Track } from '../../../core/frame/stage/track.ts';
import { fieldOf, numberOf } from '../../../core/trace/fields.ts';

/** Between its steps and messages, a compact stage is sampled this often. */
const sampleMs = 500;

/**
 * A crowd's stage would not fit a lesson's size budget. It loses what follows its last step, and its changes move to the next
 * step, message or sample, where they compress well. The picture at each step stays the same.
 */
export function compactStage(stage: Stage): Stage {
  if (!stage.boxes.some(({ kind }) => kind === 'crowd')) return stage;
  const lastSeq = stage.steps.at(-1)!.seq;
  const frames = stage.steps
    .flatMap((step) => [step, ...step.messages.flatMap(({ sent, ended }) => (ended ? [sent, ended] : [sent]))])
    .map(({ atMs, seq }) => ({ atMs: Math.round(atMs), seq }))
    .sort((a, b) => a.seq - b.seq);
  const shrink = (_: string, value: unknown): unknown => {
    if (isTrack(value)) return sampled(value, frames);
    if (Array.isArray(value)) return value.filter((item) => (numberOf(fieldOf(item, 'from'), 'seq') ?? 0) <= lastSeq);
    return typeof value === 'number' ? Math.round(value) : value;
  };
  return JSON.parse(JSON.stringify(stage, shrink)) as Stage;
}

function isTrack(value: unknown): value is Track<unknown> {
  const first: unknown = Array.isArray(value) ? value[0] : undefined;
  return Array.isArray(first) && first.length === 3 && typeof first[1] === 'number';
}

function sampled(track: Track<unknown>, frames: readonly Instant[]): Track<unknown> {
  const kept: Track<unknown> = [];
  for (const [atMs, seq, value] of track) {
    const index = frames.findIndex((frame) => frame.seq >= seq);
    if (index < 0) break;
    // A sample's `seq` only has to differ from that of other samples, and to come first within its millisecond.
    const count = Math.floor(Math.round(atMs) / sampleMs) + 1;
    const sample = { atMs: count * sampleMs, seq: -count };
    setValue(kept, hasHappened(sample, frames[index]!) ? sample : frames[index]!, value);
  }
  return kept;
}
