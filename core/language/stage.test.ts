import { expect, test } from 'vitest';
import { paintOf } from '../frame/figure/paint.ts';
import { shortLabelProblems } from '../frame/fixtures/short-label-problems.ts';
import { drawSequence } from '../frame/views/draw-sequence.ts';
import { sequenceDrawing } from '../frame/views/drawings.ts';
import { mermaidSequence } from '../frame/views/mermaid-sequence.ts';
import { excerptOf } from '../frame/views/sequence.ts';
import { run } from './index.ts';
import { stageOfText } from './stage.ts';

const diagramOf = (text: string) => excerptOf(stageOfText(run(text))!, 0);

const breaker = diagramOf(`web calls payments once a second
the breaker opens after 3 failures for 5 s
3 s: kill payments for 4 s`);

test('a sequence diagram shows a change of state that comes with messages', () => {
  expect(mermaidSequence(breaker).replaceAll('<br/>', ' ')).toContain('The breaker closes.');
});

test('the caller is on the left, and calls before it is answered', () => {
  expect(breaker.columns.map(({ name }) => name)).toEqual(['Web', 'Breaker', 'Payments']);
  expect(breaker.rows[1]!.arrows.map(({ from, to }) => `${from}>${to}`)).toEqual(['0>1', '1>2', '2>1', '1>0']);
});

test('a tall diagram repeats its names', () => {
  const { shapes } = drawSequence(breaker, 640);
  expect(shapes.filter((shape) => shape.is === 'text' && shape.text === 'Web').length).toBeGreaterThan(1);
});

test('what is expected is noted where it happens, and what never happens at the end', () => {
  const { rows } = diagramOf(`ana and bo take /order on Redis with a TTL of 10 s, work 15 s, write the order
expect a write without the lock
expect no late write`);
  const noted = rows.filter(({ step }) => step.expected);
  expect(noted.map(({ arrows }) => arrows[0]?.message.label)).toEqual(['write', 'write', undefined]);
  expect(noted[1]!.step.expected).toContain('Bo writes the order without the lock');
  expect(noted[2]).toBe(rows.at(-1));
});

test('the top of a chain is not said to call the bottom', () => {
  const { rows } = diagramOf('edge calls api, tries 2 times\napi calls store, gives up after 1 s\nstore takes 2 s');
  expect(rows[0]!.step.text).toMatch(/^Calls from Edge go through Api to the store\./i);
});

test('short labels keep long names whole', () => {
  const played = run(
    'invoicer-europe-1 and invoicer-europe-2 take /lock, work 8 s\n3 s: pause invoicer-europe-1 for 32 s',
  );
  expect(shortLabelProblems([played.figure, stageOfText(played)])).toEqual([]);
});

test('calls that overtake each other are drawn once', () => {
  const { rows } = diagramOf('9 users call api at once, try 2 times\napi allows 2 calls a second');
  expect(rows.flatMap(({ arrows }) => arrows).filter(({ message }) => message.label === '9 calls')).toHaveLength(1);
});

test('every line of a diagram is painted', () => {
  const { shapes, rules } = sequenceDrawing(breaker, undefined, 'wide');
  const looks = new Set(shapes.flatMap((shape) => (shape.is === 'path' ? shape.look : [])));
  expect([...looks].filter((look) => Object.keys(paintOf('path', look, 'light', rules)).length === 0)).toEqual([]);
});

test('boxes and rows have no article, unless it is part of a quoted name, and sentences keep it', () => {
  const played = run('browser calls the gateway\ngateway calls "The Hague"');
  const stage = stageOfText(played)!;
  expect(stage.boxes.map(({ name }) => name).sort()).toEqual(['Browser', 'Gateway', 'The Hague']);
  expect(played.figure!.lanes.map(({ name }) => name)).toEqual(['Browser', 'Gateway', 'The Hague']);
  expect(stage.steps.map(({ text }) => text).join(' ')).toMatch(/calls the gateway. The gateway gets an answer/);
});
