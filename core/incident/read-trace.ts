import { stampReader } from './client-log/stamps.ts';
import { isCutShort, readHeader, readRecord, TraceError } from '../trace/ndjson.ts';
import { type ClientTrace, clientTraceReader, linesOfTraces } from './client-trace.ts';
import { linesIn } from './lines-in.ts';
import type { HistoryQuery, ServerHistory } from './read-history.ts';
import type { NamedFile } from './server-files.ts';
import { Unreadable } from './unreadable.ts';

/** A client's trace, when it was written, and what is wrong with the file. */
export interface ClientTraceFile {
  trace: ClientTrace;
  fromMs: number;
  toMs: number;
  notes: string[];
}

const beginning = '{"schema":"zootrope-trace"';

/** Whether this file is a trace, and not a server's log or that of another library. */
export function isTrace({ head }: Pick<NamedFile, 'head'>): boolean {
  return String.fromCharCode(...head.subarray(0, beginning.length)) === beginning;
}

/** Reads the traces of several clients, which are called by the names of their files. */
export function readClientTraces(files: readonly NamedFile[]): ClientTraceFile[] {
  const names = files.map(({ name }) => shortOf(name).replace(/(?<=.)\.[^.]*$/, ''));
  return files.map((file, at) => {
    const isUnique = names.indexOf(names[at]!) === names.lastIndexOf(names[at]!);
    return readClientTrace(file, isUnique ? names[at]! : file.name);
  });
}

/**
 * Reads what one client has written, in one process after another.
 *
 * @param name what to call the client.
 * @throws {Unreadable} for a lesson's trace.
 */
export function readClientTrace(file: NamedFile, name: string): ClientTraceFile {
  const { trace, begin, add } = clientTraceReader(name);
  const notes: string[] = [];
  let [fromMs, toMs, startedAtMs] = [Infinity, -Infinity, 0];
  let [count, lastMs, number] = [0, 0, 0];
  let isWhole = true;
  /** Of a line that ends too soon. The last one does if its writer was killed. */
  let cutAt: number | undefined;
  const damaged = (line: number) =>
    notes.push(`${shortOf(file.name)} is damaged at line ${line}; perhaps two clients have written to it`);
  for (const text of linesIn(file.pieces())) {
    number++;
    if (cutAt !== undefined) damaged(cutAt);
    cutAt = undefined;
    if (text.startsWith(beginning) && !isCutShort(text)) {
      startedAtMs = startOf(file.name, text);
      fromMs = Math.min(fromMs, startedAtMs);
      [count, lastMs, isWhole] = [0, 0, true];
      begin(startedAtMs);
    } else if (isWhole) {
      try {
        const record = readRecord(text, count++, lastMs);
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
  return { trace, fromMs, toMs, notes };
}

const shortOf = (file: string) => file.replace(/^.*[/\\]/s, '');

function startOf(file: string, line: string): number {
  const { lesson, startedAt } = readHeader(line);
  if (lesson === '' && startedAt !== undefined) return stampReader({})(startedAt)!.atMs;
  throw new Unreadable(
    `${file} is a run of the lesson "${lesson}"; zootrope check takes it, and zootrope figure draws the lesson`,
  );
}

/** What the clients knew, where there is no server's log. */
export function historyOfTraces(
  traces: readonly ClientTraceFile[],
  { path: isWanted, toMs = Infinity }: HistoryQuery,
): ServerHistory {
  const lines = linesOfTraces(
    traces.map(({ trace }) => trace),
    isWanted,
  ).map((line) => ({
    ...line,
    ephemerals: line.ephemerals.filter((ephemeral) => ephemeral.fromMs <= toMs),
  }));
  return {
    lines,
    fromMs: Math.min(...traces.map((trace) => trace.fromMs)),
    toMs: Math.max(...traces.map((trace) => trace.toMs)),
    transactions: 0,
    gaps: [],
    notes: traces.flatMap(({ notes }) => notes),
    toldBy: 'clients',
  };
}
