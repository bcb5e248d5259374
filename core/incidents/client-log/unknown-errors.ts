/** Collects the errors and stack traces about ZooKeeper that no pattern recognises, so that an answer can quote them. */
import type { LogLines, UnknownError, UnknownErrors } from './client-log.ts';
import { mergeLines } from './findings.ts';
import { namesZooKeeper, quoted } from './messages.ts';
import { announcesCause, mayStartStack, type StackLine, stackLineOf, zooKeeperCodeIn } from './stack-trace.ts';
import { textOf } from './unwrap.ts';

/** A fast pre-filter for `levelOf`. */
const mayBeError = /ERR|FATAL|SEVERE|CRIT|rror|atal|ritical|in thread|level": ?[56]0/;
const levels = 'trace|debug|info|information|notice|warn|warning|err|error|severe|crit|critical|fatal';
const levelField = /"(?:log\.|@)?(?:l|level|level_?name|severity)":\s*"?(\w+)/i;
const levelInCapitals = new RegExp(String.raw`(?:\b|ZOO_)(${levels.toUpperCase()})\b`);
/** In lower case, a level needs punctuation to tell it from prose: `<Error>`, `[error]`, `level=error`, `error:`. */
const markedLevel = new RegExp(String.raw`(?:[<[\t]|level="?|^\W*(?=\w+:))(${levels})\b`, 'i');
const glogLevel = /^([IWEF])\d{4,8} /;

/** @returns the first level in the line, since its message may have such words too. */
function levelOf(line: string, whole: string): string | undefined {
  const glog = glogLevel.exec(whole);
  if (glog) return glog[1];
  if (!mayBeError.test(whole)) return undefined;
  if (line.trimStart().startsWith('Exception in thread ')) return 'fatal';
  const matches = [levelInCapitals.exec(whole), markedLevel.exec(whole)].filter((match) => match !== null);
  return (levelField.exec(whole) ?? matches.sort((a, b) => a.index - b.index)[0] ?? markedLevel.exec(line))?.[1];
}

/** The numbers are those of pino and bunyan. */
const errorLevel = /^(?:e|err|error|severe|50)$/i;
const fatalLevel = /^(?:f|fatal|crit|critical|60)$/i;

function errorLevelOf(line: string, whole: string): 'fatal' | 'error' | undefined {
  const level = levelOf(line, whole) ?? '';
  if (fatalLevel.test(level)) return 'fatal';
  return errorLevel.test(level) ? 'error' : undefined;
}

const warning = /\bwarn(?:ing)?\b/i;
const info = /\bINFO\b/;
const debugging = /\b(?:DEBUG|TRACE)\b/;
const paddedLevel = new RegExp(String.raw`^(?!\s*(?:at|File) ).{0,80}?[\s[<](?:${levels})[\s\]>:]`, 'i');

const zooKeeperTerms = /Keeper(?:Ex|Err)|KEEPER_|Coordination::|Z[Kk][A-Z][a-z]|\b[Zz][Nn]ode|phemeral (?:node|at \/)/;
const isAboutZooKeeper = (text: string): boolean => namesZooKeeper.test(text) || zooKeeperTerms.test(text);

/** How many different errors are kept of each level. Further ones are only counted. */
const mostKept = 20;

/** Records that differ only in numbers and ids say the same. */
export const likenessOf = ({ text }: Pick<LogLines, 'text'>): string =>
  text.replace(/[\da-fx]+/g, (run) => (/\d/.test(run) ? '0' : run));

/** A line that reports an error, or the line above any other stack trace, with the stack trace below it. */
interface ErrorRecord {
  line: string;
  level: 'fatal' | 'error' | 'lower';
  /** The lines that name the first exception, the first one about ZooKeeper, and the last one of the chain. */
  exceptions: { first?: string; own?: string; last?: string };
  /** Present once the record is tied to ZooKeeper. */
  quote?: UnknownError;
  /** Whether only its frames tie it. It is then left out if a pattern explains any of its lines. */
  isTiedByFrames?: boolean;
  isExplained: boolean;
  /** What its stack trace has had last. */
  latest?: StackLine;
  /** In a Python traceback, whose exception comes after the frames and may have any name. */
  awaitsException?: boolean;
}

/** A line as the reader gets it. */
interface ReadLine {
  /** `whole` without its timestamp. */
  line: string;
  whole: string;
  /** The line that has the timestamp, and the logger's name. */
  head: string;
  /** Whether a pattern explains it. */
  isExplained: boolean;
}

export class UnknownErrorReader {
  readonly #errors = new Map<string, UnknownError>();
  readonly #fatals = new Map<string, UnknownError>();
  readonly #lineOf: (text: string) => LogLines;
  #count = 0;
  #record: ErrorRecord | undefined;
  /** The last line outside any record. A stack trace may follow it. */
  #above: ReadLine | undefined;

  constructor(lineOf: (text: string) => LogLines) {
    this.#lineOf = lineOf;
  }

  read(read: ReadLine): void {
    const { line, whole, head, isExplained } = read;
    // A chain of Python's tracebacks has blank lines in it.
    if (this.#record && line.trim() === '') return;
    const kind = this.#record || mayStartStack.test(line) ? this.#stackLineOf(read) : undefined;
    if (kind) return this.#readStack(read, kind);
    const level = isExplained ? undefined : errorLevelOf(line, whole);
    // Any other line without a timestamp may be the rest of a long message.
    if (this.#record && !level && whole !== head) return void (this.#record.isExplained ||= isExplained);
    this.#endRecord();
    this.#above = read;
    if (!level) return;
    this.#record = { line, level, exceptions: {}, isExplained };
    // `java.util.logging` names the logger in the line above.
    if (isAboutZooKeeper(whole) || (line.startsWith('SEVERE: ') && isAboutZooKeeper(head))) this.#tie(this.#record);
  }

  #stackLineOf({ line, whole }: ReadLine): StackLine | undefined {
    const kind = stackLineOf(line);
    // A log's own columns may be padded.
    if (kind === 'frame') return line !== whole && paddedLevel.test(line) ? undefined : kind;
    const { awaitsException, latest } = this.#record ?? {};
    return kind ?? (awaitsException && latest === 'frame' && /^ ?[\w.]+(?::|$)/.test(line) ? 'exception' : undefined);
  }

  #readStack(read: ReadLine, kind: StackLine): void {
    const { line, isExplained } = read;
    const record = this.#recordFor(read, kind);
    record.latest = kind;
    record.isExplained ||= isExplained && kind !== 'frame';
    if (kind === 'start') record.awaitsException = true;
    else if (kind === 'frame') {
      const code = record.quote ? undefined : zooKeeperCodeIn(line);
      // A server's warnings with a stack trace are routine.
      if (code === 'client' || (code && record.level !== 'lower')) this.#tie(record, true);
    } else if (!announcesCause(line)) {
      record.awaitsException = false;
      const { exceptions } = record;
      exceptions.last = quoted(line);
      exceptions.first ??= exceptions.last;
      if (isExplained || record.level === 'lower' || !isAboutZooKeeper(line)) return;
      exceptions.own ??= exceptions.last;
      this.#tie(record);
    }
  }

  /** An uncaught exception has no line above it, and may follow another one's stack trace. */
  #recordFor({ line, whole, head, isExplained }: ReadLine, kind: StackLine): ErrorRecord {
    const record = this.#record;
    const isComplete = record?.latest === (kind === 'start' ? 'exception' : 'frame') && !record.awaitsException;
    const isAnother =
      (kind === 'start' || kind === 'exception') && (isComplete || (kind === 'start' && record?.latest === 'frame'));
    // A line such as “error: …” is a record of its own, whatever came before it.
    const level = kind === 'exception' && whole === head && !isExplained ? errorLevelOf(line, whole) : undefined;
    if (record && !isAnother && !(level && record.latest && !record.awaitsException)) return record;
    const above = record || level ? undefined : this.#above;
    this.#endRecord();
    this.#above = undefined;
    const isBelowWarning = above !== undefined && warning.test(above.whole);
    return (this.#record = {
      line: isBelowWarning ? above.line : '',
      level: level ?? 'lower',
      exceptions: {},
      isExplained:
        above !== undefined && (debugging.test(above.whole) || (above.isExplained && !info.test(above.whole))),
    });
  }

  #tie(record: ErrorRecord, isTiedByFrames = false): void {
    const text = (textOf(record.line) || record.line).replace(/[\t\r\n]+/g, ' ');
    record.quote ??= Object.assign(this.#lineOf(text), { isFatal: record.level === 'fatal' });
    record.isTiedByFrames = isTiedByFrames;
  }

  #endRecord(): void {
    const record = this.#record;
    this.#record = undefined;
    if (!record?.quote || (record.isTiedByFrames && record.isExplained)) return;
    const { quote: error, exceptions } = record;
    const parts = new Set([error.text, exceptions.first, exceptions.own, exceptions.last]);
    error.text = [...parts].filter(Boolean).join(' … ');
    if (error.text === '') return;
    this.#count++;
    const kept = error.isFatal ? this.#fatals : this.#errors;
    const key = likenessOf(error);
    const alike = kept.get(key);
    if (alike || kept.size < mostKept) kept.set(key, alike ? mergeLines(alike, error) : error);
  }

  finish(): UnknownErrors {
    this.#endRecord();
    return { count: this.#count, kept: [...this.#fatals.values(), ...this.#errors.values()] };
  }
}

export function joinUnknownErrors(parts: readonly UnknownErrors[]): UnknownErrors {
  return { count: parts.reduce((sum, { count }) => sum + count, 0), kept: parts.flatMap(({ kept }) => kept) };
}
