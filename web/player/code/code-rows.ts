import type { ListedLine } from '../../../core/stage/code/changes.ts';

/** A line of code at one moment of a run. */
export interface CodeRow {
  line: ListedLine;
  isRunning?: boolean;
  people?: { letter: string; place: number; isStopped: boolean }[];
  values?: { text: string; tone?: string | undefined }[];
  /** What the line at fault assumes, once the run has shown it. It may be empty. */
  blame?: string | undefined;
  /** It is at fault, or will be, so an excerpt must have it. */
  isKey?: boolean;
  /** The row is the heading of this many lines, and stands in for them while it is closed. */
  fold?: { topic: string; count: number; isOpen: boolean };
}

/** Gives each of these topics a heading, at its first line. A closed one takes over their marks. */
export function withFolds(rows: readonly CodeRow[], topics: readonly string[], opened: readonly string[]): CodeRow[] {
  return rows.flatMap((row) => {
    const { topic, text } = row.line;
    if (topic === undefined || !topics.includes(topic)) return [row];
    const inside = rows.filter(({ line }) => line.topic === topic);
    if (row !== inside[0]) return opened.includes(topic) ? [{ ...row, isKey: true }] : [];
    const heading = { line: { text }, fold: { topic, count: inside.length, isOpen: opened.includes(topic) } };
    if (heading.fold.isOpen) return [heading, row].map((own) => ({ ...own, isKey: true }));
    return {
      ...heading,
      isRunning: inside.some(({ isRunning }) => isRunning),
      people: inside.flatMap(({ people = [] }) => people),
      blame: inside.find(({ blame }) => blame !== undefined)?.blame,
    };
  });
}

/** @returns the consecutive rows that matter most: the line at fault, then what has changed, and otherwise the running line. */
export function excerptOf(rows: readonly CodeRow[], count: number): readonly CodeRow[] {
  if (rows.length <= count) return rows;
  // An excerpt follows the run only if nothing else holds it still.
  const fixed = rows.map(({ isKey, line }) => (isKey ? rows.length * 2 : Number(line.sign !== undefined)));
  const weights = fixed.some(Boolean) ? fixed : rows.map(({ isRunning = false }) => Number(isRunning));
  // Among equals, it has its lines nearest to the middle.
  const placeWeight = (at: number): number => 1 - Math.abs(at - count / 2 + 0.25) / count ** 2;
  const scores = Array.from({ length: rows.length - count + 1 }, (_, from) =>
    weights.slice(from, from + count).reduce((sum, weight, at) => sum + weight * placeWeight(at), 0),
  );
  const from = scores.indexOf(Math.max(...scores));
  return rows.slice(from, from + count);
}
