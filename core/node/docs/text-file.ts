import { fstatSync } from 'node:fs';
import { settingIn } from '../../../lessons/kit/element/settings.ts';
import { namesDesignFile, resemblesDesign } from '../../embedding/fence/design-spec.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { prepareFor } from '../../authoring/language/index.ts';
import { parseText } from '../../authoring/language/parse/parse-text.ts';
import { isHeader } from '../../trace/ndjson.ts';
import { checkSize, fileBytes, exactText } from '../wire/file-lines.ts';
import { UsageError } from '../../text/usage-error.ts';
import { fencesIn } from './fences.ts';
import { replaceEach } from './page-lines.ts';
import { printWarnings, type TextLocation } from './report.ts';

/** The largest text or page. A page may have pictures in it. */
export const largestPageMb = 16;

/** How messages refer to a text that is a whole file, or standard input. */
export const locationOf = (file: string): TextLocation => ({ file: file === '-' ? 'stdin' : file, firstLine: 1 });

/** Decides without running anything. Valid sentences are a text, whatever their file is called. */
export function isDesign(file: string, content: string): boolean {
  if (namesDesignFile(content) && fencesIn(content).length === 0) return true;
  if (!/\.[cm]?[jt]s$/i.test(file) && (!resemblesDesign(content) || isTrace(content) || fencesIn(content).length > 0))
    return false;
  return content === '' || parseText(readFence(content).text).diagnostics.length > 0;
}

const isTrace = (content: string): boolean => isHeader(content.trimStart().split('\n', 1)[0]!);

/** As `readFigureText`, for a command that draws nothing. */
export async function readText(file: string, content?: string): Promise<string> {
  return withoutDrawingSettings(await readFigureText(file, content));
}

/** They say only how to draw a run, so a file that `figure` draws can also be run. The other lines keep their numbers. */
export function withoutDrawingSettings(text: string): string {
  return replaceEach(text, /^.+$/gm, (line) => (['view', 'at', 'caption'].includes(settingIn(line) ?? '') ? '' : line));
}

/** Reads one text from a file, or from standard input for `-`, and prints its warnings. @throws {UsageError} when it cannot be read, or is something else. */
export async function readFigureText(file: string, content?: string): Promise<string> {
  const text = content ?? (await readContent(file));
  const wrongKind = (kind: string) => new UsageError(`${locationOf(file).file} is ${kind}: use zootrope check ${file}`);
  if (isTrace(text)) throw wrongKind('a trace');
  const [fence] = fencesIn(text);
  if (fence) throw wrongKind(`a page with ${fence.isDesign ? 'a design' : 'sentences'} in it`);
  if (isDesign(file, text))
    throw new UsageError(`${locationOf(file).file} is a design, and this command takes sentences`);
  await prepareFor(text);
  printWarnings(parseText(text).script, locationOf(file));
  return text;
}

/** @returns what is in a file, or on standard input for `-`. @throws {UsageError} when it cannot be read. */
export async function readContent(file: string): Promise<string> {
  return exactText(locationOf(file).file, file === '-' ? await standardInput() : fileBytes(file, largestPageMb));
}

async function standardInput(): Promise<Buffer> {
  // Node would read a folder as an empty stream.
  if (fstatSync(0).isDirectory()) throw new UsageError('cannot read stdin: it is a folder');
  const pieces: Buffer[] = [];
  let bytes = 0;
  for await (const piece of process.stdin as AsyncIterable<Buffer>) {
    bytes += piece.length;
    checkSize('stdin', bytes, largestPageMb);
    pieces.push(piece);
  }
  return Buffer.concat(pieces);
}
