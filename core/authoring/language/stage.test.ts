import { expect, test } from 'vitest';
import { shortLabelProblems } from '../../pictures/fixtures/short-label-problems.ts';
import type { CardBox } from '../../pictures/stage/stage.ts';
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

/** @returns the clauses that a card is at, in turn. */
function clausesAt(text: string, id: string): string[] {
  const { listing, line } = stageOf(text).boxes.find((box): box is CardBox => box.id === id)!;
  return line.flatMap(([, , index]) => listing.lines[index]?.text ?? []).filter((own, at, all) => own !== all[at - 1]);
}

test.each([
  ['ana', ['takes /a', '/b', 'works 2 seconds', 'writes the report', 'works 1 s']],
  ['ana', ['stands for leader']],
  ['ana', ['registers /services/ana']],
  ['web', ['calls "The <b>Hague"']],
])('the card of %s follows its author’s clauses: %s', (id, clauses) => {
  expect(clausesAt(`${id} ${clauses.join(' and ')}`, id)).toEqual(clauses);
});

test('a card has the clauses of every sentence about it, and of no other', () => {
  const text = 'shop pays the bank, tries 2 times\nthe shop waits 1 s between tries\n0 s: kill bank for 500 ms';
  expect(clausesAt(text, 'shop')).toEqual(['pays the bank', 'waits 1 s between tries', 'pays the bank']);
  const listed = stageOf(text).boxes.filter((box) => 'listing' in box && box.listing?.lines.length);
  expect(listed).toMatchObject([{ id: 'shop', listing: { title: 'Scenario', lines: { length: 3 } } }]);
});

test('a crowd’s dots move from clause to clause', () => {
  const { places } = stageOf('20 workers take /lock, work 1 s').boxes.find((box) => box.kind === 'crowd')!;
  expect([...new Set(places[5]!.map(([, , { line }]) => line))]).toEqual([-1, 0, 1, 2]);
});

test('only the late writer’s clause is blamed, and not if the store refuses the write', () => {
  const text = 'ana and bo take /lock, work 5 s, write the report\n2 s: pause ana for 30 s';
  const blamed = (own: string) => stageOf(own).boxes.flatMap((box) => (box.kind === 'card' ? box.listing.blame : []));
  expect(blamed(text)).toMatchObject([{ line: 2, note: 'assumes I hold it' }, undefined]);
  expect(blamed(`${text}\nthe report checks tokens`)).toEqual([undefined, undefined]);
});

test('a still stage has a legend for the marks that it shows at that step', () => {
  const stage = stageOfText(run('ana and bo take /a, work 5 s\n2 s: partition ana for 20 s'))!;
  const hasCutKey = (step: number) =>
    stageDrawing(stage, { step }, 'wide').shapes.some(
      (shape) => shape.is === 'text' && shape.text === 'the network is cut',
    );
  expect([0, stage.steps.findIndex(({ isFault }) => isFault)].map(hasCutKey)).toEqual([false, true]);
});
