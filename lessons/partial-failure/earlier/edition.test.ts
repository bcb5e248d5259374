import { expect, test } from 'vitest';
import { runOf } from '../../kit/fixtures/means.ts';
import { variantOf } from '../../kit/model.ts';
import { draw, verdicts } from '../../kit/run.ts';
import current from '../lesson.ts';
import { type Line, story } from '../../../core/analysis/check/fixtures/story.ts';
import { claimed } from '../../../core/analysis/check/fixtures/played.ts';
import { asTold } from '../../kit/quorum/checks.ts';

const lesson = current.earlier!;
const [yes, no, answerLost, cutOff] = [0, 1, 2, 3] as const;

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { third: yes })).toEqual(['told-wrong']);
  expect(brokenIn('as-written', { second: no })).toEqual(['told-wrong']);
  expect(brokenIn('as-written', { second: cutOff })).toEqual([]);
});

test('all servers end up the same when the change is undone by name, and one is off when it isn’t', () => {
  const endsOf = (id: string) =>
    draw(lesson, runOf(lesson, id))
      .lanes.slice(1)
      .map(({ spans }) => `${spans.at(-1)!.label} ${spans.at(-1)!.tone}`);
  expect(endsOf('as-written')).toEqual(['1 holds', '1 holds', '−1 harm']);
  expect(endsOf('unheard')).toEqual(['0 done', 'stays at 1 harm', '0 done']);
  expect(endsOf('unheard-saga')).toEqual(['0 done', '0 done', '0 done']);
  expect(endsOf('unheard-register')).toEqual(['1 holds', '1 holds', '0 done']);
});

test('Ana hears “we don’t know” when a write is stored and its answer lost', () => {
  const told = runOf(lesson, 'unheard-register').records.flatMap((record) =>
    record.kind === 'step' && record.actor === 'ana/asker' && record.event.type === 'settled'
      ? [record.event['outcome']]
      : [],
  );
  expect(told).toMatchObject([{ type: 'failed', definite: false }]);
});

test('a register that cannot even read says that it failed, and has written nothing', () => {
  const trace = runOf(lesson, 'register', 7, { first: answerLost, second: answerLost });
  expect(verdicts(variantOf(lesson, 'register'), trace)[0]).toMatchObject({ verdict: 'holds', measured: 0 });
});

const has = (server: string, value: string): Line => [server, 'apply', 'serving', { type: 'has', value }];
const check = asTold('ana/asker', ['a', 'b', 'c']);

/** What Ana is told, while the servers do these things. */
function judge(outcome: object, ...lines: Line[]) {
  const trace = story([...lines, ['ana/asker', 'settled', 'done']]);
  const told = trace.records.at(-2)!;
  if (told.kind === 'step') told.event['outcome'] = outcome;
  return check(trace);
}
const succeeded = { type: 'succeeded' };
const failed = { type: 'failed', error: 'timeout' };
const unknown = { type: 'failed', error: 'unknown' };

test('a success is true when most servers have the change', () => {
  expect(judge(succeeded, has('a', '1'), has('b', '1'))).toMatchObject({ verdict: 'holds', measured: 2 });
  expect(judge(succeeded, has('a', '1'), has('b', '1'), has('b', '0'))).toMatchObject({
    verdict: 'broken',
    why: 'told that it succeeded, and most servers lack it',
  });
});

test('a failure is true when no server has the change, and to say that it is unknown is never wrong', () => {
  expect(judge(failed, has('a', '1'), has('a', '0')).verdict).toBe('holds');
  expect(judge(failed, has('a', '1')).why).toBe('told that it failed, and a server has it');
  expect(judge(unknown, has('a', '1')).verdict).toBe('holds');
});

test('a server below zero breaks it, whatever was told', () => {
  const found = judge(succeeded, has('a', '1'), has('b', '1'), has('c', '-1'));
  expect(found).toMatchObject({ verdict: 'broken', why: 'a server undoes what it never did', records: [2] });
});

test('it takes a whole run, in which somebody is told', () => {
  expect(check(story([has('a', '1')])).verdict).toBe('unknown');
});

test('servers don’t end up with what was told where nobody was told anything', () => {
  const dies = { decisions: ['kill:ana@700'] };
  expect(claimed('partial-failure/saga', 'as-told', dies)).toMatchObject({ verdict: 'broken', didNotOccur: true });
});

test('servers that have a change twice don’t lack it', () => {
  const how = { knobs: { third: 0 }, decisions: ['kill:ana@1010-2010'] };
  expect(claimed('partial-failure/as-written', 'told-wrong', how)).toMatchObject({ didNotOccur: true, measured: 3 });
});

const drawn = (variant: string) => draw(lesson, runOf(lesson, variant));

test('a server that undoes what it never did is harmed, and says so', () => {
  const { lanes, told } = drawn('as-written');
  const third = lanes.find(({ id }) => id === 'server-3')!;
  expect(third.spans.map(({ label, tone }) => `${label} ${tone}`)).toEqual(['0 done', '−1 harm']);
  expect(told.at(-1)).toEqual({ atMs: third.spans[1]!.fromMs, text: 'Server 3: −1.', decisive: true });
});

test('a change does harm from when somebody is told that it failed, if it stays', () => {
  const { lanes } = drawn('unheard');
  const [ana, first, second] = lanes;
  expect(first!.spans.map(({ label, tone }) => `${label} ${tone}`)).toEqual(['0 done', '1 holds', '0 done']);
  expect(second!.spans.map(({ label, tone }) => `${label} ${tone}`)).toEqual(['0 done', '1 holds', 'stays at 1 harm']);
  expect(second!.spans[2]!.fromMs).toBe(ana!.marks[0]!.atMs);
});

test('a refused request and a lost answer are named, and so is an undo', () => {
  const named = drawn('unheard').arrows.filter(({ label }) => label !== undefined);
  expect(named.map(({ from, to, label }) => `${from} to ${to}: ${label}`).sort()).toEqual([
    'ana to server-1: undo',
    'ana to server-3: refused',
    'server-2 to ana: OK lost',
  ]);
});
