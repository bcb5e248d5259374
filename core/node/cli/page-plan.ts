/** What `check` has to look at for some pages: their own figures, and those of the files that they include. */
import { realpathSync } from 'node:fs';
import { UsageError } from '../../text/usage-error.ts';
import type { PageElement } from '../docs/elements.ts';
import type { Fence, FenceFlaw, FlawedFence } from '../docs/fences.ts';
import { importedPages, mayImportPage } from '../docs/includes/imported-pages.ts';
import { hasSnippet, snippetPaths, snippetSettings, withSnippets } from '../docs/includes/mkdocs-snippets.ts';
import {
  codeLines,
  isFile,
  linesOf,
  locationIn,
  readPage,
  shownPath,
  textOf,
  type Origin,
  type SourceLine,
} from '../docs/includes/source-lines.ts';
import { hasCodeImport, hasVitePressInclude, withVitePressIncludes } from '../docs/includes/vitepress-includes.ts';
import { hasPageExtension, isMarkdown, syntaxOf } from '../docs/markdown.ts';
import {
  type AssembledFigure,
  componentsIn,
  figuresIn,
  type PageFigures,
  type PlacedFlaw,
} from '../docs/page-figures.ts';

export interface PagePlan {
  file: string;
  /** For a file that is only included: the `keyOf` each figure that some page shows. */
  only?: Set<string> | undefined;
  assembled: AssembledFigure[];
  flaws: PlacedFlaw[];
}

/** Not its line, which `--write` changes. */
const keyOf = (figure: Fence | PageElement): string =>
  'attributes' in figure ? JSON.stringify([[...figure.attributes], figure.content]) : figure.text;

const hasInclude = (text: string): boolean => hasVitePressInclude(text) || hasSnippet(text);

/** @returns the figures that are checked as they stand in the plan's file. */
export function ownFigures({ file, only }: Pick<PagePlan, 'file' | 'only'>, page: string): PageFigures {
  const { figures, flawed } = figuresIn(file, page);
  const isOwn = (figure: Fence | PageElement): boolean =>
    (only?.has(keyOf(figure)) ?? true) && !(isMarkdown(file) && hasInclude(keyOf(figure)));
  return { figures: figures.filter(isOwn), flawed: flawed.filter(isOwn) };
}

/** @returns a plan for each page, and then for each other file that has a figure of theirs. A figure is in only one plan. */
export function planPages(files: readonly string[]): PagePlan[] {
  const planner = new Planner();
  for (const file of files) planner.addPage(file);
  return planner.finish();
}

/** A pipe has no path. */
const identityOf = (file: string): string => (isFile(file) ? realpathSync(file) : file);

class Planner {
  readonly #plans = new Map<string, PagePlan>();
  readonly #pages = new Set<PagePlan>();
  readonly #planned = new Set<string>();
  readonly #keys = new Map<string, Set<string>>();
  /** The files that another page includes. */
  readonly #partials = new Set<string>();
  readonly #unfollowed: { plan: PagePlan; line: SourceLine }[] = [];

  addPage(file: string): void {
    const plan = this.#planOf(file);
    plan.only = undefined;
    this.#pages.add(plan);
  }

  finish(): PagePlan[] {
    // An imported page joins the set while it is being read.
    for (const plan of this.#pages) if (syntaxOf(plan.file) !== 'html' && isFile(plan.file)) this.#follow(plan);
    for (const { plan, line } of this.#unfollowed) {
      // The path after `<<<` is relative to the page that includes the partial, where it has been tried too.
      if (hasCodeImport(line.text) && this.#partials.has(identityOf(plan.file))) continue;
      this.#addFlaw(plan, line, {
        code: 'unread-include',
        says: `This include may hold a figure, but ${line.problem}.`,
        advice: 'Include a file of your project, by a path that leads to it.',
        hidesFigure: true,
      });
    }
    return [...this.#plans.values()];
  }

  #planOf(file: string): PagePlan {
    const identity = identityOf(file);
    if (!this.#plans.has(identity)) this.#plans.set(identity, { file, only: new Set(), assembled: [], flaws: [] });
    return this.#plans.get(identity)!;
  }

  #follow(plan: PagePlan): void {
    const { file } = plan;
    const page = readOrEmpty(file);
    const settings = snippetSettings(file);
    for (const name of isMarkdown(file) ? settings.appended : []) {
      const appended = snippetPaths(name, settings).find(isFile);
      if (appended !== undefined && isMarkdown(appended)) this.addPage(shownPath(appended));
    }
    if (/\[.+\]/.test(file) && /<!--\s*@content\s*-->/.test(page)) this.#addGenerated(plan, page);
    const components = componentsIn(file, page);
    plan.assembled.push(...components.figures);
    for (const { flaw, ...origin } of components.flaws) this.#addFlaw(plan, origin, flaw);
    if (!isMarkdown(file)) return;
    if (!hasInclude(page) && !hasCodeImport(page) && !mayImportPage(page)) return;
    const lines = withVitePressIncludes(withSnippets(linesOf(file, page), file), file);
    const { files, missing } = importedPages(lines, file);
    for (const imported of files) this.addPage(imported);
    for (const partial of new Set(lines.map((line) => line.file)))
      if (partial !== file) this.#partials.add(identityOf(partial));
    const isCode = codeLines(lines, file);
    const unread = new Set([...missing, ...lines.filter(({ problem }, at) => problem && !isCode[at])]);
    const { figures, flawed } = figuresIn(file, textOf(lines));
    for (const figure of new Set([...figures, ...flawed])) {
      const inside = 'attributes' in figure ? [] : lines.slice(figure.line - 1, figure.lastLine);
      const problems = inside.filter(({ problem }) => problem);
      for (const line of problems) unread.add(line);
      if (problems.length === 0) this.#addFigure(plan, figure, lines);
    }
    for (const line of unread) this.#unfollowed.push({ plan, line });
  }

  /** It only warns, since nothing that its author can change would let `check` see that text. */
  #addGenerated(plan: PagePlan, page: string): void {
    this.#addFlaw(
      plan,
      linesOf(plan.file, page).find(({ text }) => text.includes('@content'))!,
      {
        code: 'unread-include',
        says: 'The content of a dynamic route is not checked here.',
        advice: 'VitePress checks its fences when it builds the site.',
        hidesFigure: false,
      },
    );
  }

  #addFigure(plan: PagePlan, figure: Fence | FlawedFence | PageElement, lines: readonly SourceLine[]): void {
    const { file, line } = lines[figure.line - ('attributes' in figure ? 1 : 2)]!;
    const key = keyOf(figure);
    if (this.#keysIn(file).has(`${'attributes' in figure ? line : line + 1}:${key}`)) this.#planOf(file).only?.add(key);
    else if ('flaw' in figure) this.#addFlaw(plan, { file, line }, figure.flaw);
    else if (!this.#isFirst(file, line, key)) return;
    else if ('attributes' in figure) plan.assembled.push({ ...figure, file, line });
    else {
      const { firstLine, ...location } = locationIn(lines, figure);
      plan.assembled.push({ ...location, line: firstLine, text: figure.text, isDesign: figure.isDesign ?? false });
    }
  }

  #addFlaw(plan: PagePlan, { file, line }: Origin, flaw: FenceFlaw): void {
    if (this.#isFirst(file, line, flaw.says)) plan.flaws.push({ file, line, flaw });
  }

  #isFirst(file: string, line: number, what: string): boolean {
    const { size } = this.#planned;
    return this.#planned.add(`${identityOf(file)}:${line}:${what}`).size > size;
  }

  /** @returns the line and key of each figure that a file has when it is read as a page. */
  #keysIn(file: string): Set<string> {
    if (!this.#keys.has(file)) {
      const { figures = [], flawed = [] } = hasPageExtension(file) ? ownFigures({ file }, readPage(file)) : {};
      this.#keys.set(file, new Set([...figures, ...flawed].map((figure) => `${figure.line}:${keyOf(figure)}`)));
    }
    return this.#keys.get(file)!;
  }
}

/** A page that can't be read is reported when its turn comes. */
function readOrEmpty(file: string): string {
  try {
    return readPage(file);
  } catch (error) {
    if (error instanceof UsageError) return '';
    throw error;
  }
}
