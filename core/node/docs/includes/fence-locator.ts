import { scanFences } from '../fences.ts';
import type { TextLocation } from '../report.ts';
import { isFile, linesOf, locationIn, readPage, shownPath, textOf } from './source-lines.ts';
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
