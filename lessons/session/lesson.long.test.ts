import { expect, test } from 'vitest';
import { sessionRecordsOf } from '../../core/analysis/facts/sessions.ts';
import { stepsInto } from '../../core/analysis/facts/steps.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { drawForStory } from '../kit/run.ts';
import { storyStage } from '../kit/story-stage.ts';
import lesson from './lesson.ts';

test.each([
  ['quarter-hour', 40_000],
  ['dead-and-listed', 900_000],
])('%s: Ana asks for 15 min, and her session outlasts her last heartbeat by %i ms', (variant, grantedMs) => {
  const { atMs, expiresMs } = sessionRecordsOf(runOf(lesson, variant), 'ana').at(-1)!;
  // ZooKeeper rounds up to its next tick.
  expect(Math.floor((expiresMs! - atMs) / 2000) * 2000).toBe(grantedMs);
});

test('the story shows both of Ana’s countdowns, and her clients, even while all is well', () => {
  expect(storyStage(lesson, runOf(lesson, 'as-written', lesson.seed, { silenceMs: 0 })).boxes).toMatchObject([
    { id: 'zookeeper', sessions: [{ owner: 'ana' }] },
    { id: 'ana', parts: [{ is: 'patience' }] },
    { id: 'a-client', parts: [{ is: 'lookups' }] },
  ]);
});

test('kazoo’s patience, as it is drawn, runs out when it hangs up', () => {
  const trace = runOf(lesson, 'one-at-a-time');
  const [hangUp] = stepsInto(trace, 'ana/session', 'suspended');
  const parts = storyStage(lesson, trace).boxes.flatMap((box) => (box.kind === 'card' ? box.parts : []));
  const { state } = parts.find((part) => part.is === 'patience')!;
  expect(valueAt(state, instantAt(5000))).toBeCloseTo(hangUp.atMs, 1);
});

test.each(['server 2', 'hangs up at zero'])('“%s” is drawn only once the wire is cut', (label) => {
  const stage = storyStage(lesson, runOf(lesson, 'busy-kazoo'), { speed: 2 });
  expect([3000, 9000].map((atMs) => storyTexts(stage, atMs).includes(label))).toEqual([false, true]);
});

test.each([
  ['one-at-a-time', 'cut off from server 1'],
  ['as-written', 'cut off from ZooKeeper'],
])('%s: the timeline says that Ana is %s', (variant, label) => {
  const { lanes } = drawForStory(lesson, runOf(lesson, variant));
  expect(lanes.find(({ id }) => id === 'ana')!.faults).toMatchObject([{ label }]);
});
