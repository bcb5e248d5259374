import type { Model } from '../../lessons/kit/model.ts';
import type { Choices } from '../../lessons/kit/run.ts';
import type { Figure } from '../frame/figure/figure.ts';
import type { Sequence } from '../frame/sequence/sequence.ts';
import type { Stage } from '../frame/stage/stage.ts';
import type { Trace } from '../trace/record.ts';

export interface ResolvedRun {
  title: string;
  /** The title, if its author has written one. */
  heading?: string | undefined;
  /** A lesson's question, or a text's verdict. */
  lead: string;
  trace: Trace;
  figure: Figure;
  /** These two are computed on the first call. */
  stage: () => Stage;
  sequence: () => Sequence;
  /** Absent for a text. */
  lesson?: { model: Model; choices: Choices };
  /** The instant of a beat, if the run has a story. @throws {RangeError} */
  beatMs?: (beat: number) => number;
}
