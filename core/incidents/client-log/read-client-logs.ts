import { groupBy } from '../../collections/group-by.ts';
import type { TimeRange } from '../ephemeral.ts';
import type { ClientLog, ClockCorrection, LogFile, LogMessage, ReadOptions, ServedSession } from './client-log.ts';
import { clockCorrection } from './clock-offset.ts';
import { readSessions } from './sessions.ts';
import { formatFirst } from '../../text/sentence.ts';
import { type ProcessLog, ProcessReader } from './process-reader.ts';
import { timestampReader } from './timestamps.ts';
import { joinUnknownErrors } from './unknown-errors.ts';
import { headingOf, sourceOfJson, unwrap, unwrapAfterTimestamp, joinJsonRecords } from './unwrap.ts';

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
  const parts = files
    .flatMap((file) => [...readFile(file, options, offMs)])
    .flatMap(([source, own]) =>
      byProcess(own).map((logs, at) => ({ logs, source, key: at === 0 ? source : `${source || name} (${at + 1})` })),
    );
  const processes = groupBy(parts, ({ key }) => key);
  const [first = `${name}’s log`, ...others] = new Set(files.flatMap(({ file }) => file ?? []));
  const title = others.length === 0 ? first : `${first} (with ${formatFirst(others, 2)})`;
  return [...processes].map(([key, own]) => {
    const logs = own.flatMap((part) => part.logs);
    const names =
      processes.size === 1
        ? { name, title }
        : { name: key || name, title: `${own[0]!.source || 'A part'} of ${title}` };
    return { log: clientLogOf(names, logs, options), isPartial: logs.some(({ isPartial }) => isPartial) };
  });
}

type Names = Pick<ClientLog, 'name' | 'title'>;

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
function readFile({ name, lines, file }: LogFile, options: ReadOptions, offMs: number): Map<string, ProcessLog[]> {
  const { around = [], openedMs, aheadMs } = options;
  const nearMs = around.at(-1)?.toMs ?? (openedMs?.size ? Math.max(...openedMs.values()) : options.nearMs);
  const matters = (atMs: number) => around.some(({ fromMs, toMs }) => atMs - offMs >= fromMs && atMs - offMs <= toMs);
  const stampReaders = new Map<string, ReturnType<typeof timestampReader>>();
  const readers = new Map<string, ProcessReader>();
  const found = new Map<string, ProcessLog[]>();
  let last = '';
  let heading: string | undefined;
  for (const raw of joinJsonRecords(lines())) {
    const { source: pod = heading, text: line } = unwrap(raw.length > longestLine ? raw.slice(0, longestLine) : raw);
    const next = headingOf(line);
    heading = next ?? heading;
    if (line === '' || next !== undefined) continue;
    let readTimestamp = stampReaders.get(pod ?? '');
    if (!readTimestamp) stampReaders.set(pod ?? '', (readTimestamp = timestampReader({ nearMs, aheadMs })));
    const stamp = readTimestamp(line);
    const isJson = line.startsWith('{');
    const rest = stamp && !isJson ? unwrapAfterTimestamp(line.slice(stamp.end)) : { source: undefined, text: line };
    const source = pod ?? (isJson ? sourceOfJson(line) : rest.source) ?? (stamp ? '' : last);
    let reader = readers.get(source);
    if (!reader || (stamp && stamp.atMs < reader.log.span.toMs - jumpMs)) {
      reader = new ProcessReader(matters, file, `${file ?? name}${source && ` (${source})`}`);
      readers.set(source, reader);
      found.set(source, [...(found.get(source) ?? []), reader.log]);
    }
    reader.read(rest.text, stamp, line);
    last = source;
  }
  return found;
}

function clientLogOf(names: Names, parts: readonly ProcessLog[], options: ReadOptions): ClientLog {
  const inOrder = withoutCopies(parts).sort((a, b) => a.span.fromMs - b.span.fromMs);
  const knownBy = inOrder.find((log) => log.knownBy !== 'none')?.knownBy ?? 'none';
  const { sessions } = readSessions(
    distinct(inOrder, ({ messages }) => messages),
    hasDates(inOrder),
  );
  const log = joinParts(names, inOrder, clockCorrection(sessions, knownBy, options) ?? { knownBy, offMs: 0 });
  const clock = options.correctionOf?.(log);
  return clock ? joinParts(names, inOrder, clock) : log;
}

const hasDates = (logs: readonly ProcessLog[]): boolean => logs.some(({ knownBy }) => knownBy !== 'none');

function joinParts(names: Names, inOrder: readonly ProcessLog[], clock: ClockCorrection): ClientLog {
  const logs = clock.offMs === 0 ? inOrder : inOrder.map((log) => shifted(log, clock.offMs));
  const messages = distinct(logs, (log) => log.messages);
  const findings = distinct(logs, (log) => [...log.findings.values()].flat());
  const { entries, ...sessions } = readSessions(messages, hasDates(logs));
  return {
    ...sessions,
    ...names,
    clock,
    pauses: messages.filter(({ kind }) => kind === 'paused'),
    askedTimeoutsMs: messages.flatMap(({ kind, timeoutMs }) => (kind === 'clientCreated' ? [timeoutMs!] : [])),
    created: messages.flatMap(({ path }) => path ?? []),
    covers: logs.map(({ span }) => span).filter(({ fromMs }) => !Number.isNaN(fromMs)),
    silences: [
      ...new Map(logs.flatMap(({ silences }) => silences).map((silence) => [silence.fromMs, silence])).values(),
    ],
    entries: [...entries, ...distinct(logs, ({ work }) => work)].sort((a, b) => a.atMs - b.atMs),
    mentionsWrites: logs.some(({ work }) => work.some(({ kind }) => kind === 'wrote')),
    served: servedIn(messages),
    findings,
    unknownErrors: joinUnknownErrors(logs.map(({ unknownErrors }) => unknownErrors.finish())),
    isRecognised: findings.length > 0 || messages.some(({ isCertain }) => isCertain),
    excerpt: logs
      .flatMap(({ firstLines, firstErrors }) => (firstErrors.length > 0 ? firstErrors : firstLines))
      .join('\n'),
  };
}

/** The same file may have been opened twice, or beside a copy that was taken earlier. Only the longest one is kept. */
function withoutCopies(logs: readonly ProcessLog[]): ProcessLog[] {
  const isCopyOf = (copy: ProcessLog, log: ProcessLog): boolean =>
    copy.firstLines.every((line, at) => line === log.firstLines[at]) &&
    copy.messages.every(({ text }, at) => text === log.messages[at]?.text) &&
    !(copy.span.toMs > log.span.toMs);
  return logs.filter(
    (log, at) => !logs.some((other, otherAt) => isCopyOf(log, other) && (otherAt < at || !isCopyOf(other, log))),
  );
}

/** Files may overlap in part, such as a log and an excerpt of it. An entry that is in both counts once. */
function distinct<Entry extends { atMs: number; text: string }>(
  logs: readonly ProcessLog[],
  entriesOf: (log: ProcessLog) => readonly Entry[],
): Entry[] {
  const keyOf = ({ atMs, text }: Entry) => `${atMs} ${text}`;
  const known = new Set<string>();
  return logs.flatMap((log, at) => {
    const fresh = known.size === 0 ? entriesOf(log) : entriesOf(log).filter((entry) => !known.has(keyOf(entry)));
    const nextMs = logs[at + 1]?.span.fromMs ?? Infinity;
    for (const entry of fresh) if (entry.atMs >= nextMs) known.add(keyOf(entry));
    return fresh;
  });
}

function shifted(log: ProcessLog, byMs: number): ProcessLog {
  const moved = ({ fromMs, toMs }: TimeRange): TimeRange => ({ fromMs: fromMs - byMs, toMs: toMs - byMs });
  const lines = <T extends { atMs: number; lastMs: number }>(own: T): T => ({ ...at(own), lastMs: own.lastMs - byMs });
  const at = <T extends { atMs: number }>(entry: T): T => ({ ...entry, atMs: entry.atMs - byMs });
  return {
    ...log,
    span: moved(log.span),
    silences: log.silences.map(moved),
    messages: log.messages.map(lines),
    work: log.work.map(at),
    findings: new Map([...log.findings].map(([kind, runs]) => [kind, runs.map(lines)])),
  };
}

function servedIn(messages: readonly LogMessage[]): ServedSession[] {
  const served = new Map<string, ServedSession>();
  for (const message of messages) {
    const { kind, session, address, timeoutMs, atMs } = message;
    if (session === undefined || !kind.startsWith('server')) continue;
    const entry = served.get(session) ?? { session, address, timeoutMs };
    entry.address ??= address;
    entry.timeoutMs ??= timeoutMs;
    if (kind === 'serverClosed') entry.hungUpMs = atMs;
    if (kind === 'serverExpired') entry.expiry = message;
    if (kind === 'serverEnded') entry.ending = message;
    served.set(session, entry);
  }
  return [...served.values()];
}
