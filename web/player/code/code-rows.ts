import type { ListedLine } from '../../../core/pictures/stage/read/code/changes.ts';
import type { LiveBeat } from '../../../lessons/kit/story/live-beats.ts';

/** A line of code at one moment of a run. */
export interface CodeRow {
  line: ListedLine;
  /** The line is in plain words, such as a state's, and isn't set as code. */
  isWords?: boolean;
  isRunning?: boolean;
  people?: { letter: string; place: number; isStopped: boolean }[];
  values?: { text: string; tone?: string | undefined }[];
  /** What the line at fault assumes, once the run has shown it. It may be empty. */
  blame?: string | undefined;
  /** The blame that is still to come. It takes up its room, so that no line moves then. */
  laterBlame?: string | undefined;
}

/** @param pointers for each line: who is at it. */
export function primerRows(lines: LiveBeat['code'], pointers: readonly string[] = []): CodeRow[] {
  return lines.map(({ isNew, ...line }, at) => ({
    line: isNew ? { ...line, sign: '+' } : line,
    isRunning: Boolean(pointers[at]),
    values: pointers[at] ? [{ text: `← ${pointers[at]}` }] : [],
  }));
}
