/** The user manual of the last release, whose examples must work with today's build. See e2e/COMPATIBILITY.md. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { globSync } from 'tinyglobby';
import { followReleasedPage, foldersOf, isFigure, testOf } from '../manual/examples.ts';
import { checkFlags } from '../manual/lint-page.ts';
import { type Block, type Page, readPage, root } from '../manual/read-page.ts';

const fixtures = join(root, 'e2e/fixtures/released-manual');

/** The examples that were broken on purpose, each as `FILE:LINE`, under the words of their upgrade step in the changelog. */
export const upgradeSteps = JSON.parse(readFileSync(join(fixtures, 'upgrade-steps.json'), 'utf8')) as Record<
  string,
  string[]
>;

export interface Example {
  /** `FILE:LINE`, where the line is that of its fence. */
  name: string;
  test: NonNullable<ReturnType<typeof testOf>> | 'flags';
  hasUpgradeStep: boolean;
}

export interface ReleasedManual {
  /** The pages that have examples. */
  pages: Page[];
  remove(): void;
}

export function unpackManual(): ReleasedManual {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-released-')));
  execFileSync('tar', ['-xzf', join(fixtures, 'manual.tar.gz'), '-C', folder]);
  const pages = globSync('**/*.md', { cwd: folder })
    .sort()
    .map((file): Page => ({ ...readPage(file, readFileSync(join(folder, file), 'utf8')), folder }));
  return {
    pages: pages.filter((page) => examplesOf(page).length > 0),
    remove: () => rmSync(folder, { recursive: true }),
  };
}

export function examplesOf(page: Page): Example[] {
  const listed = Object.values(upgradeSteps).flat();
  return page.blocks.flatMap((block) => {
    const name = `${page.file}:${block.line}`;
    const test = isCommandLine(block) ? 'flags' : testOf(page, block);
    return test ? { name, test, hasUpgradeStep: listed.includes(name) } : [];
  });
}

/** Whether today's manual has this page with the same examples, and with the same files for them. */
export function isInTodaysManual(page: Page): boolean {
  if (!existsSync(join(root, page.file)) || examplesOf(page).some(({ hasUpgradeStep }) => hasUpgradeStep)) return false;
  const isUnchanged = (file: string): boolean =>
    existsSync(join(root, file)) && readFileSync(join(root, file)).equals(readFileSync(join(page.folder, file)));
  const copied = foldersOf(page).map((folder) => join(dirname(page.file), folder, '/'));
  const used = globSync(['**', '!**/*.md'], { cwd: page.folder }).filter(
    (file) => page.markdown.includes(basename(file)) || copied.some((folder) => join(file).startsWith(folder)),
  );
  // The verdicts and pictures that `check` has written are outside a figure's fence.
  const compared = page.blocks.some(isFigure) ? [page.file, ...used] : used;
  return compared.every(isUnchanged) && isDeepStrictEqual(codeIn(page), codeIn(readPage(page.file)));
}

function codeIn({ blocks, comments }: Page): unknown[] {
  return [...comments, ...blocks.map(({ language, marks, code }) => ({ language, marks, code }))];
}

/** Such a block needs the reader's own files or servers, so it can't be run. */
function isCommandLine({ language, code }: Block): boolean {
  return (language === 'sh' || language === 'powershell') && /npx [a-z -]*?zootrope [a-z]/.test(code);
}

/** @returns why each example fails that has no upgrade step, and a line for each that has one although it works. */
export async function surprisesIn(page: Page): Promise<string[]> {
  const problems = [...(await followReleasedPage(page)), ...unknownFlags(page)];
  const listed = examplesOf(page).filter(({ hasUpgradeStep }) => hasUpgradeStep);
  const isAbout = (problem: string, { name }: Example): boolean => problem.startsWith(`${name}:`);
  return [
    ...problems.filter((problem) => !listed.some((example) => isAbout(problem, example))),
    ...listed
      .filter((example) => !problems.some((problem) => isAbout(problem, example)))
      .map(({ name }) => `${name}: this example works, so remove it from upgrade-steps.json`),
  ];
}

function unknownFlags(page: Page): string[] {
  return page.blocks.filter(isCommandLine).flatMap(({ line, code }) => {
    try {
      checkFlags(code);
      return [];
    } catch (error) {
      return `${page.file}:${line}: ${(error as Error).message}`;
    }
  });
}

/** @returns a sentence with the number of examples that work unchanged, and the number that have an upgrade step. */
export function countsOf(pages: readonly Page[]): string {
  const examples = pages.flatMap(examplesOf);
  const unchanged = examples.filter(({ hasUpgradeStep }) => !hasUpgradeStep);
  const count = (test: Example['test']): number => unchanged.filter((example) => example.test === test).length;
  const kinds = `${count('run')} run, ${count('checked')} pass "zootrope check", ${count('compiled')} compile, ${count('flags')} have known flags`;
  return `${unchanged.length} of ${examples.length} examples work unchanged (${kinds}), and ${examples.length - unchanged.length} have an upgrade step`;
}
