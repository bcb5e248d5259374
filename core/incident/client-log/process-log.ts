import type { ClockCorrection, LogEntry, LogInterval } from './client-log.ts';
import { maySay, quoted, reasonIn, type LogMessage, saidIn } from './said.ts';
import type { Timestamp } from './stamps.ts';
import { textOfJson } from './unwrap.ts';
import { mayBeWork, workIn } from './work.ts';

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
    if (said.is === 'speaks' && last?.is === 'speaks' && last.session === said.session) return;
    if (said.is === 'pauses' && said.pausedMs! < shortestPauseMs) return;
    row = said.is === 'fails' || said.is === 'dials' || said.is === 'greets' ? row + 1 : 0;
    if (row <= mostInRow) log.said.push(said);
    else if (said.is === 'fails') log.said.findLast(({ is }) => is === 'fails')!.more++;
  }

  return {
    log,
    /** @param line without its time. One that has none was written at the last time or later. */
    read(line: string, stamp: Timestamp | undefined): void {
      if (stamp) pass(stamp);
      const isSkipped = ++count > manyLines && !matters(lastMs);
      log.isPartial ||= isSkipped;
      const says = maySay(line);
      if (!says && !failure && (isSkipped || !mayBeWork.test(line))) return;
      const text = line.startsWith('{') ? textOfJson(line) : line;
      const belongs = isMore.test(text) || (!stamp && !Number.isNaN(lastMs) && !isMessage.test(text));
      const said = says ? saidIn(text, lastMs) : undefined;
      if (failure && belongs && (!said || /^(?:fails|timesOut)$/.test(said.is))) return explain(failure, said, text);
      // An exception that is the verdict itself: no connection was lost here.
      if (failure && belongs && said?.is === 'expires') log.said = log.said.filter((message) => message !== failure);
      failure = said?.is === 'fails' ? said : undefined;
      if (said) return addSaid(said);
      if (isMore.test(text) || Number.isNaN(lastMs) || isSkipped || isLibrary.test(text)) return;
      const is = workIn(text);
      if (is) log.work.push({ atMs: lastMs, is, text: log.work.length < manyQuotes ? quoted(text) : '', file });
    },
  };
}

/** The exception below a failure says more about it. */
function explain(failure: LogMessage, said: LogMessage | undefined, text: string): void {
  if (failure.why === 'unsaid') failure.why = said?.is === 'timesOut' ? 'silent' : (said?.why ?? reasonIn(text));
  failure.silentMs ??= said?.silentMs;
  if (said?.is === 'fails') failure.text = said.text;
}
