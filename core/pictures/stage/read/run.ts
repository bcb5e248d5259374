import type { Harm } from '../../../analysis/check/harm.ts';
import type { Timeline } from '../../timeline/timeline.ts';
import type { RunView } from '../../timeline/run-view.ts';
import type { Actors } from '../../../kernel/actor.ts';
import type { Cast, StoryScene } from './cast.ts';
import type { ChooseCode } from './code/listing.ts';

/** A judged run of a lesson, a text or an exercise. Its trace may still be growing. */
export interface Run extends RunView {
  actors: Actors;
  /** The run's timeline, whose names, order and words the stage shares. */
  figure: Timeline;
  /** The actors of the variant that this one is a remedy for. Lines of code that differ from theirs are marked. */
  baseline?: Actors;
  /** The settings that it changes from that variant, such as `Session timeout: 40 s`. */
  settings?: readonly { before: string; after: string }[];
  /** Gives the boxes their listings. A client without one lists its states in words. */
  code?: ChooseCode | undefined;
  scene?: StoryScene | undefined;
  /** What its judge has found, in the order of their records. */
  harms: readonly Harm[];
  /** The judge's sentence on all of them. By default, they are listed. */
  verdict?: string;
}

/** A cast, together with the facts of the run on which its listings depend. */
export type CodeCast = Cast & Pick<Run, 'trace' | 'baseline' | 'settings' | 'code'>;
