import type { Harm } from '../../analysis/check/harm.ts';
import type { Words } from '../words/state-words.ts';
import { endMsOf } from '../../analysis/facts/steps.ts';
import type { Lane, Arrow, Band } from './timeline.ts';
import { type Naming, plainNaming } from '../../text/names.ts';
import type { Trace } from '../../trace/record.ts';

/** What lanes and verdicts are computed from. */
export interface RunView extends Naming {
  trace: Trace;
  words: Words;
  /** Where the timeline ends. Anything later in a lane is left out. */
  endMs: number;
}

export function viewOf(trace: Trace, words: Words, naming = plainNaming, endMs = endMsOf(trace)): RunView {
  return { ...naming, trace, words, endMs };
}

/** A lane's content, with the messages and writes that end in it. */
export type LaneRead = Partial<Lane> & Pick<Lane, 'id' | 'name'> & { arrows?: Arrow[] };

/** Reads a lane from a run; undefined if the run has no actor for it. */
export type LaneOf = (run: RunView) => LaneRead | undefined;

/** Finds where two lanes disagree, or what stands between them. */
export type BandOf = (lanes: readonly Lane[], harms: readonly Harm[], run: RunView) => Band[];
