import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { decodePieces, decoderFor, decodeText } from '../../text/decode.ts';
import { UsageError } from '../../text/usage-error.ts';

export interface FileLine {
  text: string;
  /** From 1. */
  number: number;
  /** False for a last line without a newline. */
  ended: boolean;
  /** How much of the file has been read, from 0 to 1; 0 where its size is unknown. */
  share: number;
}

export const megabyte = 1024 * 1024;
/** No line of a trace comes near this, but a binary file may have no newline at all. */
const longestLineMb = 64;

/** Reads the lines of a file that are not blank, a piece at a time. @throws {UsageError} when it cannot be read. */
export function* fileLines(file: string): Generator<FileLine, void> {
  let [number, share, rest] = [0, 0, ''];
  for (const piece of decodePieces(piecesOf(file, (part) => (share = part)))) {
    if (number === 0 && piece.includes('\0')) throw notText(file);
    checkSize(`line ${number + 1} of ${file}`, rest.length, longestLineMb);
    const lines = piece.split('\n');
    lines[0] = rest + lines[0]!;
    rest = lines.pop()!;
    for (const text of lines) {
      number++;
      if (text.trim() !== '') yield { text, number, ended: true, share };
    }
  }
  if (rest.trim() !== '') yield { text: rest, number: number + 1, ended: false, share: 1 };
}

/** Reads a whole file, which may be a pipe or a device. @throws {UsageError} when it cannot be read, or is too large. */
export function fileBytes(file: string, mostMb: number): Buffer {
  const pieces: Buffer[] = [];
  let bytes = 0;
  for (const piece of piecesOf(file)) {
    bytes += piece.length;
    checkSize(file, bytes, mostMb);
    pieces.push(Buffer.from(piece));
  }
  return Buffer.concat(pieces);
}

/** @throws {UsageError} */
export function checkSize(name: string, bytes: number, mostMb: number): void {
  if (bytes > mostMb * megabyte) throw new UsageError(`${name} is too large: the limit is ${mostMb} MB`);
}

/** Decodes a file, without the blanks at its end. @throws {UsageError} for a binary file. */
export function fileText(name: string, bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text.includes('\0')) throw notText(name);
  return text.trimEnd();
}

/**
 * The same for a file that is run or rewritten, where a lost letter could change a verdict or damage the file.
 *
 * @throws {UsageError} also if a byte can't be decoded.
 */
export function exactText(name: string, bytes: Uint8Array): string {
  const text = fileText(name, bytes);
  try {
    decoderFor(bytes, true).decode(bytes);
  } catch {
    const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
    throw new UsageError(`line ${line} of ${name} is not in UTF-8; save the file as UTF-8`);
  }
  return text;
}

function notText(name: string): UsageError {
  return new UsageError(`${name} is not a text file; unpack it, or save it as UTF-8`);
}

/** Each piece reuses the memory of the previous one. */
function* piecesOf(file: string, onRead?: (share: number) => void): Generator<Uint8Array> {
  const descriptor = withFileErrors(file, () => openSync(file, 'r'));
  try {
    const { size } = fstatSync(descriptor);
    const piece = Buffer.allocUnsafe(megabyte);
    for (let bytesRead = 0; ;) {
      const length = withFileErrors(file, () => readSync(descriptor, piece));
      if (length === 0) return;
      bytesRead += length;
      onRead?.(size === 0 ? 0 : bytesRead / size);
      yield piece.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

const reasons: Record<string, string> = {
  EISDIR: 'it is a folder',
  ENOTDIR: 'a part of its path is not a folder',
  ELOOP: 'its links form a loop',
  ENAMETOOLONG: 'its name is too long',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EPIPE: 'the reader has closed the pipe',
};

/** Runs `access`, and turns a file system error into a UsageError that names the file. */
export function withFileErrors<T>(file: string, access: () => T, verb: 'read' | 'write' = 'read'): T {
  try {
    return access();
  } catch (error) {
    throw error instanceof UsageError ? error : fileError(file, error as Error, verb);
  }
}

/** Words a file system error. */
export function fileError(file: string, { code, message }: NodeJS.ErrnoException, verb: 'read' | 'write'): UsageError {
  const missing = `there is no such ${verb === 'read' ? 'file' : 'folder'}`;
  const reason = code === 'ENOENT' ? missing : (reasons[code ?? ''] ?? code ?? message);
  return new UsageError(`cannot ${verb} ${file}: ${reason}`);
}
