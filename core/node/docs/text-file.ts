import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { withFileErrors } from '../wire/file-lines.ts';
import { UsageError } from '../wire/usage-error.ts';
import { fencesIn } from './fences.ts';
import type { TextLocation } from './report.ts';

/** How messages refer to a text that is a whole file, or standard input. */
export const locationOf = (file: string): TextLocation => ({ file: file === '-' ? 'stdin' : file, firstLine: 1 });

/** Reads one text from a file, or from standard input for `-`. @throws {UsageError} when it cannot be read, or is something else. */
export async function readText(file: string): Promise<string> {
  const text = await readContent(file);
  const wrongKind = (kind: string) => new UsageError(`${locationOf(file).file} is ${kind}: use zootrope check ${file}`);
  if (text.startsWith('{"schema"')) throw wrongKind('a trace');
  if (fencesIn(text).length > 0) throw wrongKind('a page with sentences in it');
  return text;
}

/** @returns what is in a file, or on standard input for `-`. @throws {UsageError} when it cannot be read. */
export async function readContent(file: string): Promise<string> {
  return decoded(file === '-' ? await buffer(process.stdin) : withFileErrors(file, () => readFileSync(file)));
}

/** Decodes UTF-8 or UTF-16, drops a byte order mark and normalizes line ends. */
export function decoded(bytes: Uint8Array): string {
  const text = new TextDecoder(encodingOf(bytes)).decode(bytes);
  return text.replace(/\r\n?/g, '\n').replace(/\s+$/, '');
}

/** A text in UTF-16 without a mark has a zero in every other byte, since nearly all its letters are Latin. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be';
  return 'utf-8';
}
