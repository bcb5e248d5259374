import type { ListedLine } from '../../../core/pictures/stage/read/code/changes.ts';

/** A line of code at one moment of a run. */
export interface CodeRow {
  line: ListedLine;
  isRunning?: boolean;
  people?: { letter: string; place: number; isStopped: boolean }[];
  values?: { text: string; tone?: string | undefined }[];
  /** What the line at fault assumes, once the run has shown it. It may be empty. */
  blame?: string | undefined;
  /** The blame that is still to come. It takes up its room, so that no line moves then. */
  laterBlame?: string | undefined;
  /** It is at fault, or will be, so an excerpt must have it. */
  isKey?: boolean;
  /** The row opens and closes this many lines, and stands in for them while it is closed. */
  fold?: { count: number; isOpen: boolean };
}

/** Folds the lines of these topics into one row, which stands apart so that it doesn't interrupt the code. */
export function withFolds(rows: readonly CodeRow[], topics: readonly string[], isOpen: boolean): readonly CodeRow[] {
  const inside = rows.filter(({ line }) => line.topic !== undefined && topics.includes(line.topic));
  if (inside.length === 0) return rows;
  const toggle = { line: { text: '' }, fold: { count: inside.length, isOpen } };
  if (isOpen) return [...rows.map((row) => (inside.includes(row) ? { ...row, isKey: true } : row)), toggle];
  const marks = {
    isRunning: inside.some(({ isRunning }) => isRunning),
    people: inside.flatMap(({ people = [] }) => people),
    blame: inside.find(({ blame }) => blame !== undefined)?.blame,
  };
  return [...rows.filter((row) => !inside.includes(row)), { ...toggle, ...marks }];
}

/** @returns the consecutive rows that matter most: the line at fault, then what has changed, and otherwise the running line. */
export function excerptOf(rows: readonly CodeRow[], count: number): readonly CodeRow[] {
  if (rows.length <= count) return rows;
  // An excerpt follows the run only if nothing else holds it still.
  const fixed = rows.map(({ isKey, line }) => (isKey ? rows.length * 2 : Number(line.sign !== undefined)));
  if (count === 1 && !rows.some(({ isKey }) => isKey) && fixed.some(Boolean)) return [longestChange(rows)];
  const weights = fixed.some(Boolean) ? fixed : rows.map(({ isRunning = false }) => Number(isRunning));
  // Among equals, it has its lines nearest to the middle.
  const placeWeight = (at: number): number => 1 - Math.abs(at - count / 2 + 0.25) / count ** 2;
  const scores = Array.from({ length: rows.length - count + 1 }, (_, from) =>
    weights.slice(from, from + count).reduce((sum, weight, at) => sum + weight * placeWeight(at), 0),
  );
  const from = scores.indexOf(Math.max(...scores));
  return rows.slice(from, from + count);
}

/** A short line, such as `try:`, says little by itself. */
function longestChange(rows: readonly CodeRow[]): CodeRow {
  const lengthOf = ({ line }: CodeRow): number => (line.sign ? line.text.trim().length : 0);
  return rows.reduce((longest, row) => (lengthOf(row) > lengthOf(longest) ? row : longest));
}
