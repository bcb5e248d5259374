import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { UsageError } from './usage-error.ts';

export interface FileLine {
  text: string;
  /** False for a last line without a newline. */
  ended: boolean;
  /** How much of the file has been read, from 0 to 1; 0 where its size is unknown. */
  share: number;
}

const pieceBytes = 1024 * 1024;
/** No line of a trace or a log comes near this; a file of another kind may have no newline at all. */
const longestLine = 64 * 1024 * 1024;

/** Reads a file line by line, a piece at a time. @throws {UsageError} when it cannot be read. */
export function* fileLines(file: string): Generator<FileLine, void> {
  const descriptor = withFileErrors(file, () => openSync(file, 'r'));
  try {
    const { size } = fstatSync(descriptor);
    const piece = Buffer.allocUnsafe(pieceBytes);
    const decoder = new StringDecoder('utf8');
    let read = 0;
    let rest = '';
    for (;;) {
      const length = withFileErrors(file, () => readSync(descriptor, piece));
      if (length === 0) break;
      read += length;
      const lines = (rest + decoder.write(piece.subarray(0, length))).split('\n');
      rest = lines.pop()!;
      if (rest.length > longestLine) throw new UsageError(`${file} is not a text: one of its lines never ends`);
      for (const text of lines) yield { text, ended: true, share: size === 0 ? 0 : read / size };
    }
    rest += decoder.end();
    if (rest !== '') yield { text: rest, ended: false, share: 1 };
  } finally {
    closeSync(descriptor);
  }
}

const reasons: Record<string, string> = {
  ENOENT: 'there is no such file',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
};

/** Does something that reads a file. @throws {UsageError} that says why the file cannot be read. */
export function withFileErrors<T>(file: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    const code = String((error as NodeJS.ErrnoException).code);
    throw new UsageError(`cannot read ${file}: ${reasons[code] ?? code}`);
  }
}
