import type { ClientLog, LogEntry, LogFile, ReadOptions, Served, LogInterval, ClockCorrection } from './client-log.ts';
import { clockBy } from './clock-offset.ts';
import { reconstructSessions } from './sessions.ts';
import { type LogMessage, mayBeMessage, quoted, reasonIn, parseMessage } from './messages.ts';
import { timestampReader, type Timestamp } from './timestamps.ts';
import { headingOf, sourceOfJson, unwrap, unwrapMore, wholeRecords, textOfJson } from './unwrap.ts';
import { mayBeWork, workIn } from './work.ts';

/**
 * Reads logs of programs that use ZooKeeper, line by line and with little memory.
 *
 * @returns what each process knew and did. A file with no line of any use has an entry, too, with nothing in it but what it covers.
 */
export function readClientLogs(files: readonly LogFile[], options: ReadOptions = {}): ClientLog[] {
  const names = [...new Set(files.map(({ name }) => name))];
  return names.flatMap((name) => {
    const own = files.filter((file) => file.name === name);
    const first = putTogether(name, own, options, 0);
    const off = first.find(({ log, isPartial }) => isPartial && log.clock.offMs !== 0)?.log.clock.offMs;
    // What was dropped was chosen by the wrong clock.
    return (off === undefined ? first : putTogether(name, own, options, off)).map(({ log }) => log);
  });
}

/** @param offMs how far the logs are ahead, as far as that is known. */
function putTogether(name: string, files: readonly LogFile[], options: ReadOptions, offMs: number) {
  const processes = new Map<string, ProcessLog[]>();
  for (const file of files)
    for (const [source, parts] of readFile(file, options, offMs))
      for (const [count, logs] of apart(parts).entries()) {
        const key = count === 0 ? source : `${source || name} (${count + 1})`;
        processes.set(key, [...(processes.get(key) ?? []), ...logs]);
      }
  return [...processes].map(([source, logs]) => ({
    log: clientLogOf(processes.size === 1 ? name : source || name, logs, options),
    isPartial: logs.some(({ isPartial }) => isPartial),
  }));
}

/**
 * Where the times of a log jump back, another file was appended: an older one of the same process, or, if both cover the same time, that of
 * another process, as `kubectl logs -l` prints them.
 */
function apart(parts: readonly ProcessLog[]): ProcessLog[][] {
  const processes: ProcessLog[][] = [];
  for (const part of parts) {
    const overlaps = ({ span }: ProcessLog) => span.fromMs < part.span.toMs && part.span.fromMs < span.toMs;
    const own = processes.find((logs) => !logs.some(overlaps));
    if (own) own.push(part);
    else processes.push([part]);
  }
  return processes;
}

/** What comes later in a line is data. */
const longestLine = 10_000;
/** Threads may write their lines a little out of order. */
const jumpMs = 60_000;

/** @returns by process, what it wrote; in several parts if times jump back. */
function readFile({ lines, file }: LogFile, options: ReadOptions, offMs: number): Map<string, ProcessLog[]> {
  const { around = [], openedMs } = options;
  const nearMs = around.at(-1)?.toMs ?? (openedMs?.size ? Math.max(...openedMs.values()) : options.nearMs);
  const near = { nearMs, aheadMs: options.aheadMs };
  const matters = (atMs: number) => around.some(({ fromMs, toMs }) => atMs - offMs >= fromMs && atMs - offMs <= toMs);
  const stampReaders = new Map<string, ReturnType<typeof timestampReader>>();
  const readers = new Map<string, ReturnType<typeof processReader>>();
  const found = new Map<string, ProcessLog[]>();
  let last = '';
  let heading: string | undefined;
  for (const raw of wholeRecords(lines())) {
    const { source: pod = heading, text: line } = unwrap(raw.length > longestLine ? raw.slice(0, longestLine) : raw);
    const next = headingOf(line);
    heading = next ?? heading;
    if (line === '' || next !== undefined) continue;
    const stampIn = stampReaders.get(pod ?? '') ?? timestampReader(near);
    if (!stampReaders.has(pod ?? '')) stampReaders.set(pod ?? '', stampIn);
    const stamp = stampIn(line);
    const isJson = line.startsWith('{');
    const rest = stamp && !isJson ? unwrapMore(line.slice(stamp.end)) : { source: undefined, text: line };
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
  const { sessions } = reconstructSessions(inOrder.flatMap(({ said }) => said));
  const clock = clockBy(sessions, knownBy, options) ?? { knownBy, offMs: 0 };
  const logs = clock.offMs === 0 ? inOrder : inOrder.map((log) => earlier(log, clock.offMs));
  const said = logs.flatMap((log) => log.said);
  const { entries, ...told } = reconstructSessions(said);
  return {
    ...told,
    name,
    clock,
    covers: logs.map(({ span }) => span).filter(({ fromMs }) => !Number.isNaN(fromMs)),
    silences: logs.flatMap(({ silences }) => silences),
    entries: [...entries, ...workOnce(logs)].sort((a, b) => a.atMs - b.atMs),
    mentionsWrites: logs.some(({ work }) => work.some(({ kind }) => kind === 'wrote')),
    served: servedIn(said),
    refusals: [...new Set(said.filter(({ kind }) => kind === 'serverRefused').map(({ text }) => text))],
  };
}

/** Files may overlap, as a copy does that was taken earlier: what is in both was done once. */
function workOnce(logs: readonly ProcessLog[]): LogEntry[] {
  const keyOf = ({ atMs, text }: LogEntry) => `${atMs} ${text}`;
  return logs.flatMap(({ work, span }, at) => {
    const before = logs.slice(0, at).filter((log) => log.span.toMs >= span.fromMs);
    const known = new Set(before.flatMap((log) => log.work.filter(({ atMs }) => atMs >= span.fromMs).map(keyOf)));
    return known.size === 0 ? work : work.filter((entry) => !known.has(keyOf(entry)));
  });
}

function earlier({ span, silences, said, work, ...log }: ProcessLog, byMs: number): ProcessLog {
  const moved = ({ fromMs, toMs }: LogInterval) => ({ fromMs: fromMs - byMs, toMs: toMs - byMs });
  const at = <T extends { atMs: number }>(entry: T) => ({ ...entry, atMs: entry.atMs - byMs });
  return { ...log, span: moved(span), silences: silences.map(moved), said: said.map(at), work: work.map(at) };
}

function servedIn(said: readonly LogMessage[]): Served[] {
  const served = new Map<string, Served>();
  for (const { kind, session, address, timeoutMs, atMs } of said) {
    if (session === undefined || (kind !== 'serverAccepted' && kind !== 'serverClosed' && kind !== 'serverExpired'))
      continue;
    const one = served.get(session) ?? { session, address, timeoutMs, hungUpMs: undefined, expiredMs: undefined };
    one.address ??= address;
    one.timeoutMs ??= timeoutMs;
    if (kind === 'serverClosed') one.hungUpMs = atMs;
    if (kind === 'serverExpired') one.expiredMs = atMs;
    served.set(session, one);
  }
  return [...served.values()];
}

/** What one process wrote into one file, as far as it matters. */
export interface ProcessLog {
  span: LogInterval;
  silences: LogInterval[];
  knownBy: Exclude<ClockCorrection['knownBy'], 'record'>;
  said: LogMessage[];
  work: LogEntry[];
  /** Whether the log was so long that work was left out. */
  isPartial: boolean;
}

/** A library's own lines at any level. */
const isLibrary =
  /org\.apache\.(?:zookeeper|curator)\b|\bClientCnxn\b|\bkazoo\.(?:client|protocol|handlers)|\bZOO_[A-Z]+@|\bo\.a\.(?:z|c)\./;
/** A line that belongs to the one before, though a collector has put a time before it. */
const isMore = /^(?:\s{2,}at |\s?\t|\s*Caused by|\s*(?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b)/;
/** `java.util.logging` writes the time into a line of its own. */
const isMessage = /^(?:SEVERE|WARNING|INFO|CONFIG|FINE|FINER|FINEST): /;
/** After so many lines, only work at times that matter is looked for; after so many entries, they are no longer quoted. */
const manyLines = 200_000;
const manyQuotes = 200_000;
/** Garbage collections are many, and most cost nobody a session. */
const shortestPauseMs = 1000;
const mostSilences = 10_000;
/** After so many failed attempts in a row, only their number is kept. */
const mostInRow = 60;

/** @param matters whether work at this time is to be kept when there is much of it. */
export function processReader(matters: (atMs: number) => boolean, file?: string) {
  const log: ProcessLog = {
    span: { fromMs: NaN, toMs: NaN },
    silences: [],
    knownBy: 'none',
    said: [],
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

  function pass({ atMs, knownBy }: Timestamp): void {
    if (atMs - lastMs >= shortestMs) log.silences.push({ fromMs: lastMs, toMs: atMs });
    if (log.silences.length > mostSilences) {
      shortestMs *= 2;
      log.silences = log.silences.filter(({ fromMs, toMs }) => toMs - fromMs >= shortestMs);
    }
    if (!(span.fromMs <= atMs)) span.fromMs = atMs;
    if (!(span.toMs >= atMs)) span.toMs = atMs;
    if (log.knownBy !== 'zone') log.knownBy = knownBy;
    lastMs = atMs;
  }

  function addSaid(said: LogMessage): void {
    const last = log.said.at(-1);
    if (said.kind === 'active' && last?.kind === 'active' && last.session === said.session) return;
    if (said.kind === 'paused' && said.pausedMs! < shortestPauseMs) return;
    row = said.kind === 'failed' || said.kind === 'connecting' || said.kind === 'handshake' ? row + 1 : 0;
    if (row <= mostInRow) log.said.push(said);
    else if (said.kind === 'failed') log.said.findLast(({ kind }) => kind === 'failed')!.repeats++;
  }

  return {
    log,
    /** @param line without its time. One that has none was written at the last time or later. */
    read(line: string, stamp: Timestamp | undefined): void {
      if (stamp) pass(stamp);
      const isSkipped = ++count > manyLines && !matters(lastMs);
      log.isPartial ||= isSkipped;
      const says = mayBeMessage(line);
      if (!says && !failure && (isSkipped || !mayBeWork.test(line))) return;
      const text = line.startsWith('{') ? textOfJson(line) : line;
      const belongs = isMore.test(text) || (!stamp && !Number.isNaN(lastMs) && !isMessage.test(text));
      const said = says ? parseMessage(text, lastMs) : undefined;
      if (failure && belongs && (!said || /^(?:failed|timedOut)$/.test(said.kind))) return explain(failure, said, text);
      // An exception that is the verdict itself: no connection was lost here.
      if (failure && belongs && said?.kind === 'expired') log.said = log.said.filter((message) => message !== failure);
      failure = said?.kind === 'failed' ? said : undefined;
      if (said) return addSaid(said);
      if (isMore.test(text) || Number.isNaN(lastMs) || isSkipped || isLibrary.test(text)) return;
      const kind = workIn(text);
      if (kind) log.work.push({ atMs: lastMs, kind, text: log.work.length < manyQuotes ? quoted(text) : '', file });
    },
  };
}

/** The exception below a failure says more about it. */
function explain(failure: LogMessage, said: LogMessage | undefined, text: string): void {
  if (failure.why === 'unknown') failure.why = said?.kind === 'timedOut' ? 'silent' : (said?.why ?? reasonIn(text));
  failure.silentMs ??= said?.silentMs;
  if (said?.kind === 'failed') failure.text = said.text;
}
