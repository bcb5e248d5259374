import { expect, test } from 'vitest';
import type { PanelBox, StageMessage, StageStep } from '../../core/pictures/stage/stage.ts';
import { run } from '../../core/authoring/language/index.ts';
import { stageOfText } from '../../core/authoring/language/stage.ts';
import { stepArrowsOf } from './step-arrows.ts';

const box = (id: string): PanelBox => ({
  kind: 'panel',
  id,
  name: id,
  tier: 'service',
  members: [id],
  condition: [],
  status: [],
  parts: [],
});
const step = (seq: number, ...messages: StageMessage[]): StageStep => ({
  atMs: seq,
  seq,
  text: '',
  focus: '',
  messages,
});
const waiting: StageMessage = { from: 'bank', to: 'shop', label: 'paid', tone: 'calls', sent: { atMs: 1, seq: 1 } };
const boxes = ['bank', 'silent', 'shop'].map(box);

test('a message that waits for a step has one arrow, where it arrives; a box without messages has no column', () => {
  const arrived = { ...waiting, ended: { atMs: 2, seq: 2 } };
  const { columns, rows } = stepArrowsOf({ boxes, wires: [], steps: [step(0), step(1, waiting), step(2, arrived)] });
  expect(columns.map(({ id }) => id)).toEqual(['bank', 'shop']);
  expect(rows.map(({ arrows }) => arrows)).toEqual([[], [], [{ message: arrived, from: 0, to: 1, isReply: false }]]);
});

test('a message that never arrives keeps its arrow', () => {
  const { rows } = stepArrowsOf({ boxes, wires: [], steps: [step(0), step(1, waiting), step(2)] });
  expect(rows.map(({ arrows }) => arrows.length)).toEqual([0, 1, 0]);
});

const arrowsOf = (text: string) => stepArrowsOf(stageOfText(run(text))!);

test('the caller is on the left, and calls before it is answered', () => {
  const { columns, rows } = arrowsOf('web calls payments once a second\nthe breaker opens after 3 failures for 5 s');
  expect(columns.map(({ name }) => name)).toEqual(['Web', 'Breaker', 'Payments']);
  const arrows = rows[1]!.arrows.map(({ from, to, isReply }) => `${from}${isReply ? '-->' : '->'}${to}`);
  expect(arrows).toEqual(['0->1', '1->2', '2-->1', '1-->0']);
});

test('calls that overtake each other are drawn once', () => {
  const { rows } = arrowsOf('9 users call api at once, try 2 times\napi allows 2 calls a second');
  expect(rows.flatMap(({ arrows }) => arrows).filter(({ message }) => message.label === '9 calls')).toHaveLength(1);
});
