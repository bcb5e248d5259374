/** A sequence diagram as plain data: a lifeline for each column, and time running down through the rows. */
export interface Sequence {
  /** Stands above the names: what it takes to break a design. */
  heading?: string | undefined;
  /** Sentences under the heading. They explain the rows that race. */
  notes?: string[] | undefined;
  /** `settings` stand under the name, if there is room: `3 tries, 2 s timeout`. */
  columns: { id: string; name: string; settings?: string }[];
  rows: SequenceRow[];
  periods: SequencePeriod[];
  /** An outer loop comes before those inside it. */
  loops: SequenceLoop[];
  /** They follow the rows that they share, and each other, down to the last row. No loop or period crosses into one. */
  alternatives?: SequenceAlternative[] | undefined;
  /** How the run ends, in a sentence or two. */
  outcome?: SequenceOutcome;
  /** A line for each, under the diagram. With alternatives, those that end the same way in all. */
  claims?: SequenceOutcome[] | undefined;
  /** Says what is left out. Absent if nothing is. */
  omitted?: string;
  /** The time of day at which the run starts, since midnight. */
  clockMs?: number | undefined;
  /**
   * `hidden` times only order the events. `rounded` ones leave out the milliseconds that messages take: `0 s`, `2.5 s`, `10 min`.
   * `precise` ones always show hundredths of a second, so that they can be compared with another diagram's.
   */
  times?: 'hidden' | 'rounded' | 'precise' | undefined;
}

export interface SequenceOutcome {
  text: string;
  look: 'plain' | 'safe' | 'harm';
  /** The evidence, in lighter type: `Here, Bank’s charges = 2.` */
  detail?: string | undefined;
}

/** One of several ways to go on. Its rows have the times of its own run. */
export interface SequenceAlternative {
  /** Indexes of its first and last row. It has at least one. */
  first: number;
  last: number;
  title: string;
  claims?: SequenceOutcome[] | undefined;
}

type SequenceTone = 'neutral' | 'good' | 'bad';

export type SequenceRow = MessageRow | NoteRow;

interface RowBase {
  atMs: number;
  /** The first and the last record that it stands for. They differ inside a loop. */
  seqs: [first: number, last: number];
  text: string;
  /** The line of source that it comes from, counted from 1. */
  line?: number | undefined;
  /** Neighbouring rows with the same tint share one background. */
  tint?: SequenceTone | undefined;
  /** Marks the row at which things go wrong, with these words under it: `The claim becomes false here`. They may be empty. */
  decisive?: string | undefined;
  /** It is one of the few rows whose order is the cause. */
  isRacing?: boolean | undefined;
  /** The length of a wait that begins with this row. Longer waits get more room below it. */
  waitMs?: number | undefined;
}

export interface MessageRow extends RowBase {
  is: 'message';
  /** Ids of columns. */
  from: string;
  to: string;
  isReply: boolean;
  /** A `risk` might have done harm. A `neutral` reply is neither a success nor an error, or nobody waits for it. */
  look: 'request' | 'success' | 'neutral' | 'error' | 'risk' | 'harm';
  /** A delayed message has two rows: where it `departs`, and where it `arrives`. */
  course?: 'lost' | 'departs' | 'arrives';
  /** The record at which its receiver handles it. Only a design's rows have it. */
  arrivalSeq?: number;
}

export interface NoteRow extends RowBase {
  is: 'note';
  column: string;
  /**
   * A `guard` is a check that prevents harm, or other good news. `bad` news is red, but quieter than `harm`. A `status` names the bar that
   * begins at it. A `remark`, a `phase` and a `caption` stand across all columns, and the last two have no time.
   */
  look: 'plain' | 'wait' | 'fault' | 'risk' | 'guard' | 'bad' | 'harm' | 'status' | 'remark' | 'phase' | 'caption';
  /** It stands across all columns, whatever its look. */
  isWide?: boolean | undefined;
  /** Tells different neutral statuses apart: see `neutralTones`. */
  shade?: number | undefined;
  /** It has the author's own words. */
  hasRemark?: boolean;
}

/** Something that lasts, drawn along a lifeline. An `outage` and a `partition` are wide bands, and the others are bars. A false belief is `mistaken`, or `harms` if it does. */
export interface SequencePeriod {
  column: string;
  /** A store `keeps` a key. A neutral `status` is grey; a good one `holds`, and a bad one `harms`. */
  look:
    | 'outage'
    | 'partition'
    | 'works'
    | 'awaits'
    | 'holds'
    | 'waits'
    | 'doubts'
    | 'mistaken'
    | 'harms'
    | 'keeps'
    | 'status';
  /** Indexes of rows. 2.5 is between the rows 2 and 3. */
  from: number;
  to: number;
  /** What its look means, unless a note or a convention explains it. It labels the first such bar of each column. */
  legend?: string | undefined;
  /** Written at the top of the bar: `lease = A`. */
  label?: string | undefined;
}

export interface SequenceLoop {
  /** Indexes of its first and last row. */
  first: number;
  last: number;
  /** `3 tries, waiting 1 s, then 2 s`. */
  text: string;
  /** Its rows are failed calls, one for every round. It only groups them, and its text has only their waits. */
  isUnrolled?: boolean;
}

/** They tell keys or statuses apart, without meaning good or bad. */
export const neutralTones = ['done', 'doubtful', 'calls'];

export function isBand({ look }: SequencePeriod): boolean {
  return look === 'outage' || look === 'partition';
}

/** Whether it is an error reply. A failed call that stands for both says so in words. */
export function isFailure({ look, isReply }: MessageRow): boolean {
  return isReply && (look === 'error' || look === 'harm');
}

export function columnsOf(row: SequenceRow): string[] {
  return row.is === 'note' ? [row.column] : [row.from, row.to];
}

export function isAcross(row: SequenceRow): boolean {
  return row.is === 'note' && (row.isWide === true || ['remark', 'phase', 'caption'].includes(row.look));
}

/** A failed call that counts as harm isn't: a run may have many. */
export function isDecisive(row: SequenceRow): boolean {
  return row.decisive !== undefined || (row.look === 'harm' && !(row.is === 'message' && row.isReply));
}

export function outcomesOf({ outcome, claims = [] }: Sequence): SequenceOutcome[] {
  return outcome ? [outcome, ...claims] : claims;
}

/** @returns the first and the last row that show any of these records; undefined if none does. */
export function rowsShowing({ rows }: Sequence, firstSeq: number, lastSeq: number): [number, number] | undefined {
  const shows = ({ seqs: [first, last] }: SequenceRow): boolean => first <= lastSeq && last >= firstSeq;
  const first = rows.findIndex(shows);
  return first < 0 ? undefined : [first, rows.findLastIndex(shows)];
}

export function rowText({ is, look, text }: SequenceRow): string {
  return is === 'note' && look === 'harm' ? `Harm: ${text}` : text;
}

/** @returns a lookup of the items that belong to a row, in the order given. */
export function byRow<Item>(entries: readonly (readonly [row: number, item: Item])[]): (row: number) => Item[] {
  const items: Record<number, Item[]> = {};
  for (const [row, item] of entries) (items[row] ??= []).push(item);
  return (row) => items[row] ?? [];
}
