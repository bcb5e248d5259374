import { expect, test } from 'vitest';
import { run } from '../../authoring/language/index.ts';
import { shapesOf } from './layout.ts';
import { textWidth } from '../shapes/shape.ts';

const { figure } = run('ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s');
const textsAt = (width: number, height: number) =>
  shapesOf(figure!, { width, height }).filter((shape) => shape.is === 'text');
const widths = [280, 308, 343, 359, 375, 420];

test.each(widths)('at %i px, a band says what it is, not only how long', (width) => {
  for (const height of [280, 420])
    expect(textsAt(width, height).map(({ text }) => text)).toContain('both claim it for 4.5 s');
});

test.each(widths)('at %i px, a label keeps clear of its lane’s name', (width) => {
  const [name, label] = ['Ana', 'frozen for 20 s'].map((word) =>
    textsAt(width, 300).find(({ text }) => text === word)!,
  );
  expect(label!.x - name!.x - textWidth('Ana', name!.size, true)).toBeGreaterThan(7);
});

test('a band that lasts to the end has a length only in a recording', () => {
  const bands = figure!.bands.map((band) => ({
    ...band,
    fromMs: figure!.endMs - 9000,
    toMs: figure!.endMs,
    isAtLeast: true,
  }));
  const textOf = (isRecorded: boolean): string =>
    shapesOf({ ...figure!, bands, isRecorded }, { width: 900, height: 400 })
      .flatMap((shape) => (shape.is === 'text' ? shape.text : []))
      .join(' ');
  expect(textOf(true)).toContain('for at least 9 s');
  expect(textOf(false)).not.toContain('at least');
});
