import { deflateSync, inflateSync } from 'node:zlib';
import { expect, test } from 'playwright/test';
import { element, markupOf } from '../../core/pictures/shapes/svg.ts';
import { steppable, stepperUrl } from '../../core/node/docs/steps.ts';

/** What the released scripts read and the released plugins wrote. */
const released = {
  nodes: ['one', ['text', { y: 20 }, [0]], ['svg', { role: 'img' }, [1]]],
  steps: [
    { text: 'First.', position: '0 s · 1 of 2', drawings: [2, 2] },
    { text: 'Second.', position: '1 s · 2 of 2', drawings: [] },
  ],
  initial: 1,
};

function figureOf(steps: object): string {
  const packed = deflateSync(JSON.stringify(steps)).toString('base64');
  return `<div data-zootrope="${packed}"><svg role="img"><text y="20">two</text></svg></div><script src="${stepperUrl}"></script>`;
}

test('steps are packed in the format that a released script reads', () => {
  const stops = ['First.', 'Second.'].map((text, at) => ({ atMs: at * 1000, time: `${at} s`, text }));
  const draw = () => element('svg', { role: 'img' }, element('text', { y: 20 }, 'one'));
  const html = markupOf(steppable({ title: '', stops, initial: 1, draw }, true)[0]!);
  const packed = Buffer.from(/data-zootrope="([^"]+)"/.exec(html)![1]!, 'base64');
  expect(JSON.parse(inflateSync(packed).toString())).toEqual(released);
});

test('released figures step by button and by key, each on its own', async ({ page }) => {
  await page.setContent(figureOf(released).repeat(2));
  const figure = page.locator('[data-zootrope]').first();
  const back = figure.getByRole('button', { name: 'Back' });
  const picture = figure.getByRole('img').first();
  await back.click();
  await expect(picture).toHaveText('one');
  await expect(back).toBeDisabled();
  await expect(page.locator('[aria-live]')).toHaveText(['First.', 'Second.']);
  for (const [key, text] of [
    ['ArrowLeft', 'one'],
    ['ArrowRight', 'two'],
    ['ArrowRight', 'two'],
    ['Home', 'one'],
    ['Control+End', 'one'],
    ['End', 'two'],
  ] as const) {
    await page.keyboard.press(key);
    await expect(picture, key).toHaveText(text);
  }
  await figure.getByRole('button', { name: 'Next' }).click();
  await expect(figure.getByRole('group', { name: 'Steps' })).toContainText('1 of 2');
});

test('a step has nothing but shapes, whoever wrote its attribute', async ({ page }) => {
  const nodes = ['one', ['a', { href: '#away' }, [0]], ['svg', { role: 'img', onclick: 'remove()' }, [1]]];
  await page.setContent(figureOf({ ...released, nodes }));
  await page.getByRole('button', { name: 'Back' }).click();
  await expect(page.getByRole('img').first()).toHaveJSProperty('outerHTML', '<svg role="img"></svg>');
});
