import type { Stage, StageJob, StageMachine } from '../../../core/frame/stage/stage.ts';
import { hasHappened, type Instant, setValue, type Track } from '../../../core/frame/stage/track.ts';
import { fieldOf, numberOf } from '../../../core/trace/fields.ts';

/** Between its steps and messages, a compact stage is sampled this often, or less often in a long run. */
const [leastSampleMs, mostSamples] = [500, 36];
/** A server with more jobs than this serves a stream of calls. */
const mostJobs = 40;

/**
 * The stage of a crowd, or of a stream of calls, would not fit a lesson's size budget. It loses what follows its last step, and its changes move to the next
 * step, message or sample, where they compress well. The picture at each step stays the same.
 */
export function compactStage(stage: Stage): Stage {
  if (!stage.boxes.some(({ kind }) => kind === 'crowd') && !hasStream(stage)) return stage;
  const sampleMs = leastSampleMs * Math.max(1, Math.ceil(stage.steps.at(-1)!.atMs / mostSamples / leastSampleMs));
  const lastSeq = stage.steps.at(-1)!.seq;
  const frames = stage.steps
    .flatMap((step) => [step, ...step.messages.flatMap(({ sent, ended }) => (ended ? [sent, ended] : [sent]))])
    .map(({ atMs, seq }) => ({ atMs: Math.round(atMs), seq }))
    .sort((a, b) => a.seq - b.seq);
  const shrink = (key: string, value: unknown): unknown => {
    if (isTrack(value)) return sampled(value, frames, sampleMs);
    if (key === 'to' && (numberOf(value, 'seq') ?? 0) > lastSeq) return undefined;
    if (key === 'jobs' && hasStream(stage)) return joined(value as StageJob[], stage.steps);
    if (key === 'machines') return (value as StageMachine[] | undefined)?.filter((own) => !isCopied(own, stage));
    if (Array.isArray(value)) return value.filter((item) => (numberOf(fieldOf(item, 'from'), 'seq') ?? 0) <= lastSeq);
    return typeof value === 'number' ? Math.round(value) : value;
  };
  return JSON.parse(JSON.stringify(stage, shrink)) as Stage;
}

function hasStream({ boxes }: Stage): boolean {
  const parts = boxes.flatMap((box) => (box.kind === 'panel' ? box.parts : []));
  const isLong = parts.some((part) => part.is === 'slots' && part.queue && part.jobs.length > mostJobs);
  return isLong && !boxes.some(({ kind }) => kind === 'crowd');
}

/** Whether a card has a copy of the machine for each call of a stream. */
function isCopied({ actors }: StageMachine, { boxes }: Stage): boolean {
  return boxes.some(({ id, kind }) => kind === 'card' && actors.filter(({ box }) => box === id).length > mostJobs);
}

/** Joins jobs that follow each other without a gap and look alike, except those that a step shows. */
function joined(jobs: readonly StageJob[], steps: readonly Instant[]): StageJob[] {
  const isSeen = ({ from, to }: StageJob) => steps.some(({ seq }) => from.seq <= seq && seq < (to?.seq ?? Infinity));
  const kept: StageJob[] = [];
  let open: StageJob | undefined;
  for (const job of jobs.filter(({ from }) => from.seq <= steps.at(-1)!.seq)) {
    const { slot, from, to, abandoned } = job;
    const follows = open?.slot === slot && open.to?.seq === from.seq && !open.abandoned === !abandoned;
    if (isSeen(job)) {
      kept.push(job);
      open = undefined;
    } else if (open && to && follows) open.to = to;
    else kept.push((open = { slot, from, ...(to && { to }), ...(abandoned && { abandoned }) }));
  }
  return kept;
}

function isTrack(value: unknown): value is Track<unknown> {
  const first: unknown = Array.isArray(value) ? value[0] : undefined;
  return Array.isArray(first) && first.length === 3 && typeof first[1] === 'number';
}

function sampled(track: Track<unknown>, frames: readonly Instant[], sampleMs: number): Track<unknown> {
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
