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

const chunkBytes = 1024 * 1024;
/** No line of a trace or log comes near this, but a binary file may have no newline at all. */
const longestLine = 64 * 1024 * 1024;

/** Reads a file line by line, a piece at a time. @throws {UsageError} when it cannot be read. */
export function* fileLines(file: string): Generator<FileLine, void> {
  const descriptor = withFileErrors(file, () => openSync(file, 'r'));
  try {
    const { size } = fstatSync(descriptor);
    const chunk = Buffer.allocUnsafe(chunkBytes);
    const decoder = new StringDecoder('utf8');
    let bytesRead = 0;
    let rest = '';
    for (;;) {
      const length = withFileErrors(file, () => readSync(descriptor, chunk));
      if (length === 0) break;
      bytesRead += length;
      const lines = (rest + decoder.write(chunk.subarray(0, length))).split('\n');
      rest = lines.pop()!;
      if (rest.length > longestLine)
        throw new UsageError(`${file} is not a text file: it has a line of more than 64 MB`);
      for (const text of lines) yield { text, ended: true, share: size === 0 ? 0 : bytesRead / size };
    }
    rest += decoder.end();
    if (rest !== '') yield { text: rest, ended: false, share: 1 };
  } finally {
    closeSync(descriptor);
  }
}

const reasons: Record<string, string> = {
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
  ENOSPC: 'the disk is full',
  EPIPE: 'the reader has closed the pipe',
};

/** Runs `access`, and turns a file system error into a UsageError that names the file. */
export function withFileErrors<T>(file: string, access: () => T, verb: 'read' | 'write' = 'read'): T {
  try {
    return access();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const code = String((error as NodeJS.ErrnoException).code);
    const missing = `there is no such ${verb === 'read' ? 'file' : 'folder'}`;
    throw new UsageError(`cannot ${verb} ${file}: ${code === 'ENOENT' ? missing : (reasons[code] ?? code)}`);
  }
}
