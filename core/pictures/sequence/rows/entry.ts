import type { Transfer } from '../../../analysis/facts/messages.ts';
import type { NoteRow, SequencePeriod, SequenceRow } from '../sequence.ts';
import type { Stage } from '../../stage/stage.ts';
import type { Instant } from '../../stage/track.ts';
import type { RunNarration } from '../../stage/read/steps.ts';
import type { CallTry } from './tries.ts';

/** What the readers of this folder share. */
export interface SequenceSource extends RunNarration {
  /** Without its steps. */
  stage: Stage;
  tries: ReadonlyMap<Transfer, CallTry>;
  /** As its author wrote it. */
  lockPath: string | undefined;
  /** Whether a participant stands for leader. On a lock service, only the author knows that its lock means that. */
  isCandidate: (address: string) => boolean;
}

/** A row, before repeats are folded. */
export interface SequenceEntry {
  /** Its text has no number of a try yet. */
  row: SequenceRow;
  /** Its place among the records of the trace. With a fraction, it stands between two. */
  seq: number;
  /** Entries with the same key repeat each other. */
  key: string;
  /** A turning point, such as a fault. No loop includes it, unless the run has too many like it. */
  isLandmark?: boolean;
  isTimeout?: boolean;
  /** Many processes share its column, so it is counted. */
  isOfCrowd?: boolean;
  /** What several of its kind are called, if their texts differ. */
  kind?: string;
  /** For a call that may be retried. */
  attempt?: Pick<CallTry, 'number' | 'limit' | 'wait'> | undefined;
  /** Replaces the usual note on the wait before this try. */
  waitNote?: Pick<SequenceEntry, 'row' | 'seq'>;
}

/** A period, before it is placed among the rows. Without `to`, it lasts until the end. */
export interface TimedPeriod extends Pick<SequencePeriod, 'column' | 'look' | 'legend' | 'label'> {
  from: Instant;
  to: Instant | undefined;
  /** Its ends already name their rows, so they aren't moved to a message nearby. */
  isExact?: boolean;
}

/** Everything that one reader has found. */
export interface SequenceFindings {
  entries: SequenceEntry[];
  periods: TimedPeriod[];
}

/** Notes that follow from one record come after its own rows, in this order. */
const fractions = { change: 0.25, harm: 0.5, wait: 0.75 };

export function justAfter({ atMs, seq }: Instant, note: keyof typeof fractions): Instant {
  return { atMs, seq: seq + fractions[note] };
}

export function noteEntry(
  { atMs, seq }: Instant,
  column: string,
  look: NoteRow['look'],
  text: string,
  more?: Partial<SequenceEntry>,
): SequenceEntry {
  const row: NoteRow = { is: 'note', atMs, seqs: [Math.floor(seq), Math.floor(seq)], column, look, text };
  return { row, seq, key: `${column} ${look} ${more?.kind ?? text}`, ...more };
}
