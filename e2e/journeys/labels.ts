/** Measures the text on a page, drawn or written. */
import type { JSHandle, Page } from 'playwright/test';
import { obstructions } from './obstructions.ts';

type Edges = Record<'left' | 'right' | 'top' | 'bottom', number>;

/** One line of visible text. */
interface ScreenLabel extends Edges {
  text: string;
  isClipped: boolean;
}

export interface Screen<Label = ScreenLabel> {
  labels: Label[];
  scrolls: boolean;
  /** The page has changed since its labels were read. */
  isStale?: boolean;
}

type PageLabel = ScreenLabel & { element: Element };

/**
 * @param within selects the part to measure, on a page that may scroll up and down. By default it is a page that must not.
 * @returns what `defectsOn` finds, and a line for each label that is shortened, covered or crossed.
 */
export async function illegibleText(page: Page, within = 'body'): Promise<string[]> {
  const found = await findLabels(page, within);
  const [obstructed, screen] = await Promise.all([found.evaluate(obstructions, within), copyOf(found)]);
  // Labels and what covers them are read in separate tasks, and can be compared only if they are from one layout.
  if (obstructed.length > 0 && screen.isStale) return illegibleText(page, within);
  return [...defectsOn(screen), ...obstructed];
}

async function copyOf(screen: JSHandle<Screen<PageLabel>>): Promise<Screen> {
  const json = await screen.evaluate((found) =>
    JSON.stringify(found, (key, value: unknown) => (key === 'element' ? undefined : value)),
  );
  return JSON.parse(json) as Screen;
}

function findLabels(page: Page, within: string): Promise<JSHandle<Screen<PageLabel>>> {
  return page.evaluateHandle(async (selector) => {
    // Figures are laid out in the frame after their size changes, and drawn in the one after that.
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);

    const root = document.querySelector(selector)!;
    const { scrollWidth, scrollHeight } = document.documentElement;
    const mayScroll = root !== document.body;
    const reach = mayScroll
      ? new DOMRect(0, -scrollY, innerWidth, scrollHeight)
      : new DOMRect(0, 0, innerWidth, innerHeight);

    /** An absolutely positioned element isn't clipped by the ancestors between it and its containing block. */
    function containerOf(element: Element): Element | null {
      const isAbsolute = element instanceof HTMLElement && getComputedStyle(element).position === 'absolute';
      return isAbsolute ? element.offsetParent : element.parentElement;
    }

    /** Code may scroll in a pane that takes the focus. @returns the part of a line that is in view, and whether any is lost. */
    function inView(line: Edges, parent: Element): Edges & { isClipped: boolean } {
      let [{ left, right, top, bottom }, isClipped] = [line, false];
      for (let pane: Element | null = parent; pane; pane = containerOf(pane)) {
        if (pane.parentElement && getComputedStyle(pane).overflow === 'visible') continue;
        const edges = pane.parentElement ? pane.getBoundingClientRect() : reach;
        const beyond = Math.max(edges.left - left, right - edges.right, edges.top - top, bottom - edges.bottom);
        isClipped ||= beyond > 1 && !pane.matches('[tabindex="0"]:not([role=slider])');
        [left, right] = [Math.max(left, edges.left), Math.min(right, edges.right)];
        [top, bottom] = [Math.max(top, edges.top), Math.min(bottom, edges.bottom)];
      }
      return { left, right, top, bottom, isClipped };
    }

    const isOnlySpoken = (element: Element | null): boolean =>
      element !== null && (getComputedStyle(element).clipPath === 'inset(50%)' || isOnlySpoken(element.parentElement));

    const labels: PageLabel[] = [];
    const [walker, range] = [document.createTreeWalker(root, NodeFilter.SHOW_TEXT), new Range()];
    while (walker.nextNode()) {
      const [text, parent] = [walker.currentNode.textContent!.trim(), walker.currentNode.parentElement!];
      if (text === '' || parent.closest('textarea, .cm-content') || isOnlySpoken(parent)) continue;
      if (!parent.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      range.selectNode(walker.currentNode);
      // A range ignores `textLength`.
      const boxes = parent instanceof SVGElement ? [parent.getBoundingClientRect()] : [...range.getClientRects()];
      const lines = boxes.filter(({ width }) => width > 0);
      // A line's box has room above and below its letters.
      for (const { left, right, top, bottom, height } of lines)
        labels.push({
          text,
          element: parent,
          ...inView({ left, right, top: top + height / 5, bottom: bottom - height / 5 }, parent),
        });
    }
    const screen: Screen<PageLabel> = {
      labels,
      scrolls: scrollWidth > innerWidth || (!mayScroll && scrollHeight > innerHeight),
    };
    new MutationObserver((_changes, observer) => {
      screen.isStale = true;
      observer.disconnect();
    }).observe(root, { subtree: true, childList: true, attributes: true });
    return screen;
  }, within);
}

/** @returns a line for each label that is clipped or lies on another, and one if the page scrolls. */
export function defectsOn({ labels, scrolls }: Screen): string[] {
  const name = ({ text }: ScreenLabel) => `“${text.slice(0, 40)}”`;
  const defects = labels.flatMap((label, at) => [
    ...(label.isClipped ? [`${name(label)} is clipped`] : []),
    ...labels.slice(0, at).flatMap((other) => (overlap(label, other) ? [`${name(label)} is on ${name(other)}`] : [])),
  ]);
  return scrolls ? ['the page scrolls', ...defects] : defects;
}

function overlap(a: Edges, b: Edges): boolean {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  return width > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
}

/** @returns for each child of the body, the labels of the drawings that it shows. A drawing clips what sticks out of it. */
export async function readDrawings(page: Page): Promise<Screen[]> {
  // Playwright passes one string much faster than thousands of objects.
  const json = await page.evaluate(() => {
    const labelsOf = (drawing: SVGSVGElement): ScreenLabel[] => {
      const edges = drawing.getBoundingClientRect();
      if (edges.width === 0) return [];
      return [...drawing.querySelectorAll('text')].map((label) => {
        const { left, right, height, ...line } = label.getBoundingClientRect().toJSON() as DOMRect;
        // A line's box has room above and below its letters.
        const top = line.top + height / 5;
        const bottom = line.bottom - height / 5;
        const beyond = Math.max(edges.left - left, right - edges.right, edges.top - top, bottom - edges.bottom);
        return { text: label.textContent, left, right, top, bottom, isClipped: beyond > 1 };
      });
    };
    return JSON.stringify([...document.body.children].map((at) => [...at.querySelectorAll('svg')].flatMap(labelsOf)));
  });
  return (JSON.parse(json) as ScreenLabel[][]).map((labels) => ({ labels, scrolls: false }));
}
