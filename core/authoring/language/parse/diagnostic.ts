/** Why a line is rejected. Code branches on these and never on a message, so messages can be reworded freely. */
export const diagnosticCodes = [
  // From parse/: the line is not a sentence of the language.
  'not-understood',
  'syntax', // a known slip with a message of its own, such as a missing comma
  'unknown-event',
  'uncheckable', // an `expect` line about something that can't be counted or observed
  'invalid-setting',
  'duplicate',
  'limit', // too long, too many or too often
  // From build/: the sentences parse, but don't fit together.
  'no-participants',
  'unknown-name',
  'invalid-action',
  'invalid-fault',
  'mixed-topics', // a participant is about something else than the first: a payment beside a lock
  'inapplicable', // an event, counter or setting that this run doesn't have
  'needs-payment', // the same, where a payment would have it
  'wrong-service', // the lock service lacks it, but has an equivalent
  // From suggest/, and `unsupported` from build/ too.
  'unsupported', // no sentence of the language says this
  'pasted', // a configuration or a log instead of sentences
] as const;

export type DiagnosticCode = (typeof diagnosticCodes)[number];

/** What is wrong with a line, and how to fix it. */
export interface Diagnostic {
  /** From 1. */
  line: number;
  code: DiagnosticCode;
  /** Without a final full stop. */
  message: string;
  /** A replacement for the whole line. */
  suggestion?: string;
  /** The suggestion replaces the whole text. */
  replacesText?: boolean;
  /** Hints, and how the author's words were read. `parse` appends these to the message as well. */
  notes?: readonly string[];
  /** The message without its notes. */
  headline?: string;
}

export function diagnosticAt(line: number, code: DiagnosticCode, message: string): Diagnostic {
  return { line, code, message };
}

/** Thrown for a sentence that doesn't parse. */
export class ParseError extends Error {
  readonly code: DiagnosticCode;
  /** The part of the sentence that is at fault, if that is known. */
  readonly words: string | undefined;
  constructor(code: DiagnosticCode, message: string, words?: string) {
    super(message);
    this.code = code;
    this.words = words;
  }
}

export function notUnderstood(words: string): ParseError {
  return new ParseError('not-understood', `“${words}” isn’t understood`, words);
}

export const syntaxError = (message: string) => new ParseError('syntax', message);
