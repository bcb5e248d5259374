import { scanFences } from '../fences.ts';
import type { TextLocation } from '../report.ts';
import { isFile, linesOf, locationIn, readPage, shownPath, type SourceLine, textOf } from './source-lines.ts';
import { hasCodeImport, hasVitePressInclude, withVitePressIncludes } from './vitepress-includes.ts';

/**
 * VitePress follows a page's includes before a plugin sees it, and keeps no record of where a line is from.
 *
 * @returns a function to call with the text of each of our fences, in order. It tells where the fence is written, if the page
 *   has includes and the fence is found.
 */
export function fenceLocator(page: string): (text: string) => TextLocation | undefined {
  const source = isFile(page) ? readPage(page) : '';
  if (!hasVitePressInclude(source) && !hasCodeImport(source)) return () => undefined;
  const lines = withVitePressIncludes(linesOf(shownPath(page), source), page);
  const { fences, flawed } = scanFences(textOf(lines), 'markdown');
  const byLine = new Map([...fences, ...flawed].map((fence) => [fence.line, fence]));
  const left = [...byLine.values()].sort((a, b) => a.line - b.line);
  return (text) => {
    const at = left.findIndex((fence) => fence.text.trim() === text.trim());
    return at === -1 ? undefined : locationIn(lines, left.splice(at, 1)[0]!);
  };
}

/**
 * A tool removes a page's front matter, and may follow its includes. So this matches the lines with the file's, from the end.
 *
 * @returns the lines of the tool's text, each with the place where it is written. One that a template wrote gets its neighbour's.
 */
export function tracedLines(text: string, page: string): SourceLine[] {
  const given = linesOf(shownPath(page), text);
  if (!isFile(page)) return given;
  const written = withVitePressIncludes(linesOf(shownPath(page), readPage(page)), page);
  const places = new Map<string, number[]>();
  for (const [at, line] of written.entries()) {
    const key = line.text.trim();
    if (!places.has(key)) places.set(key, []);
    places.get(key)!.push(at);
  }
  let next = written.length;
  for (const line of given.toReversed()) {
    const key = line.text.trim();
    const candidates = key === '' ? [] : (places.get(key) ?? []);
    while (candidates.length > 0 && candidates.at(-1)! >= next) candidates.pop();
    next = candidates.pop() ?? next;
    const origin = written[next] ?? line;
    [line.file, line.line] = [origin.file, origin.line];
  }
  return given;
}
