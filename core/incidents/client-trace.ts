/** Reads what recordings show of locks, elections and registrations, and the traces that zootrope/client wrote up to 0.8. */
import { participantOf } from '../trace/participant-of.ts';
import type { RecordOf, TraceHeader, TraceRecord } from '../trace/record.ts';
import { decodeLines, decodeText } from '../text/decode.ts';
import type { Ephemeral } from './ephemeral.ts';
import { addObservations, type ClientTrace, queuesOfTraces } from './trace-queues.ts';
import { ClientTraceReader, isEntered, isRegistering } from './trace-steps.ts';
import { timestampReader } from './client-log/timestamps.ts';
import { isCutShort, isHeader, readHeader, readRecord, TraceError } from '../trace/ndjson.ts';
import { fileName, type NamedFile, Unreadable } from './files.ts';
import type { HistoryQuery, ServerHistory } from './read-history.ts';

/** A client's trace, when it was written, and what is wrong with the file. */
export interface ClientTraceFile {
  trace: ClientTrace;
  fromMs: number;
  toMs: number;
  notes: string[];
}

/** Whether this file is a trace, and not a server's log or that of another library. */
export function isTrace(file: NamedFile): boolean {
  const head = decodeText(file.head);
  // A trace below a comment is refused as a trace, instead of being read as a log in which nothing happened.
  if (head.split('\n').some(isHeader)) return true;
  if (!head.trimStart().startsWith('{')) return false;
  // With its keys in another order, a header may name its schema beyond the head.
  for (const line of decodeLines(file.pieces())) if (line.trim() !== '') return isHeader(line);
  return false;
}

/** A client is called by the name that it was given, or else after its file. Namesakes are called by their files' paths. */
export function readClientTraces(files: readonly NamedFile[]): ClientTraceFile[] {
  const stems = files.map(({ name }) => fileName(name).replace(/(?<=.)\.[^.]*$/, ''));
  const names = files.map((file, at) => givenName(file) ?? stems[at]!);
  return files.flatMap((file, at) => {
    const isUnique = names.indexOf(names[at]!) === names.lastIndexOf(names[at]!);
    return readClientTrace(file, isUnique ? names[at]! : file.name);
  });
}

/** A session's address is `ana/session` if the client has a name. It is in a recording's header, or else in the first record. */
function givenName(file: NamedFile): string | undefined {
  for (const line of decodeLines(file.pieces())) {
    const name = /"([^"\\\p{C}]+)\/session"/u.exec(line)?.[1];
    if (name !== undefined) return isHeader(line) && /^node-[\d-]+$/.test(name) ? undefined : name;
    if (line.trim() !== '' && !isHeader(line)) break;
  }
  return undefined;
}

/**
 * Reads a trace, to which several processes may have appended in turn.
 *
 * @param name of its client. In a recording of several, each keeps its own name.
 * @throws {Unreadable} for a lesson's trace, or a damaged header.
 */
export function readClientTrace(file: NamedFile, name: string): ClientTraceFile[] {
  const notes: string[] = [];
  const { traces, begin, add } = fileReader(name, (note) => notes.push(`${fileName(file.name)} ${note}`));
  let [fromMs, toMs, startedAtMs] = [Infinity, -Infinity, 0];
  let [count, lastMs, number] = [0, 0, 0];
  let isWhole = true;
  /** The number of a truncated line. That is normal for the last line, if the writer was killed. */
  let cutAt: number | undefined;
  const damaged = (line: number) =>
    notes.push(`${fileName(file.name)} is damaged at line ${line}; perhaps two clients have written to it`);
  for (const text of decodeLines(file.pieces())) {
    number++;
    if (text.trim() === '') continue;
    if (cutAt !== undefined) damaged(cutAt);
    cutAt = undefined;
    if (fromMs === Infinity || (isHeader(text) && !isCutShort(text))) {
      const start = startOf(file.name, text, number);
      startedAtMs = start.atMs;
      fromMs = Math.min(fromMs, startedAtMs);
      [count, lastMs, isWhole] = [0, 0, true];
      begin(startedAtMs, start.header);
    } else if (isWhole) {
      try {
        const record = readRecord(text, count++, lastMs);
        if (!isUsable(record, startedAtMs)) throw new TraceError(number, 'no client writes such a record');
        lastMs = record.atMs;
        add(record);
      } catch (error) {
        if (!(error instanceof TraceError)) throw error;
        isWhole = false;
        if (isCutShort(text)) cutAt = number;
        else damaged(number);
      }
    }
    toMs = Math.max(toMs, startedAtMs + lastMs);
  }
  return traces(notes.length > 0).map((trace, at) => ({
    trace,
    fromMs,
    toMs,
    notes: at === 0 ? [...new Set(notes)] : [],
  }));
}

/** Passes each record to the reader of its client. */
function fileReader(name: string, note: (text: string) => void) {
  const readers = new Map<string, ClientTraceReader>();
  /** What an observer saw, on the clock of the ephemerals. */
  const znodes: RecordOf<'znode'>[] = [];
  let [startedAtMs, lastMs, isRecording, isShared] = [0, 0, false, false];
  let [isObserved, hasGaps, hasWholeTurns] = [true, false, false];

  function readerOf(actor: string): ClientTraceReader {
    const client = isShared ? participantOf(actor) : name;
    if (!readers.has(client)) {
      readers.set(client, new ClientTraceReader(client));
      readers.get(client)!.begin(startedAtMs);
    }
    return readers.get(client)!;
  }

  function onFault({ actor, fault }: RecordOf<'fault'>): void {
    if (fault.type === 'kill' || fault.type === 'exit') readerOf(actor).die(lastMs);
    if (fault.type !== 'gap' || fault['of'] === 'calls' || fault['of'] === 'sessions') return;
    hasGaps = true;
    note(
      fault['of'] === 'server'
        ? 'has gaps, in which the server wasn’t observed'
        : 'has gaps, so some turns at a lock are missing',
    );
    // Since version 1.7, trimming leaves out other turns, but never how a kept one went on.
    if (fault['of'] === 'server' || (hasWholeTurns && fault['why'] === 'trimmed')) return;
    for (const reader of fault['process'] === undefined ? readers.values() : [readerOf(actor)])
      reader.loseTrack(lastMs);
    if (fault['why'] === 'dropped') readerOf(actor).forget();
  }

  return {
    begin(atMs: number, { cast, recording }: TraceHeader): void {
      for (const reader of readers.values()) reader.loseTrack(lastMs);
      startedAtMs = atMs;
      isRecording = cast !== undefined;
      hasWholeTurns = recording?.judged !== undefined;
      isObserved &&= recording?.isObserved === true;
      isShared = new Set(Object.keys(cast ?? {}).map(participantOf)).size > 1;
      for (const reader of readers.values()) reader.begin(atMs);
    },
    add(record: TraceRecord): void {
      lastMs = startedAtMs + record.atMs;
      if (!isRecording || record.kind === 'step') readerOf(record.actor).add(record);
      else if (record.kind === 'fault' && record.change === 'begins') onFault(record);
      else if (record.kind === 'znode') znodes.push({ ...record, atMs: lastMs, seq: znodes.length });
    },
    traces(isDamaged: boolean): ClientTrace[] {
      for (const reader of readers.values()) reader.loseTrack(lastMs);
      const traces =
        readers.size === 0 ? [new ClientTraceReader(name).trace] : [...readers.values()].map(({ trace }) => trace);
      for (const trace of traces) Object.assign(trace, { isObserved, hasGaps: hasGaps || isDamaged });
      addObservations(traces, znodes);
      return traces;
    },
  };
}

/** Source: ECMAScript, "Time Values and Time Range". */
const latestDateMs = 8.64e15;

/** Checks what the reader relies on and the schema leaves open: the contents of events and effects, and that a time is a date. */
function isUsable(record: TraceRecord, startedAtMs: number): boolean {
  if (startedAtMs + record.atMs > latestDateMs) return false;
  if (record.kind !== 'step') return true;
  const { event, effects } = record;
  const hasPath = (value: unknown) => typeof (value as { path?: unknown } | null | undefined)?.path === 'string';
  const body = event['body'] as { stat?: { czxid?: unknown } | null } | null | undefined;
  if (isEntered(event) && !(hasPath(body) && typeof body?.stat?.czxid === 'number')) return false;
  return effects.every((effect) => {
    if (effect.type === 'held') return hasPath(effect);
    return !isRegistering(effect) || hasPath(effect['request']);
  });
}

function startOf(file: string, line: string, number: number): { atMs: number; header: TraceHeader } {
  try {
    const header = readHeader(line, number);
    const { lesson, program, startedAt = '' } = header;
    if (program) throw new Unreadable(`${file} is a run of the exercise "${lesson}"; use zootrope check to replay it`);
    if (lesson !== '')
      throw new Unreadable(
        `${file} is the trace of a run, not of an incident; use zootrope check or zootrope figure, or start zootrope site and open it at explore.html#/trace`,
      );
    const start = timestampReader({})(startedAt);
    if (!start) throw new TraceError(number, '"startedAt" of the header must be an ISO 8601 instant');
    return { atMs: start.atMs, header };
  } catch (error) {
    throw error instanceof TraceError ? new Unreadable(`${file}, ${error.message}`) : error;
  }
}

/** The history according to the clients, for when there is no server log. */
export function historyOfTraces(
  traces: readonly ClientTraceFile[],
  { path: isWanted, toMs = Infinity }: HistoryQuery,
): ServerHistory {
  const clients = traces.map(({ trace }) => trace);
  const isEarly = ({ fromMs }: Ephemeral) => fromMs <= toMs;
  const queues = queuesOfTraces(clients, isWanted);
  return {
    queues: queues.map((queue) => ({ ...queue, ephemerals: queue.ephemerals.filter(isEarly) })),
    fromMs: Math.min(...traces.map((trace) => trace.fromMs)),
    toMs: Math.max(...traces.map((trace) => trace.toMs)),
    transactions: 0,
    gaps: [],
    notes: traces.flatMap(({ notes }) => notes),
    source: 'clients',
    stoppedAtMs: queues.every(({ ephemerals }) => ephemerals.every(isEarly)) ? undefined : toMs,
  };
}
