/** Collects the ERROR and FATAL records about ZooKeeper that no pattern recognises, so that an answer can quote them. */
import type { LogLines, UnknownError, UnknownErrors } from './client-log.ts';
import { mergeLines } from './findings.ts';
import { namesZooKeeper, quoted } from './messages.ts';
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

const zooKeeperTerms = /Keeper(?:Ex|Err)|KEEPER_|Coordination::|Z[Kk][A-Z][a-z]|\b[Zz][Nn]ode|phemeral (?:node|at \/)/;
const isAboutZooKeeper = (text: string): boolean => namesZooKeeper.test(text) || zooKeeperTerms.test(text);
/** The line of a stack trace that names the exception, in Java, Python or JavaScript. */
const exception = /^\s*(?:Caused by: )?[\w$.]*(?:[Ee]xception|Error)[\w$.]*(?::|\s*$)/;

/** How many different errors are kept of each level. Further ones are only counted. */
const mostKept = 20;

/** Records that differ only in numbers and ids say the same. */
export const likenessOf = ({ text }: LogLines): string =>
  text.replace(/[\da-fx]+/g, (run) => (/\d/.test(run) ? '0' : run));

interface ErrorRecord {
  line: string;
  isFatal: boolean;
  quote?: UnknownError;
}

export class UnknownErrorReader {
  readonly #errors = new Map<string, UnknownError>();
  readonly #fatals = new Map<string, UnknownError>();
  readonly #lineOf: (text: string) => LogLines;
  #count = 0;
  /** The current record, if it is an error. It gets a `quote` once one of its lines mentions ZooKeeper. */
  #record: ErrorRecord | undefined;

  constructor(lineOf: (text: string) => LogLines) {
    this.#lineOf = lineOf;
  }

  /**
   * Reads a line that no pattern explains.
   * @param line `whole` without its timestamp.
   * @param head the line that has the timestamp, and the logger's name.
   */
  read(line: string, whole: string, head: string): void {
    if (this.#record && exception.test(line)) {
      if (!this.#record.quote && !isAboutZooKeeper(line)) return;
      this.#record.quote ??= this.#quote(this.#record);
      this.#record.quote.text += ` … ${quoted(line)}`;
      return this.endRecord();
    }
    const level = levelOf(line, whole);
    if (level === undefined) return;
    const isFatal = fatalLevel.test(level);
    const isInStackTrace = whole !== head && exception.test(line);
    if (isInStackTrace || !(isFatal || errorLevel.test(level))) return;
    this.endRecord();
    this.#record = { line, isFatal };
    // `java.util.logging` names the logger in the line above.
    const isRelevant = isAboutZooKeeper(whole) || (line.startsWith('SEVERE: ') && isAboutZooKeeper(head));
    if (isRelevant) this.#record.quote = this.#quote(this.#record);
  }

  #quote({ line, isFatal }: ErrorRecord): UnknownError {
    const text = (textOf(line) || line).replace(/[\t\r\n]+/g, ' ');
    return Object.assign(this.#lineOf(text), { isFatal });
  }

  endRecord(): void {
    const error = this.#record?.quote;
    this.#record = undefined;
    if (!error) return;
    this.#count++;
    const kept = error.isFatal ? this.#fatals : this.#errors;
    const key = likenessOf(error);
    const alike = kept.get(key);
    if (alike || kept.size < mostKept) kept.set(key, alike ? mergeLines(alike, error) : error);
  }

  finish(): UnknownErrors {
    this.endRecord();
    return { count: this.#count, kept: [...this.#fatals.values(), ...this.#errors.values()] };
  }
}

export function joinUnknownErrors(parts: readonly UnknownErrors[]): UnknownErrors {
  return { count: parts.reduce((sum, { count }) => sum + count, 0), kept: parts.flatMap(({ kept }) => kept) };
}
