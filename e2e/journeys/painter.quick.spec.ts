import { join } from 'node:path';
import { expect, test } from 'playwright/test';
import { build } from 'rolldown';
import type { Shape } from '../../core/pictures/shapes/shape.ts';
import type * as Painter from '../../web/stage/painter.ts';

/** Defined in the page. */
declare const painter: typeof Painter;

const shapes: Shape[] = [
  { is: 'rect', look: 'ink', x: 0, y: 0, width: 9, height: 9, radius: 3 },
  { is: 'rect', look: 'ink', x: 5, y: 0, width: 9, height: 9, radius: 0 },
  { is: 'text', look: 'ink', x: 0, y: 0, size: 13, text: 'Ana', anchor: 'end' },
  { is: 'text', look: 'ink', x: 0, y: 0, size: 13, text: 'Bo', anchor: 'start', width: 20 },
  { is: 'path', look: 'wire', d: 'M0 0h9' },
];
const extended = (pictures: Shape[][]) => pictures.flatMap((picture) => shapes.map((shape) => [...picture, shape]));

test('a picture that is painted over any other is the same as on an empty sheet', async ({ page }) => {
  const input = join(import.meta.dirname, '../../web/stage/painter.ts');
  const { output } = await build({ input, output: { format: 'iife', name: 'painter' }, write: false });
  await page.addScriptTag({ content: output[0].code });
  const pairs = extended(extended([[]]));
  const firstWrong = await page.evaluate(
    (pictures) => {
      function sheetAfter(...series: Shape[][]): Element {
        const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
        const paint = painter.createPainter();
        for (const picture of series) paint(picture)(svg);
        return svg;
      }
      for (const after of pictures) {
        const fresh = sheetAfter(after);
        const before = pictures.find((other) => !sheetAfter(other, after).isEqualNode(fresh));
        if (before) return { before, after };
      }
      return undefined;
    },
    [[], ...pairs, ...extended(pairs)],
  );
  expect(firstWrong).toBeUndefined();
});
