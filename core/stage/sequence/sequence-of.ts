/**
 * The sequence diagram of a run.
 *
 *   records ──messages, faults, locks, calls, narrated──▶ entries and periods ──fold.ts──▶ loops ──lay-out.ts──▶ rows
 */
import { columnsOf, type NoteRow, type Sequence } from '../../frame/sequence/sequence.ts';
import type { Stage } from '../../frame/stage/stage.ts';
import { finishedStage } from '../hindsight.ts';
import type { Run } from '../run.ts';
import { narrationOf } from '../steps.ts';
import { lastSentence } from '../steps/bookends.ts';
import { tellHarms } from '../steps/tell-harms.ts';
import { readCalls } from './calls.ts';
import { columnsFor } from './columns.ts';
import { noteEntry, type SequenceEntry, type SequenceSource } from './entry.ts';
import { readFaults } from './faults.ts';
import { fold } from './fold.ts';
import { layOut } from './lay-out.ts';
import { readLocks } from './locks.ts';
import { readMessages } from './messages.ts';
import { narratedNotes } from './narrated.ts';
import { outcomeOfCall, outcomeOfFencing } from './outcome.ts';
import { triesOf } from './tries.ts';

/** What only a text's author knows. */
export interface AuthorsWords {
  notes?: readonly { atMs: number; text: string }[] | undefined;
  /** The verdicts on what the author expects. */
  verdict?: string | undefined;
  clockMs?: number | undefined;
  /** Participants that the run needs, and the text doesn't name. */
  unnamed?: readonly string[];
}

export function sequenceOf(run: Run, { notes = [], verdict, clockMs, unnamed = [] }: AuthorsWords = {}): Sequence {
  const stage = finishedStage(run);
  const narration = narrationOf(
    run,
    stage.boxes.filter(({ id }) => !unnamed.includes(id)),
  );
  const { cast, episodes, candidates } = narration;
  const source: SequenceSource = { ...narration, run: cast.run, stage, tries: triesOf(cast, episodes.transfers) };
  const messages = readMessages(source);
  const found = [readFaults(source), readLocks(source), readCalls(source)];
  const own = found.flatMap(({ entries }) => entries);
  // Of two entries at one record, the note is the cause of the message.
  const entries = [...own, ...narratedNotes(source, own, messages.shown), ...messages.entries].sort(
    (a, b) => a.seq - b.seq,
  );
  markFirstHarms(entries);
  for (const note of notes) addRemark(entries, note, stage);
  const laidOut = layOut(
    fold(entries),
    [messages, ...found].flatMap(({ periods }) => periods),
  );
  const used = new Set(laidOut.rows.flatMap(columnsOf));
  const ending =
    run.verdict ??
    outcomeOfCall(source) ??
    outcomeOfFencing(source) ??
    verdict ??
    (tellHarms(cast, run.harms).join(' ') || cast.run.capitalize(lastSentence(cast, candidates)));
  return {
    ...laidOut,
    columns: columnsFor(source).filter(({ id }) => used.has(id)),
    periods: laidOut.periods.filter(({ column }) => used.has(column)),
    outcome: { text: ending, isHarm: run.harms.length > 0 },
    ...(messages.omitted && { omitted: messages.omitted }),
    clockMs,
  };
}

/** Harm is marked where it first happens, even if it then repeats. */
function markFirstHarms(entries: readonly SequenceEntry[]): void {
  const seen = new Set<string>();
  for (const entry of entries) {
    if (entry.row.is !== 'note' || entry.row.look !== 'harm' || seen.has(entry.key)) continue;
    seen.add(entry.key);
    entry.isLandmark = true;
  }
}

const longestAppended = 40;

/** A short remark at the time of a fault says what the fault was, and shares its note. */
function addRemark(entries: SequenceEntry[], { atMs, text }: { atMs: number; text: string }, { boxes }: Stage): void {
  const fault = entries.find(({ row }) => row.look === 'fault' && Math.abs(row.atMs - atMs) <= 0.5);
  const remark = { isLandmark: true, key: `${atMs} ${text}` };
  if (fault?.row.is === 'note' && !fault.row.hasRemark && text.length <= longestAppended) {
    Object.assign(fault, remark, { row: { ...fault.row, text: `${fault.row.text}: ${text}`, hasRemark: true } });
    return;
  }
  const before = fault ? entries.indexOf(fault) : entries.findLastIndex(({ row }) => row.atMs <= atMs);
  const neighbour = entries[Math.max(0, before)];
  const column = neighbour ? columnsOf(neighbour.row)[0]! : boxes[0]!.id;
  const place = { atMs: fault?.row.atMs ?? atMs, seq: entries[before]?.seq ?? 0 };
  const entry = noteEntry(place, column, 'plain', text, remark);
  entries.splice(before + 1, 0, { ...entry, row: { ...(entry.row as NoteRow), hasRemark: true } });
}
