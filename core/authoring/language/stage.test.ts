import { expect, test } from 'vitest';
import { shortLabelProblems } from '../../pictures/fixtures/short-label-problems.ts';
import { stageDrawing } from '../../pictures/views/stage.ts';
import { run } from './index.ts';
import { stageOfText } from './stage.ts';

const stageOf = (text: string) => stageOfText(run(text))!;

test('what is expected is noted where it happens, and what never happens at the end', () => {
  const { steps } = stageOf(`ana and bo take /order on Redis with a TTL of 10 s, work 15 s, write the order
expect a write without the lock
expect no late write`);
  const noted = steps.filter(({ expected }) => expected);
  expect(noted.map(({ messages }) => messages[0]?.label)).toEqual(['write', 'write', undefined]);
  expect(noted[1]!.expected).toContain('Bo writes the order without the lock');
  expect(noted[2]).toBe(steps.at(-1));
});

test('the top of a chain is not said to call the bottom', () => {
  const { steps } = stageOf('edge calls api, tries 2 times\napi calls store, gives up after 1 s\nstore takes 2 s');
  expect(steps[0]!.text).toMatch(/^Calls from Edge go through Api to the store\./i);
});

test('short labels keep long names whole', () => {
  const played = run(
    'invoicer-europe-1 and invoicer-europe-2 take /lock, work 8 s\n3 s: pause invoicer-europe-1 for 32 s',
  );
  expect(shortLabelProblems([played.figure, stageOfText(played)])).toEqual([]);
});

test('boxes and rows have no article, unless it is part of a quoted name, and sentences keep it', () => {
  const played = run('browser calls the gateway\ngateway calls "The Hague"');
  const stage = stageOfText(played)!;
  expect(stage.boxes.map(({ name }) => name).sort()).toEqual(['Browser', 'Gateway', 'The Hague']);
  expect(played.figure!.lanes.map(({ name }) => name)).toEqual(['Browser', 'Gateway', 'The Hague']);
  expect(stage.steps.map(({ text }) => text).join(' ')).toMatch(/calls the gateway. The gateway gets an answer/);
});

test.each([
  ['web calls payments', []],
  ['web calls payments 5 times a second', []],
  ['shop pays the bank', []],
  [
    'browser calls the gateway\ngateway calls inventory, tries 3 times\ninventory serves 5 calls at a time',
    ['Gateway'],
  ],
])('only a caller that does more than call has code: %s', (text, names) => {
  const { boxes } = stageOfText(run(text))!;
  const coded = boxes.filter((box) => box.kind === 'card' && box.listing.lines.length > 0);
  expect(coded.map(({ name }) => name)).toEqual(names);
});

test('a still stage has a legend for the marks that it shows at that step', () => {
  const stage = stageOfText(run('ana and bo take /a, work 5 s\n2 s: partition ana for 20 s'))!;
  const hasCutKey = (step: number) =>
    stageDrawing(stage, { step }, 'wide').shapes.some(
      (shape) => shape.is === 'text' && shape.text === 'the network is cut',
    );
  expect([0, stage.steps.findIndex(({ isFault }) => isFault)].map(hasCutKey)).toEqual([false, true]);
});
