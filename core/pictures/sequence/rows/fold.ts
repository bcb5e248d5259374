/**
 * Folds repeats into loops. Landmarks cut a run into stretches. In each, rows that repeat in the same order become a loop with their
 * count. Where they come in no order, as with a crowd, each kind of row is shown once with its own count.
 */
import { groupBy } from '../../../collections/group-by.ts';
import { mostRows } from '../excerpt.ts';
import type { SequenceEntry } from './entry.ts';

/** One row, with all the entries that it stands for. */
export interface FoldedRow {
  is: 'row';
  entries: SequenceEntry[];
}

export interface FoldedLoop {
  is: 'loop';
  /** Absent if its rows come in no order. */
  times?: number;
  body: Folded[];
  /** One more round follows it, which fails in the same way but ends differently. */
  hasOneMore?: boolean;
}

export type Folded = FoldedRow | FoldedLoop;

/** A short diagram reads best without loops, so two or three repeats are folded only in one that is longer than this. */
export const comfortableRows = 24;
const longRepeat = 4;
const longestBody = 12;
/** Random traffic has chance repeats without end. These two limits keep the search for them short. */
const mostPasses = 5;
const hopelessRows = 300;

interface FoldEffort {
  /** How many landmarks of one kind count as such. */
  sameLandmarks: number;
  /** A stretch with more rows than this is counted instead, if that makes it `saving` times shorter. */
  longest: number;
  saving: number;
}

export interface FoldStyle {
  /** Three repeats are folded in a diagram that is longer than this. */
  rowsForThree: number;
  /** The first that leaves few enough rows is taken. */
  efforts: readonly FoldEffort[];
}

const textStyle: FoldStyle = {
  rowsForThree: comfortableRows,
  efforts: [
    { sameLandmarks: Infinity, longest: 22, saving: 2 },
    { sameLandmarks: 2, longest: 10, saving: 1.5 },
    { sameLandmarks: 1, longest: 0, saving: 1 },
  ],
};

export function fold(entries: readonly SequenceEntry[], { efforts, rowsForThree } = textStyle): Folded[] {
  let folded: Folded[] = [];
  for (const effort of efforts) {
    folded = foldStretches(entries, effort, rowsForThree);
    if (rowsIn(folded).length <= mostRows) break;
  }
  return folded;
}

export function rowsIn(nodes: readonly Folded[]): FoldedRow[] {
  return nodes.flatMap((node) => (node.is === 'row' ? node : rowsIn(node.body)));
}

function foldStretches(
  entries: readonly SequenceEntry[],
  { sameLandmarks, longest, saving }: FoldEffort,
  rowsForThree: number,
): Folded[] {
  const stretches = stretchesOf(entries, sameLandmarks);
  let folded = stretches.map((stretch) =>
    stretch.some(({ isOfCrowd }) => isOfCrowd) ? counted(stretch) : withLoops(stretch.map(rowOf)),
  );
  for (const [least, rows] of [
    [3, rowsForThree],
    [2, comfortableRows],
  ] as const)
    for (let pass = 0; pass < mostPasses && rowsIn(folded.flat()).length > rows; pass++)
      folded = folded.map((nodes) => (nodes.length > hopelessRows ? nodes : withShortestLoops(nodes, least)));
  return folded.flatMap((nodes, index) => {
    const { length } = rowsIn(nodes);
    const shorter = length > longest ? counted(stretches[index]!) : nodes;
    return rowsIn(shorter).length * saving < length ? shorter : nodes;
  });
}

/** Each landmark is a stretch of its own. */
function stretchesOf(entries: readonly SequenceEntry[], sameLandmarks: number): SequenceEntry[][] {
  const seen = new Map<string, number>();
  const stretches: SequenceEntry[][] = [[]];
  for (const entry of entries) {
    const count = seen.set(entry.key, (seen.get(entry.key) ?? 0) + 1).get(entry.key)!;
    if (entry.isLandmark && count <= sameLandmarks) stretches.push([entry], []);
    else stretches.at(-1)!.push(entry);
  }
  return stretches;
}

export function rowOf(entry: SequenceEntry): FoldedRow {
  return { is: 'row', entries: [entry] };
}

function counted(stretch: readonly SequenceEntry[]): Folded[] {
  // A reply at the start belongs to the landmark before it.
  const [first] = stretch;
  const opening = first?.row.is === 'message' && first.row.isReply && !first.isOfCrowd ? 1 : 0;
  const groups = groupBy(stretch.slice(opening), ({ key, attempt }) => `${key} ${(attempt?.number ?? 1) > 1}`);
  if (groups.size === stretch.length - opening) return stretch.map(rowOf);
  const body = inCausalOrder([...groups.values()]).map((entries): FoldedRow => ({ is: 'row', entries }));
  return [...stretch.slice(0, opening).map(rowOf), { is: 'loop', body }];
}

/** A stretch may begin in the middle of some calls, so the order is taken from the first call that begins in it. */
function inCausalOrder(groups: readonly SequenceEntry[][]): SequenceEntry[][] {
  const requests = groups
    .map((entries) => entries[0]!)
    .flatMap(({ row, seq }) => (row.is === 'message' && !row.isReply ? { ...row, seq } : []));
  const called = new Set(requests.map(({ to }) => to));
  const start = requests.find(({ from }) => !called.has(from))?.seq ?? 0;
  const placeOf = (entries: readonly SequenceEntry[]): number =>
    (entries.find(({ seq }) => seq >= start) ?? entries[0]!).seq;
  return groups.toSorted((a, b) => placeOf(a) - placeOf(b));
}

function withLoops(nodes: Folded[], passes = mostPasses): Folded[] {
  const shorter = passes > 0 ? withShortestLoops(nodes, longRepeat) : nodes;
  return shorter === nodes ? nodes : withLoops(shorter, passes - 1);
}

/** Folds the repeats with the shortest body, which makes inner loops before outer ones. @returns `nodes` if there are none. */
function withShortestLoops(nodes: Folded[], least: number): Folded[] {
  const keys = nodes.map(keyOf);
  for (let length = 1; length <= longestBody; length++) {
    const roundsFrom = (start: number, most: number): number => {
      let end = start + length;
      while (end < Math.min(keys.length, start + most * length) && keys[end] === keys[end - length]) end++;
      return Math.floor((end - start) / length);
    };
    const result: Folded[] = [];
    for (let start = 0; start < nodes.length;) {
      const repeats = roundsFrom(start, least) === least && isRound(nodes.slice(start, start + length));
      const times = repeats ? roundsFrom(start, Infinity) : 0;
      result.push(repeats ? loopOf(nodes.slice(start, start + times * length), times) : nodes[start]!);
      start += repeats ? times * length : 1;
    }
    if (result.length < nodes.length) return result;
  }
  return nodes;
}

/** A loop's body begins with a cause, and has the request for each of its replies. */
function isRound(body: readonly Folded[]): boolean {
  const rows = rowsIn(body).map(({ entries }) => entries[0]!.row);
  if (rows[0]!.is === 'note' && rows[0]!.look !== 'plain' && rows.length > 1) return false;
  return rows.every(
    (row, index) =>
      row.is === 'note' ||
      !row.isReply ||
      rows
        .slice(0, index)
        .some((before) => before.is === 'message' && before.from === row.to && before.to === row.from),
  );
}

function keyOf(node: Folded): string {
  return node.is === 'row' ? node.entries[0]!.key : `${node.times} × (${node.body.map(keyOf).join(', ')})`;
}

function loopOf(nodes: readonly Folded[], times: number): FoldedLoop {
  const length = nodes.length / times;
  const body = nodes
    .slice(0, length)
    .map((_, place) => merged(nodes.filter((_node, index) => index % length === place)));
  return { is: 'loop', times, body };
}

/** @param same nodes with one key. */
function merged(same: readonly Folded[]): Folded {
  const first = same[0]!;
  if (first.is === 'row') return { is: 'row', entries: rowsIn(same).flatMap(({ entries }) => entries) };
  return {
    ...first,
    body: first.body.map((_, place) => merged(same.map((loop) => (loop as FoldedLoop).body[place]!))),
  };
}
