/** Follows a page as a reader would: saves its files, runs its commands and examples, and compiles the rest. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { transform } from 'sucrase';
import { globSync } from 'tinyglobby';
import { lastingPort, lastingPorts } from '../servers/free-port.ts';
import { startZooKeeper } from '../servers/start-zookeeper.ts';
import { type Source, typeErrors } from './compile.ts';
import { manualPorts, manualZooKeeper, Project } from './project.ts';
import { type Block, type Page, wholeCode } from './read-page.ts';
import { type Comparison, exchangesIn, resultsOnly, wordForWord } from './transcript.ts';

const printedComment = /console\.log\(.*\)[;,)]* \/\/ (.*)$/gm;

interface Reading {
  page: Page;
  project: Project;
  comparison: Comparison;
  sources: Source[];
  /** The texts and designs for `zootrope check`. */
  claims: { line: number; file: string }[];
}

/**
 * @param update saves the pictures that the page's commands draw, instead of comparing them.
 * @param replaced as for a `Project`.
 * @param inspect gets the project's folder, as the page has left it.
 * @returns the problems.
 */
export function followPage(
  page: Page,
  update: boolean,
  replaced?: Record<string, string>,
  inspect?: (folder: string) => void,
): Promise<string[]> {
  return followBlocks(page, wordForWord, replaced, (project, written) => {
    inspect?.(project.folder);
    return stalePictures(page, project, written, update);
  });
}

/**
 * Follows a page of an earlier release, whose wording and pictures may have changed since.
 *
 * @returns the problems. Each begins with `FILE:LINE:`, where the line is that of the example's fence.
 */
export function followReleasedPage(page: Page): Promise<string[]> {
  return followBlocks(page, resultsOnly, undefined, () => []);
}

/** @param judgeFiles gets the files that the page has written, and returns their problems. */
async function followBlocks(
  page: Page,
  comparison: Comparison,
  replaced: Record<string, string> | undefined,
  judgeFiles: (project: Project, written: readonly string[]) => string[],
): Promise<string[]> {
  const server = usesZooKeeper(page) ? await startZooKeeper({ tickTimeMs: 2000 }) : undefined;
  const firstPort = usesPorts(page) ? await lastingPorts(manualPorts.count) : undefined;
  const project = new Project(server?.hostPort ?? `127.0.0.1:${await lastingPort()}`, replaced, firstPort);
  const reading: Reading = { page, project, comparison, sources: [], claims: [] };
  try {
    copyFolders(reading);
    const given = new Set(filesIn(project));
    const problems: string[] = [];
    for (const block of page.blocks)
      await follow(block, reading).catch((error: unknown) =>
        problems.push(`${page.file}:${block.line}: ${(error as Error).message}`),
      );
    const written = filesIn(project).filter((file) => !given.has(file));
    problems.push(...judgeFiles(project, written), ...(await falseClaims(reading)));
    return [...problems, ...(await typeErrors(page, reading.sources, project))];
  } finally {
    await project.remove();
    await server?.stop();
  }
}

/** @returns how a block is tested, or undefined if it is at most saved for the page's commands. */
export function testOf(page: Page, block: Block): 'run' | 'checked' | 'compiled' | undefined {
  const { language, marks, code } = block;
  const { title } = marks;
  if (language === 'console') return 'run';
  if (isFigure(block)) return 'checked';
  if (['signature', 'outline', 'from', 'exercise'].some((mark) => mark in marks)) return undefined;
  if ('design' in marks || 'sentences' in marks) return title || 'setup' in marks ? undefined : 'checked';
  const editsDesign = page.blocks.some((other) => title && other.marks['title'] === title && 'design' in other.marks);
  if (!/\.[cm]?[jt]s$/.test(fileNameOf(block)) || editsDesign) return undefined;
  return !title && code.search(printedComment) >= 0 ? 'run' : 'compiled';
}

export function isFigure({ language, marks }: Block): boolean {
  return language === 'zootrope' || 'zootrope' in marks;
}

function fileNameOf({ language, marks }: Block): string {
  return marks['title'] ?? `example.${language}`;
}

function usesZooKeeper(page: Page): boolean {
  const isRun = ({ language, code }: Block) => language === 'console' || code.search(printedComment) >= 0;
  const isUsed = (block: Block) => isRun(block) || 'setup' in block.marks || 'title' in block.marks;
  return page.blocks.some(isRun) && page.blocks.some((block) => isUsed(block) && block.code.includes(manualZooKeeper));
}

function usesPorts({ blocks }: Page): boolean {
  return blocks.some(({ code }) => /(:|--control) ?418\d\b/.test(code));
}

/** @returns the folders whose files a reader of the page starts with, relative to the page. */
export function foldersOf({ comments }: Page): string[] {
  return comments.flatMap((comment) => /^files: (.+)$/.exec(comment)?.[1] ?? []);
}

function copyFolders({ page, project }: Reading): void {
  for (const folder of foldersOf(page))
    cpSync(join(page.folder, dirname(page.file), folder), project.folder, { recursive: true });
}

function filesIn({ folder }: Project): string[] {
  return globSync('**', { cwd: folder, ignore: ['node_modules'] });
}

async function follow(block: Block, reading: Reading): Promise<void> {
  const { page, project } = reading;
  const { language, marks, line } = block;
  const { title } = marks;
  if (language === 'console') return runCommands(block, reading);
  const code = language === 'diff' && title ? patched(project.read(title), block.code) : wholeCode(page, block);
  if (title) project.write(title, code);
  const test = testOf(page, block);
  if (test === undefined || isFigure(block)) return;
  if (test === 'checked') {
    const file = `line-${line}.${'design' in marks ? language : 'txt'}`;
    reading.claims.push({ line, file });
    return project.write(file, code);
  }
  reading.sources.push({ line, name: fileNameOf(block), code });
  if (test === 'run') await runExample(block, code, reading);
}

function patched(text: string, diff: string): string {
  let result = text;
  for (const hunk of diff.split(/^(?:@@.*|\s*(?:\/\/ )?…)\n/m)) {
    const lines = hunk.replace(/\n$/, '').split('\n');
    const without = (sign: string) => lines.flatMap((line) => (line.startsWith(sign) ? [] : line.slice(1))).join('\n');
    const before = without('+');
    if (!result.includes(before)) throw new Error(`the file doesn't have the lines that this diff changes:\n${before}`);
    result = before === '' ? result + without('-') : result.replace(before, () => without('-'));
  }
  return result.trimEnd();
}

async function runCommands({ code, marks }: Block, { project, comparison }: Reading): Promise<void> {
  const exchanges = exchangesIn(code);
  for (const [at, { command, shown }] of exchanges.entries()) {
    const isReady = (output: string) => comparison.isReady(shown, output);
    const { status, output } = await project.run(command, command.endsWith('# keeps running') ? isReady : undefined);
    const expected = at === exchanges.length - 1 ? Number(marks['exit'] ?? 0) : 0;
    const missing = comparison.missingFrom(command, shown, output);
    if (status !== expected) throw new Error(`"${command}" exited with ${status}, not ${expected}:\n${output}`);
    if (missing !== undefined) throw new Error(`"${command}" didn't print "${missing}", but:\n${output}`);
  }
}

async function runExample({ language, marks }: Block, code: string, { project, comparison }: Reading): Promise<void> {
  const script =
    language === 'ts' ? transform(code, { transforms: ['typescript'], disableESTransforms: true }).code : code;
  // A setup leaves its connections open.
  project.write('.example.js', 'continued' in marks || 'setup' in marks ? `${script}\n;process.exit();` : script);
  const { status, output } = await project.run('node .example.js');
  const shown = Array.from(code.matchAll(printedComment), ([, printed]) => printed!);
  if (status !== 0 || !comparison.isLogged(shown, output))
    throw new Error(`it exited with ${status}, and printed:\n${output}`);
}

/** One command checks the whole page. Only if that fails is each example checked alone, to find the false ones. */
async function falseClaims({ page, project, claims }: Reading): Promise<string[]> {
  const figures = page.blocks.filter(isFigure);
  const files = [...claims.map(({ file }) => file), ...(figures.length > 0 ? [join(page.folder, page.file)] : [])];
  async function problemsIn(line: number, ...checked: string[]): Promise<string[]> {
    const { status, output } = await project.run(`zootrope check "${checked.join('" "')}"`);
    if (status === 0) return [];
    return [`${page.file}:${line}: "zootrope check" exited with ${status}:\n${output.replace(/^✓.*\n/gm, '')}`];
  }
  const ofPage = files.length > 0 ? await problemsIn(1, ...files) : [];
  if (ofPage.length === 0) return [];
  const problems: string[] = [];
  for (const { line, file } of claims) problems.push(...(await problemsIn(line, file)));
  for (const figure of figures) problems.push(...(await problemsIn(figure.line, copyWithOnly(figure, page, project))));
  return problems.length > 0 ? problems : ofPage;
}

/** Copies a page and its pictures into the project, with its other figures turned into plain code. @returns the copy's name. */
function copyWithOnly(figure: Block, page: Page, project: Project): string {
  const lines = page.markdown.split('\n');
  for (const { line } of page.blocks.filter((block) => isFigure(block) && block !== figure))
    lines[line - 1] = lines[line - 1]!.replace(/(`{3,}).*/, '$1');
  for (const image of page.images.filter((path) => path.endsWith('.zootrope.svg'))) {
    const file = join(dirname(page.file), image);
    cpSync(join(page.folder, file), join(project.folder, file));
  }
  project.write(page.file, lines.join('\n'));
  return page.file;
}

function stalePictures(page: Page, project: Project, drawn: readonly string[], update: boolean): string[] {
  return page.images.flatMap((image) => {
    const file = drawn.find((path) => basename(path) === basename(image));
    if (file === undefined) return [];
    const saved = join(page.folder, dirname(page.file), image);
    const picture = project.read(file);
    if (existsSync(saved) && readFileSync(saved, 'utf8') === picture) return [];
    if (!update)
      return [`${page.file}: ${image} isn't what the page's commands draw; run "npm run manual -- --update"`];
    mkdirSync(dirname(saved), { recursive: true });
    writeFileSync(saved, picture);
    return [];
  });
}
