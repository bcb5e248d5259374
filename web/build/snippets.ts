import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A lesson's winning remedy in one library, or its test for the reader's own code. */
export interface SnippetFile {
  library: string;
  isTest: boolean;
  /** An absolute path. */
  file: string;
  /** Such as `kazoo 2.8.0`. */
  ranWith: string[];
  summary: string;
  /** What the page shows: the file's region, dedented. */
  lines: string[];
}

/**
 * Reads `e2e/snippets/ID/snippets.md` and the files that it names, for the lesson's page and for the tests that run them.
 * lessons/FORMAT.md has the format.
 *
 * @param root the repository.
 * @throws when a section is malformed, or its file has no region.
 */
export function readSnippets(root: string, lesson: string): SnippetFile[] {
  const folder = join(root, 'e2e', 'snippets', lesson);
  const list = join(folder, 'snippets.md');
  const sections = existsSync(list) ? textOf(list).split(/^## /m).slice(1) : [];
  return sections.map((section) => {
    const [, library, name, ranWith, summary] = /^(.+): (\S+)\n+ran with: (.+)\n+([^]+)$/.exec(section.trim()) ?? [];
    if (!library || !name || !ranWith || !summary)
      throw new Error(`${list}: write "## LIBRARY: FILE", then "ran with: VERSIONS", then a sentence`);
    const file = join(folder, name);
    return {
      library,
      isTest: name === 'own-code.mjs',
      file,
      ranWith: ranWith.split(', '),
      summary: summary.replaceAll('\n', ' '),
      lines: regionOf(file),
    };
  });
}

function regionOf(file: string): string[] {
  const [, region] = /(?:#|\/\/) region\n([^]+?)\n\s*(?:#|\/\/) endregion/.exec(textOf(file)) ?? [];
  if (region === undefined) throw new Error(`${file}: mark the lines to show with "region" and "endregion" comments`);
  const lines = region.split('\n');
  const indent = Math.min(...lines.filter((line) => line !== '').map((line) => line.search(/\S/)));
  return lines.map((line) => line.slice(indent));
}

function textOf(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
}
