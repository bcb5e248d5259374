import type { TimeRange } from '../ephemeral.ts';
import type { LogFinding, LogEntry, LogLines, LogMessage } from './client-log.ts';
import type { FindingKind } from './explain-finding.ts';
import { addFinding, findingIn, mayBeFinding, mergeLines } from './findings.ts';
import { mayBeMessage, parseMessage, quoted, quotedRecord, reasonIn } from './messages.ts';
import type { Timestamp } from './timestamps.ts';
import { retryWithinMs } from './same-outage.ts';
import { UnknownErrorReader } from './unknown-errors.ts';
import { textOf } from './unwrap.ts';
import { mayBeWork, workIn } from './work.ts';

/** The relevant lines that one process wrote to one file. */
export interface ProcessLog {
  span: TimeRange;
  silences: TimeRange[];
  knownBy: Timestamp['knownBy'];
  messages: LogMessage[];
  findings: Map<FindingKind, LogFinding[]>;
  unknownErrors: UnknownErrorReader;
  work: LogEntry[];
  firstLines: string[];
  firstErrors: string[];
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
/** After this many lines about attempts in a row, those that say the same are merged. */
const maxInRow = 60;

const attemptKinds = new Set<LogMessage['kind']>(['failed', 'connecting', 'reached']);
/** An error that also has the words of such a message, as in “…, closing ZooKeeper client”, is still unexplained. */
const routineKinds = new Set<LogMessage['kind']>(['connecting', 'connected', 'reached', 'closing']);
const excerptLines = 20;
const sampledLines = 20_000;
const isError = /\b(?:WARN|WARNING|ERROR|FATAL|SEVERE)\b|Exception|[Ee]rror|^[WEF]\d{4} /;

/** Collects what matters from one process's lines, in bounded memory. */
export class ProcessReader {
  readonly log: ProcessLog = {
    span: { fromMs: NaN, toMs: NaN },
    silences: [],
    knownBy: 'none',
    messages: [],
    findings: new Map(),
    unknownErrors: new UnknownErrorReader((text) => this.#lineOf(text)),
    work: [],
    firstLines: [],
    firstErrors: [],
    isPartial: false,
  };
  readonly #matters: (atMs: number) => boolean;
  readonly #file: string | undefined;
  readonly #place: string;
  #lastMs = NaN;
  #shortestMs = 1000;
  #row = 0;
  #count = 0;
  /** The first line of the current record, with its timestamp. */
  #head = '';
  #stamp: Timestamp | undefined;
  /** A stack trace repeats its exception, which is still one finding. */
  #hasFinding = false;
  /** A failure that the next lines may explain. */
  #failure: LogMessage | undefined;

  /** @param matters whether to keep work at this time in a very long log. */
  constructor(matters: (atMs: number) => boolean, file: string | undefined, place: string) {
    this.#place = place;
    this.#matters = matters;
    this.#file = file;
  }

  /** @param line `whole` without its timestamp. A line that has none gets the previous line's. */
  read(line: string, stamp: Timestamp | undefined, whole: string): void {
    if (stamp) this.#advanceClock(stamp);
    if ((stamp ?? !this.#stamp) && !isContinuation.test(line)) this.#startRecord(whole, stamp);
    const isSkipped = ++this.#count > manyLines && !this.#matters(this.#lastMs);
    this.log.isPartial ||= isSkipped;
    if (this.#count <= sampledLines) this.#sample(whole);
    const isFinding = mayBeFinding.test(line) && this.#readFinding(line);
    const message = mayBeMessage(line) ? this.#messageIn(textOf(line), stamp !== undefined) : undefined;
    // Words that any program may log explain nothing unless other lines show that they are about ZooKeeper.
    const isExplained = isFinding || (message !== undefined && message.isCertain && !routineKinds.has(message.kind));
    this.log.unknownErrors.read({ line, whole, head: this.#head, isExplained });
    if (!message && !this.#failure && (isSkipped || !mayBeWork.test(line))) return;
    const text = textOf(line);
    // A server's pause is a finding, and mustn't be taken for the client's.
    if (isFinding && message?.kind === 'paused') return;
    const continues = isContinuation.test(text) || (!stamp && !Number.isNaN(this.#lastMs) && !isMessage.test(text));
    if (continues && this.#explainsFailure(message, text)) return;
    this.#failure = message?.kind === 'failed' ? message : undefined;
    if (message) this.#addMessage(message);
    else if (!isSkipped) this.#readWork(text);
  }

  #messageIn(text: string, hasOwnTime: boolean): LogMessage | undefined {
    return parseMessage(text, this.#lineOf(text), hasOwnTime);
  }

  #startRecord(whole: string, stamp: Timestamp | undefined): void {
    this.#head = whole;
    this.#stamp = stamp;
    this.#hasFinding = false;
  }

  #advanceClock({ atMs, knownBy }: Timestamp): void {
    const { log } = this;
    if (atMs - this.#lastMs >= this.#shortestMs) log.silences.push({ fromMs: this.#lastMs, toMs: atMs });
    if (log.silences.length > maxSilences) {
      this.#shortestMs *= 2;
      log.silences = log.silences.filter(({ fromMs, toMs }) => toMs - fromMs >= this.#shortestMs);
    }
    if (!(log.span.fromMs <= atMs)) log.span.fromMs = atMs;
    if (!(log.span.toMs >= atMs)) log.span.toMs = atMs;
    if (log.knownBy !== 'zone') log.knownBy = knownBy;
    this.#lastMs = atMs;
  }

  #sample(line: string): void {
    const { firstLines, firstErrors } = this.log;
    if (firstLines.length < excerptLines) firstLines.push(quoted(line));
    if (firstErrors.length < excerptLines && isError.test(line)) firstErrors.push(quoted(line));
  }

  /** @returns whether the line names a problem. */
  #readFinding(line: string): boolean {
    const finding = findingIn(textOf(line), this.#head, this.#lineOf);
    if (!finding || this.#hasFinding) return finding !== undefined;
    this.#hasFinding = true;
    addFinding(this.log.findings, finding);
    return true;
  }

  readonly #lineOf = (text: string): LogLines => {
    const atMs = this.#lastMs;
    const written = this.#stamp && quoted(this.#head.slice(this.#stamp.from, this.#stamp.end));
    // oxlint-disable-next-line no-restricted-globals -- calendar arithmetic, which reads no clock
    const time = written && /^[\d.,]+$/.test(written) ? new Date(atMs).toISOString() : written;
    return { count: 1, atMs, lastMs: atMs, time, lastTime: time, file: this.#place, text: quotedRecord(text) };
  };

  /** @returns whether a continuation line only adds to the failure above it. */
  #explainsFailure(message: LogMessage | undefined, text: string): boolean {
    const failure = this.#failure;
    if (!failure) return false;
    if (!message || message.kind === 'failed' || message.kind === 'timedOut') {
      explain(failure, message, text);
      return true;
    }
    // The exception reports the expiry itself, so no connection was lost here.
    if (message.kind === 'expired' && this.log.messages.at(-1) === failure) this.log.messages.pop();
    return false;
  }

  #addMessage(message: LogMessage): void {
    const { messages } = this.log;
    const { kind } = message;
    const last = messages.at(-1);
    if (kind === 'active' && last?.kind === 'active' && last.session === message.session) return;
    if (kind === 'paused' && message.pausedMs < shortestPauseMs) return;
    // Only now is the previous message complete: its reason may have been in the lines below it.
    if (last && this.#row > maxInRow) mergeLast(messages, last);
    // Merging across a quiet time would hide that an outage may have ended.
    const isAfterQuiet = last !== undefined && message.atMs - last.lastMs > retryWithinMs;
    this.#row = attemptKinds.has(kind) && !isAfterQuiet ? this.#row + 1 : 0;
    messages.push(message);
  }

  #readWork(text: string): void {
    if (isContinuation.test(text) || Number.isNaN(this.#lastMs) || isLibrary.test(text)) return;
    const { work } = this.log;
    const kind = workIn(text);
    if (kind)
      work.push({ atMs: this.#lastMs, kind, text: work.length < manyQuotes ? quoted(text) : '', file: this.#file });
  }
}

/** Merges the last message into a recent one that says the same, if there is one. */
function mergeLast(messages: LogMessage[], last: LogMessage): void {
  const fields = ['kind', 'why', 'session', 'isSecondhand', 'isCertain'] as const;
  const recent = messages.slice(-maxInRow, -1).findLast((other) => fields.every((key) => other[key] === last[key]));
  if (recent) Object.assign(recent, mergeLines(recent, messages.pop()!));
}

/** The exception below a failure says more about it. */
function explain(failure: LogMessage, message: LogMessage | undefined, text: string): void {
  if (failure.why === 'unknown')
    failure.why = message?.kind === 'timedOut' ? 'silent' : (message?.why ?? reasonIn(text));
  failure.silentMs ??= message?.silentMs;
  if (message?.kind === 'failed') failure.text = message.text;
}
