/** Finds all the figures in a page's text: its fences, its elements, and its components that show code. */
import { codeComponents } from './code-components.ts';
import { scanPage, type PageElement } from './elements.ts';
import { fenceFlaw, fenceKind, scanFences, type Fence, type FenceFlaw, type FlawedFence } from './fences.ts';
import type { Origin } from './includes/source-lines.ts';
import { syntaxOf } from './markdown.ts';

/** A figure that is no fence of a page as written, such as an included text, so no verdict or picture goes under it. */
export type AssembledFigure = Origin &
  (PageElement | (Pick<Fence, 'text' | 'isDesign'> & { origins: readonly string[] }));

/** At the opening line of a fence, or at an include. */
export type PlacedFlaw = Origin & { flaw: FenceFlaw };

export interface PageFigures {
  /** In the order of the page. */
  figures: (Fence | PageElement)[];
  flawed: FlawedFence[];
}

export function figuresIn(file: string, page: string): PageFigures {
  const syntax = syntaxOf(file);
  const { elements, comments } = scanPage(page, syntax);
  if (syntax === 'html') return { figures: elements, flawed: [] };
  const { fences, flawed } = scanFences(page, syntax);
  const isShown = ({ line }: Fence): boolean => !comments.some(([from, to]) => from < line && line < to);
  const figures = [...fences.filter(isShown), ...elements].sort((a, b) => a.line - b.line);
  return { figures, flawed: flawed.filter(isShown) };
}

const computedText: FenceFlaw = {
  code: 'computed',
  says: 'This component is not checked, because its text is only known when the page runs.',
  advice: 'Write it as a fence.',
  hidesFigure: true,
};

export function componentsIn(file: string, page: string): { figures: AssembledFigure[]; flaws: PlacedFlaw[] } {
  const figures: AssembledFigure[] = [];
  const flaws: PlacedFlaw[] = [];
  for (const { line, info, text } of codeComponents(page, syntaxOf(file))) {
    const kind = text === undefined ? undefined : fenceKind(info, text);
    const flaw = text === undefined ? computedText : fenceFlaw(info, text, kind);
    if (flaw) flaws.push({ file, line, flaw });
    if (kind) figures.push({ file, line, text: text!, isDesign: kind === 'design', origins: [] });
  }
  return { figures, flaws };
}

/** A quick test that every figure passes, even one whose name is misspelt. mkdocs_hook.py has it too. */
export const mayHaveFigure = (text: string): boolean => /(```|~~~).*(zo|trop)|zootrope|<\w+-figure/i.test(text);

/** Whether a text has a figure, or something that hides one. */
export function hasFigures(file: string, text: string): boolean {
  if (!mayHaveFigure(text)) return false;
  const [own, components] = [figuresIn(file, text), componentsIn(file, text)];
  const flaws = [...own.flawed, ...components.flaws];
  return own.figures.length + components.figures.length > 0 || flaws.some(({ flaw }) => flaw.hidesFigure);
}
