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
  /** The row opens and closes this many lines, and stands in for them while it is closed. */
  fold?: { count: number; isOpen: boolean };
}

/** @param pointers for each line: who is at it. */
export function primerRows(lines: LiveBeat['code'], pointers: readonly string[] = []): CodeRow[] {
  return lines.map(({ isNew, ...line }, at) => ({
    line: isNew ? { ...line, sign: '+' } : line,
    isRunning: Boolean(pointers[at]),
    values: pointers[at] ? [{ text: `← ${pointers[at]}` }] : [],
  }));
}

/** Folds the lines of these topics into one row, which stands apart so that it doesn't interrupt the code. */
export function withFolds(rows: readonly CodeRow[], topics: readonly string[], isOpen: boolean): readonly CodeRow[] {
  const inside = rows.filter(({ line }) => line.topic !== undefined && topics.includes(line.topic));
  if (inside.length === 0) return rows;
  const toggle = { line: { text: '' }, fold: { count: inside.length, isOpen } };
  if (isOpen) return [...rows, toggle];
  const marks = {
    isRunning: inside.some(({ isRunning }) => isRunning),
    people: inside.flatMap(({ people = [] }) => people),
    blame: inside.find(({ blame }) => blame !== undefined)?.blame,
  };
  return [...rows.filter((row) => !inside.includes(row)), { ...toggle, ...marks }];
}
