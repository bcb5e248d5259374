import type { Locator } from 'playwright/test';

/**
 * Measures the code that is written in a part of a page. Code in a pane that scrolls is clipped too, unlike other text.
 * @returns a line for each listing that is empty, and for each line of code that is clipped or smaller than 13 px.
 */
export function codeDefects(within: Locator): Promise<string[]> {
  return within.evaluate((root) => {
    const shown = (parent: Element, selector: string): Element[] =>
      [...parent.querySelectorAll(selector)].filter((part) => part.checkVisibility({ visibilityProperty: true }));

    function isClipped(code: Element): boolean {
      const { left, right, top, bottom } = code.getBoundingClientRect();
      for (let pane = code.parentElement; pane && pane !== document.body; pane = pane.parentElement) {
        if (getComputedStyle(pane).overflow === 'visible') continue;
        const edges = pane.getBoundingClientRect();
        if (Math.max(edges.left - left, right - edges.right, edges.top - top, bottom - edges.bottom) > 2) return true;
      }
      return left < -2 || right > innerWidth + 2;
    }

    const linesIn = (parent: Element) =>
      shown(parent, '.code-text code, .said').filter((line) => line.textContent.trim());
    const empty = shown(root, '.lines, .code-panel').filter((own) => linesIn(own).length === 0);
    return [
      ...(empty.length > 0 ? ['a listing is empty'] : []),
      ...linesIn(root).flatMap((line) => {
        const name = `“${line.textContent.trim().slice(0, 40)}”`;
        const size = Number.parseFloat(getComputedStyle(line).fontSize);
        return [...(isClipped(line) ? [`${name} is clipped`] : []), ...(size < 13 ? [`${name} is ${size} px`] : [])];
      }),
    ];
  });
}
