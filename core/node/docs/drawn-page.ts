import { fenceMarkup } from './fence-figure.ts';
import { fencesIn } from './fences.ts';

/**
 * @param file where the page is from, for messages.
 * @param onFence called before each fence is run, with its line and the part of the fences that is done.
 * @returns a Markdown page with a figure in place of each fence, for tools that no plugin of ours is for.
 * @throws {FenceError} for the first fence that says something untrue.
 */
export function drawnPage(page: string, file: string, onFence?: (line: number, part: number) => void): string {
  const lines: (string | undefined)[] = page.split('\n');
  const fences = fencesIn(page);
  for (const [at, { line, lastLine, before, text }] of fences.entries()) {
    onFence?.(line, at / fences.length);
    const figure = fenceMarkup(text, { file, firstLine: line });
    lines.fill(undefined, line - 2, lastLine);
    // The markup ends with an empty line, also in a quotation.
    lines[line - 2] = `${before}${figure}\n${before.replace(/[^>\s]/g, ' ').trimEnd()}`;
  }
  return lines.filter((line) => line !== undefined).join('\n');
}
