import type { Trace } from '../../../../core/trace/record.ts';
import type { Lesson } from '../../lesson.ts';
import { whatHappened } from '../../outcome/outcome.ts';
import type { BeatScript } from '../../story/story.ts';
import { simulatorOf } from './picked-run.ts';
import { type Take, takeOf } from './take.ts';

/** A run on a real ensemble, staged like the story's own. */
export interface RecordedTake {
  take: Take;
  /** `Apache ZooKeeper 3.8.0`. */
  ensemble: string | undefined;
  /** The judge's verdict on the recording, and on a simulation with the same settings. */
  says: { recorded: string; simulated: string };
  /** The title of each of the lesson's variants, by id. */
  titles: Record<string, string>;
}

/**
 * @param like a run of the ending, which lends its speed and, if it has the same variant, its proof frame. Its words are left out,
 * because they describe a simulation.
 */
export function recordedTake(lesson: Lesson, trace: Trace, like: BeatScript): RecordedTake {
  const { variant, knobs, ensemble } = trace.header;
  const script: BeatScript = {
    variant,
    knobs: {},
    speed: like.speed,
    rest: like.variant === variant ? like.rest : undefined,
    fromMs: 0,
    options: [],
    stops: [],
    captions: [],
    goals: [],
    replies: [],
    shown: {},
  };
  const take = takeOf(lesson, script, {}, () => trace);
  const { says, harms } = whatHappened(lesson, trace);
  const [harm] = harms;
  // Real timing differs, and the frame must still show the harm that the verdict names.
  const until = harm && (!script.rest || harm.atMs > take.until.atMs) ? { atMs: harm.atMs, seq: harm.seq } : take.until;
  return {
    take: { ...take, until },
    ensemble,
    says: { recorded: says, simulated: whatHappened(lesson, simulatorOf(lesson)(variant, knobs)).says },
    titles: Object.fromEntries(lesson.variants.map(({ id, title }) => [id, title])),
  };
}
