import { expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { storyStage } from '../kit/story-stage.ts';
import { momentOf } from '../kit/story/numbers.ts';
import lesson from './lesson.ts';

test.each([
  ['numbered', ['$8, token 1', '$8', 'session expired', 'still on token 1'], 'announces token 2'],
  ['announced', ['$8 refused', '$9', 'announces token 2', '1 < 2: refused'], '$8'],
])('%s: the picture shows what the shop has heard, and what becomes of Ana’s lower price', (id, labels, absent) => {
  const trace = runOf(lesson, id, lesson.seed, { silentFromMs: 3000 });
  const texts = storyTexts(storyStage(lesson, trace, { speed: 3 }), momentOf('ana-goes-on', lesson, trace) + 300);
  expect(texts).toEqual(expect.arrayContaining(labels));
  expect(texts).not.toContain(absent);
});

test('the fixed run rests where both receivers have Bo’s price, and still shows why Ana’s was refused', () => {
  const trace = runOf(lesson, 'announced', lesson.seed, { silentFromMs: 3000 });
  const texts = storyTexts(storyStage(lesson, trace, { speed: 3 }), momentOf('decided', lesson, trace) + 300);
  expect(texts.filter((text) => /^\$\d+$/.test(text))).toEqual(['$12', '$12']);
  expect(texts).toEqual(expect.arrayContaining(['$8 refused', 'announces token 2', '1 < 2: refused']));
});

test('a server that is cut off still names Ana, so she doesn’t step down when Bo is elected', () => {
  const trace = runOf(lesson, 'careful', lesson.seed, { trouble: 4, sessionTimeoutMs: 4000, silentFromMs: 7000 });
  const texts = storyTexts(storyStage(lesson, trace, { speed: 3 }), momentOf('old-update', lesson, trace) + 300);
  expect(texts).toEqual(expect.arrayContaining(['Out of date', 'cut', 'still on token 1']));
});

test('the picture counts the time without a price while Bo waits for Ana’s session to expire', () => {
  const trace = runOf(lesson, 'announced', lesson.seed, { trouble: 1, silentFromMs: 3000 });
  const texts = storyTexts(storyStage(lesson, trace, { speed: 3 }), 10_800);
  expect(texts).toEqual(expect.arrayContaining(['frozen', 'no new price for 8 s']));
});

test('once Ana is refused, the picture says why she quit, and drops the arrow of her last price', () => {
  const trace = runOf(lesson, 'announced', lesson.seed, { trouble: 3, silentFromMs: 3000 });
  const texts = storyTexts(storyStage(lesson, trace, { speed: 3 }), momentOf('update-refused', lesson, trace) + 9000);
  expect(texts).toEqual(expect.arrayContaining(['refused, so quit', '$7 refused', 'no new price for 12 s']));
  expect(texts).not.toContain('$8, token 1');
});

test.each([
  ['forgetful', 'forgot token 2'],
  ['durable', '1 < 2: refused'],
])('%s: after the shop’s restart, the picture says “%s”', (id, label) => {
  const knobs = { trouble: 1, silentFromMs: 6200, silenceMs: 12_000, shopRestartsAtMs: 17_000 };
  const texts = storyTexts(storyStage(lesson, runOf(lesson, id, lesson.seed, knobs), { speed: 3 }), 18_500);
  expect(texts).toEqual(expect.arrayContaining(['Shop, restarted', label]));
});
