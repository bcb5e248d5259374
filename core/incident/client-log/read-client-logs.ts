import type { TimeRange } from '../ephemeral.ts';
import type { ClientLog, LogEntry, LogFile, ReadOptions, ServedSession } from './client-log.ts';
import { clockCorrection } from './clock-offset.ts';
import { reconstructSessions } from './sessions.ts';
import { type LogMessage, mayBeMessage, quoted, reasonIn, parseMessage } from './messages.ts';
import { timestampReader, type Timestamp } from './timestamps.ts';
import { headingOf, sourceOfJson, unwrap, unwrapAfterTimestamp, joinJsonRecords, textOfJson } from './unwrap.ts';
import { mayBeWork, workIn } from './work.ts';
import { groupBy } from '../group-by.ts';

/**
 * Reads the logs of programs that use ZooKeeper, line by line and in bounded memory.
 *
 * @returns one entry for each process. A file without any useful line gets an entry too, with only the time it covers.
 */
export function readClientLogs(files: readonly LogFile[], options: ReadOptions = {}): ClientLog[] {
  return [...groupBy(files, ({ name }) => name)].flatMap(([name, own]) => {
    const first = readClient(name, own, options, 0);
    const off = first.find(({ log, isPartial }) => isPartial && log.clock.offMs !== 0)?.log.clock.offMs;
    // The lines to drop were chosen with the uncorrected clock, so read again.
    return (off === undefined ? first : readClient(name, own, options, off)).map(({ log }) => log);
  });
}

/** @param offMs how far the logs' clock is ahead, if known. */
function readClient(name: string, files: readonly LogFile[], options: ReadOptions, offMs: number) {
  const processes = new Map<string, ProcessLog[]>();
  for (const file of files)
    for (const [source, parts] of readFile(file, options, offMs))
      for (const [count, logs] of byProcess(parts).entries()) {
        const key = count === 0 ? source : `${source || name} (${count + 1})`;
        processes.set(key, [...(processes.get(key) ?? []), ...logs]);
      }
  return [...processes].map(([source, logs]) => ({
    log: clientLogOf(processes.size === 1 ? name : source || name, logs, options),
    isPartial: logs.some(({ isPartial }) => isPartial),
  }));
}

/**
 * Where times jump back, another file was appended: an older one from the same process or, if both cover the same time,
 * one from another process, as `kubectl logs -l` prints them.
 */
function byProcess(parts: readonly ProcessLog[]): ProcessLog[][] {
  const processes: ProcessLog[][] = [];
  for (const part of parts) {
    const overlaps = ({ span }: ProcessLog) => span.fromMs < part.span.toMs && part.span.fromMs < span.toMs;
    const own = processes.find((logs) => !logs.some(overlaps));
    if (own) own.push(part);
    else processes.push([part]);
  }
  return processes;
}

/** The rest of a longer line is payload. */
const longestLine = 10_000;
/** Threads may write their lines a little out of order. */
const jumpMs = 60_000;

/** @returns each process's lines, in several parts if the times jump back. */
function readFile({ lines, file }: LogFile, options: ReadOptions, offMs: number): Map<string, ProcessLog[]> {
  const { around = [], openedMs, aheadMs } = options;
  const nearMs = around.at(-1)?.toMs ?? (openedMs?.size ? Math.max(...openedMs.values()) : options.nearMs);
  const matters = (atMs: number) => around.some(({ fromMs, toMs }) => atMs - offMs >= fromMs && atMs - offMs <= toMs);
  const stampReaders = new Map<string, ReturnType<typeof timestampReader>>();
  const readers = new Map<string, ReturnType<typeof processReader>>();
  const found = new Map<string, ProcessLog[]>();
  let last = '';
  let heading: string | undefined;
  for (const raw of joinJsonRecords(lines())) {
    const { source: pod = heading, text: line } = unwrap(raw.length > longestLine ? raw.slice(0, longestLine) : raw);
    const next = headingOf(line);
    heading = next ?? heading;
    if (line === '' || next !== undefined) continue;
    const readTimestamp = stampReaders.get(pod ?? '') ?? timestampReader({ nearMs, aheadMs });
    if (!stampReaders.has(pod ?? '')) stampReaders.set(pod ?? '', readTimestamp);
    const stamp = readTimestamp(line);
    const isJson = line.startsWith('{');
    const rest = stamp && !isJson ? unwrapAfterTimestamp(line.slice(stamp.end)) : { source: undefined, text: line };
    const source = pod ?? (isJson ? sourceOfJson(line) : rest.source) ?? (stamp ? '' : last);
    let reader = readers.get(source);
    if (!reader || (stamp && stamp.atMs < reader.log.span.toMs - jumpMs)) {
      reader = processReader(matters, file);
      readers.set(source, reader);
      found.set(source, [...(found.get(source) ?? []), reader.log]);
    }
    reader.read(rest.text, stamp);
    last = source;
  }
  return found;
}

function clientLogOf(name: string, parts: readonly ProcessLog[], options: ReadOptions): ClientLog {
  const inOrder = parts.toSorted((a, b) => a.span.fromMs - b.span.fromMs);
  const knownBy = inOrder.find((log) => log.knownBy !== 'none')?.knownBy ?? 'none';
  const { sessions } = reconstructSessions(inOrder.flatMap(({ messages }) => messages));
  const clock = clockCorrection(sessions, knownBy, options) ?? { knownBy, offMs: 0 };
  const logs = clock.offMs === 0 ? inOrder : inOrder.map((log) => shifted(log, clock.offMs));
  const messages = logs.flatMap((log) => log.messages);
  const { entries, ...reconstructed } = reconstructSessions(messages);
  return {
    ...reconstructed,
    name,
    clock,
    covers: logs.map(({ span }) => span).filter(({ fromMs }) => !Number.isNaN(fromMs)),
    silences: logs.flatMap(({ silences }) => silences),
    entries: [...entries, ...distinctWork(logs)].sort((a, b) => a.atMs - b.atMs),
    mentionsWrites: logs.some(({ work }) => work.some(({ kind }) => kind === 'wrote')),
    served: servedIn(messages),
    refusals: [...new Set(messages.filter(({ kind }) => kind === 'serverRefused').map(({ text }) => text))],
  };
}

/** Files may overlap, such as a log and an earlier copy of it. An entry that is in both counts once. */
function distinctWork(logs: readonly ProcessLog[]): LogEntry[] {
  const keyOf = ({ atMs, text }: LogEntry) => `${atMs} ${text}`;
  return logs.flatMap(({ work, span }, at) => {
    const before = logs.slice(0, at).filter((log) => log.span.toMs >= span.fromMs);
    const known = new Set(before.flatMap((log) => log.work.filter(({ atMs }) => atMs >= span.fromMs).map(keyOf)));
    return known.size === 0 ? work : work.filter((entry) => !known.has(keyOf(entry)));
  });
}

function shifted({ span, silences, messages, work, ...log }: ProcessLog, byMs: number): ProcessLog {
  const moved = ({ fromMs, toMs }: TimeRange) => ({ fromMs: fromMs - byMs, toMs: toMs - byMs });
  const at = <T extends { atMs: number }>(entry: T) => ({ ...entry, atMs: entry.atMs - byMs });
  return { ...log, span: moved(span), silences: silences.map(moved), messages: messages.map(at), work: work.map(at) };
}

function servedIn(messages: readonly LogMessage[]): ServedSession[] {
  const served = new Map<string, ServedSession>();
  for (const { kind, session, address, timeoutMs, atMs } of messages) {
    if (session === undefined || (kind !== 'serverAccepted' && kind !== 'serverClosed' && kind !== 'serverExpired'))
      continue;
    const entry = served.get(session) ?? { session, address, timeoutMs, hungUpMs: undefined, expiredMs: undefined };
    entry.address ??= address;
    entry.timeoutMs ??= timeoutMs;
    if (kind === 'serverClosed') entry.hungUpMs = atMs;
    if (kind === 'serverExpired') entry.expiredMs = atMs;
    served.set(session, entry);
  }
  return [...served.values()];
}

/** The relevant lines that one process wrote to one file. */
interface ProcessLog {
  span: TimeRange;
  silences: TimeRange[];
  knownBy: Timestamp['knownBy'];
  messages: LogMessage[];
  work: LogEntry[];
  /** Whether entries were dropped because the log is very long. */
  isPartial: boolean;
}

/** A library's own lines at any level. */
const isLibrary =
  /org\.apache\.(?:zookeeper|curator)\b|\bClientCnxn\b|\bkazoo\.(?:client|protocol|handlers)|\bZOO_[A-Z]+@|\bo\.a\.(?:z|c)\./;
/** A continuation of the previous line, even if a collector has put a timestamp before it. */
const isContinuation = /^(?:\s{2,}at |\s?\t|\s*Caused by|\s*(?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b)/;
/** `java.util.logging` writes the time into a line of its own. */
const isMessage = /^(?:SEVERE|WARNING|INFO|CONFIG|FINE|FINER|FINEST): /;
/** Beyond these counts, work outside the intervals of interest is skipped, and entries lose their text. */
const manyLines = 200_000;
const manyQuotes = 200_000;
/** Garbage collections are frequent, and short ones never cost a session. */
const shortestPauseMs = 1000;
const maxSilences = 10_000;
/** After this many failed attempts in a row, only their number is kept. */
const maxInRow = 60;

/** @param matters whether to keep work at this time in a very long log. */
function processReader(matters: (atMs: number) => boolean, file?: string) {
  const log: ProcessLog = {
    span: { fromMs: NaN, toMs: NaN },
    silences: [],
    knownBy: 'none',
    messages: [],
    work: [],
    isPartial: false,
  };
  const { span } = log;
  let lastMs = NaN;
  let shortestMs = 1000;
  let row = 0;
  let count = 0;
  /** A failure that the next lines may explain. */
  let failure: LogMessage | undefined;

  function advanceClock({ atMs, knownBy }: Timestamp): void {
    if (atMs - lastMs >= shortestMs) log.silences.push({ fromMs: lastMs, toMs: atMs });
    if (log.silences.length > maxSilences) {
      shortestMs *= 2;
      log.silences = log.silences.filter(({ fromMs, toMs }) => toMs - fromMs >= shortestMs);
    }
    if (!(span.fromMs <= atMs)) span.fromMs = atMs;
    if (!(span.toMs >= atMs)) span.toMs = atMs;
    if (log.knownBy !== 'zone') log.knownBy = knownBy;
    lastMs = atMs;
  }

  function addMessage(message: LogMessage): void {
    const last = log.messages.at(-1);
    if (message.kind === 'active' && last?.kind === 'active' && last.session === message.session) return;
    if (message.kind === 'paused' && message.pausedMs! < shortestPauseMs) return;
    row = message.kind === 'failed' || message.kind === 'connecting' || message.kind === 'handshake' ? row + 1 : 0;
    if (row <= maxInRow) log.messages.push(message);
    else if (message.kind === 'failed') log.messages.findLast(({ kind }) => kind === 'failed')!.repeats++;
  }

  return {
    log,
    /** @param line without its timestamp. A line that has none gets the previous line's. */
    read(line: string, stamp: Timestamp | undefined): void {
      if (stamp) advanceClock(stamp);
      const isSkipped = ++count > manyLines && !matters(lastMs);
      log.isPartial ||= isSkipped;
      const isCandidate = mayBeMessage(line);
      if (!isCandidate && !failure && (isSkipped || !mayBeWork.test(line))) return;
      const text = line.startsWith('{') ? textOfJson(line) : line;
      const continues = isContinuation.test(text) || (!stamp && !Number.isNaN(lastMs) && !isMessage.test(text));
      const message = isCandidate ? parseMessage(text, lastMs) : undefined;
      if (failure && continues && (!message || /^(?:failed|timedOut)$/.test(message.kind)))
        return explain(failure, message, text);
      // The exception reports the expiry itself, so no connection was lost here.
      if (failure && continues && message?.kind === 'expired')
        log.messages = log.messages.filter((other) => other !== failure);
      failure = message?.kind === 'failed' ? message : undefined;
      if (message) return addMessage(message);
      if (isContinuation.test(text) || Number.isNaN(lastMs) || isSkipped || isLibrary.test(text)) return;
      const kind = workIn(text);
      if (kind) log.work.push({ atMs: lastMs, kind, text: log.work.length < manyQuotes ? quoted(text) : '', file });
    },
  };
}

/** The exception below a failure says more about it. */
function explain(failure: LogMessage, message: LogMessage | undefined, text: string): void {
  if (failure.why === 'unknown')
    failure.why = message?.kind === 'timedOut' ? 'silent' : (message?.why ?? reasonIn(text));
  failure.silentMs ??= message?.silentMs;
  if (message?.kind === 'failed') failure.text = message.text;
}
