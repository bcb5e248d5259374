/** Finds the Markdown files that a page shows whole: partials that MDX or Vue imports, and those that a template includes. */
import { dirname, join } from 'node:path';
import { codeLines, findIncluded, foldersAbove, orProblem, type SourceLine } from './source-lines.ts';

/** The second form is the last line of an import that has several. With `?raw` or a loader, a file is only text. */
const importLine = /^\s*(?:(?:import|export)\s[^"']*|\}\s*)from\s*["']([^"'!]+\.mdx?)["']/;
const templateTag = /^[^`]*\{%-?\s*include[\w-]*\s+["']?([^\s"']+\.mdx?)["'\s]/;

export const mayImportPage = (text: string): boolean => /from\s*["'].*\.mdx?["']|\{%-?\s*include/.test(text);

/** @returns the files, and the lines whose file wasn't found. */
export function importedPages(lines: readonly SourceLine[], page: string): { files: string[]; missing: SourceLine[] } {
  const isCode = codeLines(lines, page);
  const files: string[] = [];
  const missing = lines.flatMap((line, at) => {
    const [, name] = importLine.exec(line.text) ?? templateTag.exec(line.text) ?? [];
    if (name === undefined || isCode[at]) return [];
    return orProblem(line, () => {
      files.push(findIncluded(page, name, pathsOf(name, page)));
      return [];
    });
  });
  return { files, missing };
}

/** Limitation: aliases are set in a bundler's configuration, so only the usual ones are tried: `@site/`, `@/`, `~/` and `@name/`. */
function pathsOf(name: string, page: string): string[] {
  if (name.startsWith('.')) return [join(dirname(page), name)];
  const path = name.replace(/^(?:@site|[@~])\/|^[@~]/, '');
  return foldersAbove(page).flatMap((folder) => [
    ...['.', 'src', '_includes'].map((below) => join(folder, below, path)),
    join(folder, 'node_modules', name),
  ]);
}
