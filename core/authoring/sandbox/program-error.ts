import type { ProgramSource } from '../../trace/record.ts';

/** A reader's code doesn't parse, or has exceeded a limit. The message is one line for the reader. */
export class ProgramError extends Error {
  override name = 'ProgramError';
  readonly part: keyof ProgramSource;
  readonly line: number | undefined;

  constructor(message: string, part: keyof ProgramSource, line?: number) {
    super(message);
    this.part = part;
    this.line = line;
  }
}
