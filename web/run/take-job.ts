import type { RecordedTake } from '../../lessons/kit/source/finished/recorded-take.ts';
import type { Take, TakeWords } from '../../lessons/kit/source/finished/take.ts';
import type { BeatScript, ReaderPick } from '../../lessons/kit/story/story.ts';
import { createWorker, type LazyWorker } from '../worker.ts';

export type TakeJob =
  /** A beat's run as the reader has changed it. */
  | { kind: 'simulated'; lesson: string; script: BeatScript; pick: ReaderPick }
  /** Only how such a run ends. */
  | { kind: 'judged'; lesson: string; script: BeatScript; pick: ReaderPick }
  /** The recording of a run of the story's ending. */
  | { kind: 'recorded'; lesson: string; json: string; script: BeatScript };

export interface TakeReplies {
  simulated: Take;
  judged: TakeWords;
  recorded: RecordedTake;
}

export function createTakeWorker<Kind extends TakeJob['kind']>(): LazyWorker<
  TakeJob & { kind: Kind },
  TakeReplies[Kind]
> {
  return createWorker(() => new Worker(new URL('./take.worker.ts', import.meta.url), { type: 'module' }));
}
