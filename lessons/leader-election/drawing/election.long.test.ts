import { expect, test } from 'vitest';
import { runOf } from '../../kit/fixtures/means.ts';
import { storyStage } from '../../kit/story-stage.ts';
import lesson from '../lesson.ts';
import type { Knobs } from '../../../core/trace/record.ts';
import { pictureProblems } from '../../../core/pictures/fixtures/picture-problems.ts';
import { describeStage } from '../../../core/pictures/stage/paint/describe.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { instantAt } from '../../../core/pictures/stage/track.ts';
import { dataOf } from '../../../core/pictures/fixtures/drawing-data.ts';
import { painterOf } from '../../drawing-painters.ts';
import { firstIn } from './data.ts';

function stageOf(variant: string, knobs: Knobs = {}): Stage {
  return storyStage(lesson, runOf(lesson, variant, lesson.seed, knobs), { speed: 2 });
}

test('each candidate watches the znode ahead, so a resignation wakes only the next in line', () => {
  const { candidates, watches, wakeUps } = dataOf('election', stageOf('hand-over'));
  expect(candidates).toEqual(['cleo', 'ana', 'bo']);
  expect(watches.map(({ owner, number }) => `${owner} ${number}`)).toEqual(['ana 1', 'bo 2']);
  expect(wakeUps.map(({ who }) => who)).toEqual(['ana']);
});

test.each([
  ['unheard', false],
  ['frozen', true],
])('%s: the shop refuses the old leader’s order only after an announcement', (variant, isAnnounced) => {
  const { orders } = dataOf('election', stageOf(variant));
  expect(orders.some(({ price }) => price === undefined)).toBe(isAnnounced);
  expect(orders.find(({ fate }) => fate !== 'taken')).toMatchObject({
    who: 'ana',
    fate: isAnnounced ? 'refused' : 'harmful',
  });
});

test('a server that is cut off has a line of its own', () => {
  const stage = stageOf('careful', { trouble: 4, sessionTimeoutMs: 4000, silentFromMs: 7000 });
  const { line, minority } = dataOf('election', stage);
  expect([line, minority!.line].map((copy) => firstIn(copy, 13_000)?.owner)).toEqual(['bo', 'ana']);
});

test('a screen reader hears who is first in line, and whom each receiver obeys', () => {
  const stage = stageOf('numbered', { silentFromMs: 3000 });
  const sentences = describeStage(stage, instantAt(13_000), painterOf(stage)).join('\n');
  expect(sentences).toContain('ZooKeeper: Ana’s znode 1 is gone; Bo’s znode 2 is first in line.');
  expect(sentences).toContain('shows $8 from Ana, the old leader; has seen token 1.');
});

test.each([0, 1, 2, 3, 4])('every step can be painted under trouble %i', (trouble) => {
  expect(['hand-over', 'corrected'].flatMap((id) => pictureProblems(stageOf(id, { trouble })))).toEqual([]);
});
