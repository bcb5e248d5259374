/** Rows and bars as the readers find them, before they are ordered and folded. */
import type { MessageRow, NoteRow, SequenceRow } from '../../../pictures/sequence/sequence.ts';
import { narrator, preludeMs } from '../../../machines/program/design-protocol.ts';
import type { TimedPeriod } from '../../../pictures/sequence/rows/entry.ts';
import type { RunPoint } from './source.ts';

export interface DraftRow {
  row: SequenceRow;
  /** Where it meets the lifelines: a note's place, or a message's send and then its arrival. */
  points: [RunPoint, ...RunPoint[]];
  /** It is drawn only if it turns out to be decisive. */
  isHidden: boolean;
  /** The id of the call, on its request and its reply. */
  call?: string;
  /** It is never folded. */
  isLandmark?: boolean;
  /** On the first request of a try. */
  attempt?: { number: number; limit: number | undefined; backoff: DraftRow | undefined };
  isTimeout?: boolean;
  /** It describes its participant, whichever call has set it. */
  isStatus?: boolean;
}

export interface DraftBar extends TimedPeriod {
  /** An end without a row of its own moves to the row just before it, or just after it. */
  snaps?: readonly [from: BarSnap, to: BarSnap];
}

export type BarSnap = 'back' | 'ahead';

export interface DiagramDraft {
  rows: DraftRow[];
  bars: DraftBar[];
}

function baseOf({ atMs, seq, line, scope }: RunPoint): Pick<SequenceRow, 'atMs' | 'seqs' | 'line' | 'tint'> {
  const tint = scope?.highlight === 'plain' ? 'neutral' : scope?.highlight;
  return { atMs: Math.max(0, atMs - preludeMs), seqs: [Math.floor(seq), Math.floor(seq)], line, tint };
}

export function noteAt(point: RunPoint, look: NoteRow['look'], text: string, more?: Partial<NoteRow>): DraftRow {
  const row: NoteRow = { is: 'note', column: point.who, look, text, ...baseOf(point), ...more };
  if (point.who === narrator) Object.assign(row, look === 'plain' ? { look: 'remark' } : { isWide: true });
  return { row, points: [point], isHidden: point.scope?.isQuiet === true };
}

export type ArrowFields = Pick<MessageRow, 'from' | 'to' | 'text' | 'look' | 'isReply' | 'course'>;

export function arrowAt(points: DraftRow['points'], arrow: ArrowFields): DraftRow {
  const arrival = points.find(({ who }) => who === arrow.to);
  return {
    row: { is: 'message', ...arrow, ...baseOf(points[0]), ...(arrival && { arrivalSeq: Math.floor(arrival.seq) }) },
    points,
    isHidden: points[0].scope?.isQuiet === true,
  };
}

export function landmark(draft: DraftRow): DraftRow {
  return { ...draft, isLandmark: true, isHidden: false };
}

export function joinDrafts(drafts: readonly Partial<DiagramDraft>[]): DiagramDraft {
  return { rows: drafts.flatMap(({ rows = [] }) => rows), bars: drafts.flatMap(({ bars = [] }) => bars) };
}
