import { expect, test } from 'vitest';
import type { Disturbance } from '../../machines/program/design-protocol.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignRun } from './design.ts';
import { designOf } from './fixtures/design-of.ts';
import { linesOf } from './lines-of.ts';

const cast = `const app = participant('App', { onRestart: () => redis.set('y', 1) });
  const redis = store('Redis');
  const other = participant('Other');`;
const both = `at(0, app, () => Promise.allSettled([redis.set('x', 1), redis.set('y', 1)]));`;
const firstRequest = { who: 'a', other: 'b', nth: 1 };
const late: Disturbance = { kind: 'delay', ...firstRequest, forMs: 100 };

/** The keys that were set, and the notes, in order. */
const storyOf = ({ records }: DesignRun): string =>
  records
    .flatMap(codeEffects)
    .flatMap((effect) => (effect.type === 'marked' ? effect.mark : []))
    .map((mark) => (mark.is === 'key' ? mark.key : mark.is === 'note' ? mark.text : ''))
    .join('');

test.each<[string, string, Disturbance[], string]>([
  ['a late command holds up the next', both, [late], 'xy'],
  [
    'it holds up another task too',
    `at(0, app, () => redis.set('x', 1)); at(40, app, () => redis.set('y', 1));`,
    [late],
    'xy',
  ],
  ['a lost command takes the next along', both, [{ kind: 'drop', ...firstRequest }], ''],
  ['so does a failed one', both, [{ kind: 'fail', ...firstRequest }], ''],
  [
    'a command after a failure gets through',
    `at(0, app, () => redis.set('x', 1).catch(() => redis.set('y', 1)));`,
    [{ kind: 'fail', ...firstRequest }],
    'y',
  ],
  [
    'replies keep their order',
    `at(0, app, () => Promise.all(['1', '2'].map((key) => redis.get(key).then(() => note(key)))));`,
    [{ kind: 'delay', who: 'b', other: 'a', nth: 1, forMs: 100 }],
    '12',
  ],
  [
    'the order outlasts a partition',
    `at(10, app, () => redis.set('x', 1)); at(30, app, () => redis.set('y', 1)); at(260, app, () => redis.set('z', 1));`,
    [late, { kind: 'partition', who: 'a', other: 'b', atMs: 5, forMs: 200 }],
    'xyz',
  ],
  [
    'another client overtakes',
    `at(0, app, () => redis.set('x', 1)); at(0, other, () => redis.set('y', 1));`,
    [late],
    'yx',
  ],
  [
    'a client reconnects after a timeout',
    `at(0, app, () => timeout(20, () => redis.set('x', 1)).catch(() => redis.set('y', 1)));`,
    [late],
    'yx',
  ],
  [
    'and for its next try',
    `at(0, app, () => retry({ timeout: 20 }, (n) => redis.set(n > 1 ? 'y' : 'x', 1)));`,
    [late],
    'yx',
  ],
  [
    'and after a crash',
    `at(0, app, () => redis.set('x', 1));`,
    [late, { kind: 'kill', who: 'a', atMs: 5, forMs: 5 }],
    'yx',
  ],
  ['an author’s own delay hits only its message', `${both} fault.delay(app, redis, 100);`, [], 'yx'],
])('%s, and the lines reproduce that', async (_, code, disturbances, story) => {
  const run = (await designOf(cast + code)).cases[0]!.run(disturbances);
  expect(storyOf(run)).toBe(story);
  const lines = linesOf(run.plan, [...disturbances, ...run.knockOnFaults]);
  const { asWritten: pasted } = (await designOf([cast, code, ...lines].join('\n'))).cases[0]!;
  expect([storyOf(pasted), pasted.endMs, pasted.unusedFaults]).toEqual([story, run.endMs, []]);
});
