/**
 * The sequence diagram of a run.
 *
 *   records ──messages, faults, locks, calls, narrated──▶ entries and periods ──fold.ts──▶ loops ──lay-out.ts──▶ rows
 */
import { columnsOf, type NoteRow, type Sequence } from '../sequence.ts';
import { clamp } from '../../stage/paint/scene.ts';
import { formatList } from '../../../text/sentence.ts';
import { finishedStage } from '../../stage/read/hindsight.ts';
import type { Run } from '../../stage/read/run.ts';
import { narrationOf } from '../../stage/read/steps.ts';
import { readCalls } from './calls.ts';
import { columnsFor } from './columns.ts';
import { noteEntry, type SequenceEntry, type SequenceSource, type TimedPeriod } from './entry.ts';
import { readFaults } from './faults.ts';
import { fold } from './fold.ts';
import { layOut } from './lay-out.ts';
import { readLocks } from './locks.ts';
import { readMessages } from './messages.ts';
import { narratedNotes } from './narrated.ts';
import { outcomeOf } from './outcome.ts';
import { triesOf } from './tries.ts';
import { omissions } from './zookeeper-traffic.ts';

/** What only a text's author knows. */
export interface AuthorsWords {
  notes?: readonly { atMs: number; text: string }[] | undefined;
  /** The verdicts on what the author expects. */
  verdict?: string | undefined;
  /** Why the run is no all-clear, such as `Not tested. …`. With it, the outcome gets no tick. */
  doubt?: string | undefined;
  clockMs?: number | undefined;
  /** Where the diagram ends. Its outcome is still that of the whole run. */
  untilMs?: number | undefined;
  /** Participants that the run needs, and the text doesn't name. */
  unnamed?: readonly string[];
  /** @returns the settings of a column, beyond those that the run shows. */
  settingsOf?: (column: string) => string[];
  /** The path of a text's only lock, which a client may spell differently on the wire. */
  lockPath?: string | undefined;
  isElection?: boolean;
}

export function sequenceOf(
  run: Run,
  {
    notes = [],
    verdict,
    doubt,
    clockMs,
    untilMs = Infinity,
    unnamed = [],
    lockPath,
    isElection,
    settingsOf,
  }: AuthorsWords = {},
): Sequence {
  const stage = finishedStage(run);
  const narration = narrationOf(
    run,
    stage.boxes.filter(({ id }) => !unnamed.includes(id)),
  );
  const { cast, episodes } = narration;
  const isCandidate = (address: string): boolean =>
    isElection === true || cast.boxesWith('election').has(cast.boxOf(address));
  const source: SequenceSource = {
    ...narration,
    run: cast.run,
    stage,
    lockPath,
    isCandidate,
    tries: triesOf(cast, episodes.transfers),
  };
  const messages = readMessages(source);
  const found = [readFaults(source), readLocks(source), readCalls(source)];
  const own = found.flatMap(({ entries }) => entries);
  // Of two entries at one record, the note is the cause of the message.
  const entries = [...own, ...narratedNotes(source, own, messages.shown), ...messages.entries].sort(
    (a, b) => a.seq - b.seq,
  );
  markFirstHarms(entries);
  for (const note of notes) addRemark(entries, note, source);
  const shown = entries.filter(({ row }) => row.atMs <= untilMs);
  const periods = [messages, ...found].flatMap((findings) => periodsUntil(findings.periods, untilMs));
  const laidOut = layOut(fold(shown), periods, { numbered: shown });
  // A diagram that ends before its first row still has its columns.
  const used = new Set((shown.length > 0 ? laidOut.rows : entries.map(({ row }) => row)).flatMap(columnsOf));
  // A client without a lock has a session that it never uses.
  const usesZooKeeper = stage.boxes.some(({ id, kind }) => kind === 'zookeeper' && used.has(id));
  const omitted = messages.omitted.filter(
    (kind) => usesZooKeeper || (kind !== omissions.session && kind !== omissions.heartbeats),
  );
  if (shown.length < entries.length) omitted.push(`what happens after ${run.instant(untilMs)}`);
  return {
    ...laidOut,
    columns: columnsFor(source, settingsOf).filter(({ id }) => used.has(id)),
    periods: laidOut.periods.filter(({ column }) => used.has(column)),
    outcome: outcomeOf(source, verdict, doubt),
    ...(omitted.length > 0 && { omitted: `Not shown: ${formatList(omitted)}.` }),
    clockMs,
  };
}

function periodsUntil(periods: readonly TimedPeriod[], untilMs: number): TimedPeriod[] {
  return periods
    .filter(({ from }) => from.atMs <= untilMs)
    .map((period) => (period.to && period.to.atMs > untilMs ? { ...period, to: undefined } : period));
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
function addRemark(
  entries: SequenceEntry[],
  { atMs, text }: { atMs: number; text: string },
  { stage: { boxes }, run }: SequenceSource,
): void {
  const fault = entries.find(({ row }) => row.look === 'fault' && Math.abs(row.atMs - atMs) <= 0.5);
  const remark = { isLandmark: true, key: `${atMs} ${text}` };
  if (fault?.row.is === 'note' && !fault.row.hasRemark && text.length <= longestAppended) {
    Object.assign(fault, remark, { row: { ...fault.row, text: `${fault.row.text}: ${text}`, hasRemark: true } });
    return;
  }
  const before = fault ? entries.indexOf(fault) : entries.findLastIndex(({ row }) => row.atMs <= atMs);
  const neighbour = entries[Math.max(0, before)];
  const column = neighbour ? columnsOf(neighbour.row)[0]! : boxes[0]!.id;
  // Bars that begin before its time must also begin above it.
  const lastSeq = run.trace.records.findLast((record) => record.atMs <= atMs)?.seq ?? 0;
  const place = { atMs: fault?.row.atMs ?? atMs, seq: entries[before]?.seq ?? 0 };
  const seq = fault?.seq ?? clamp(lastSeq + 0.9, place.seq, entries[before + 1]?.seq ?? Infinity);
  const entry = noteEntry(place, column, 'remark', text, { ...remark, seq });
  entries.splice(before + 1, 0, { ...entry, row: { ...(entry.row as NoteRow), hasRemark: true } });
}
