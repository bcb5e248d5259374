/** What explains a failure: the rows that race, what a crash has taken, and errors that nothing catches. */
import { graphemesOf } from '../../../text/graphemes.ts';
import { formatFirst } from '../../../text/sentence.ts';
import { type DraftRow, landmark, noteAt } from './draft.ts';
import { type DiagramSource, pointOf } from './source.ts';

const maxValues = 3;
const maxValueLength = 60;

/** Only for a run that fails. Otherwise, the author chooses what to tell. */
export function causeNotes({ crashes = [], records, marks }: DiagramSource): DraftRow[] {
  const noteAfter = (who: string, seq: number, text: string, line?: number): DraftRow =>
    noteAt({ ...pointOf(records[seq]!), who, seq: seq + 0.25, line }, 'risk', text);
  const losses = [
    ...crashes.flatMap(({ who, seq, erased }) =>
      erased.length > 0 ? noteAfter(who, seq, `Forgets ${formatFirst(erased.map(shortened), maxValues)}`) : [],
    ),
    ...crashes.flatMap(({ who, unresumed }) =>
      unresumed ? noteAfter(who, unresumed.restartSeq, 'Doesn’t resume: it has no onRestart()', unresumed.line) : [],
    ),
  ];
  // The error of a call or a timeout has a row already, and any other error has its own note.
  const errors = marks('uncaught').filter(({ isOwn }) => !isOwn);
  return [...losses.map(landmark), ...errors.map((mark) => noteAt(mark, 'bad', 'Nothing catches the error'))];
}

function shortened(text: string): string {
  const letters = graphemesOf(text);
  return letters.length > maxValueLength ? `${letters.slice(0, maxValueLength).join('')}…` : text;
}

/** A racing row is drawn even inside `quiet`, with the rest of its call, and is never folded. */
export function markRacing({ cause, records }: DiagramSource, rows: readonly DraftRow[]): void {
  for (const seq of cause?.racing ?? []) {
    const arrives = ({ row, points }: DraftRow): boolean => {
      const end = points.at(-1)!.seq;
      // At ZooKeeper, a request is known by its arrival, and drawn at the step that follows.
      const isNextStep = records[seq]!.kind === 'arrive' && records[end]?.kind === 'step' && records[end].cause === seq;
      return row.is === 'message' && (end === seq || isNextStep);
    };
    const isNote = ({ row, isTimeout }: DraftRow): boolean => row.is === 'note' && row.seqs[0] === seq && !isTimeout;
    const draft = rows.find(arrives) ?? rows.find(isNote);
    if (!draft) continue;
    draft.row.isRacing = true;
    Object.assign(draft, landmark(draft));
    for (const other of rows) if (draft.call !== undefined && other.call === draft.call) other.isHidden = false;
  }
}
