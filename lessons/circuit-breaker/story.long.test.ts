/** Checks what the story says against the breaker's own records, the stage and the judge. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { breakerOf, openingsOf } from '../../core/analysis/facts/breaker.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { instantAt } from '../../core/pictures/stage/track.ts';
import { meansFor } from '../kit/fixtures/means.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { currentCaptions } from '../kit/source/finished/current-captions.ts';
import { simulatorOf } from '../kit/source/finished/picked-run.ts';
import { takeOf, takeWords } from '../kit/source/finished/take.ts';
import { momentOf } from '../kit/story/numbers.ts';
import { storyOf } from '../kit/story/story-of.ts';
import type { BeatScript, ReaderPick, StagedBeat } from '../kit/story/story.ts';
import lesson from './lesson.ts';
import { stallsOf } from './two-servers.ts';

const simulate = simulatorOf(lesson);
const markdown = readFileSync(new URL('story.md', import.meta.url), 'utf8');
const scores = readFileSync(new URL('scores.txt', import.meta.url), 'utf8');
const { beats } = storyOf(lesson, markdown, { ...meansFor(lesson), scores, simulate });

const scriptOf = (id: string): BeatScript => (beats.find((beat) => beat.id === id) as StagedBeat).script;

function tried(id: string, pick: ReaderPick) {
  const { variant, knobs, decisions, verdict, captions, until } = takeWords(lesson, scriptOf(id), pick, simulate);
  const trace = simulate(variant, knobs, decisions);
  const { calls, rejectedMs } = breakerOf(trace)!;
  const answered = calls.filter(({ ok }) => ok).length;
  const failed = calls.length - answered;
  const refused = rejectedMs.length;
  const shown = currentCaptions(captions, ({ atMs }) => atMs <= until.atMs).map(({ html }) => html);
  return { ...verdict!, trace, answered, failed, refused, says: [verdict!.reply, ...shown].join('\n') };
}

/** @returns the stage in words, at each sentence and then at rest. */
function framesOf(id: string, pick = scriptOf(id).shown): string[] {
  const { stage, stops, until } = takeOf(lesson, scriptOf(id), pick, simulate);
  return [...stops, until].map(({ atMs }) => describeStage(stage, instantAt(atMs)).join(' '));
}

test('the guess rests on an open breaker that has refused a third of the calls to a healthy service', () => {
  const [counting, ...open] = framesOf('guess');
  expect(counting).toContain('2 of 5 failures');
  for (const frame of open) expect(frame).toMatch(/switch is open.*5 failures in/);
  for (const frame of open) expect(frame).toContain('healthy');
  expect(open.at(-1)).toContain('215 answered; 10 failed; 100 refused');
});

test.each([0, 5, 15, 20, 50, 100, 150])('the reply to %i failures in 1,000 is true', (value) => {
  const { trace, says, grade, failed, refused } = tried('rare', { value });
  expect(grade === 'harm').toBe(refused > 0);
  expect(says.includes('Shut out')).toBe(breakerOf(trace)!.moves.at(-1)?.to === 'open');
  expect(says.includes('Nothing fails')).toBe(failed === 0);
  expect(says.includes(`the count is at ${failed} of 5`)).toBe(failed > 0 && failed < 5);
  expect(says.includes(`${failed} calls fail, and the breaker refuses ${refused} of 325`)).toBe(failed >= 5);
});

test('only the two rules that forget refuse nobody', () => {
  const tries = scriptOf('fixes').options.map(({ id }) => tried('fixes', { option: id }));
  expect(tries.map(({ grade }) => grade)).toEqual(['harm', 'well', 'well']);
  for (const { result, says, refused } of tries) {
    expect(result).toBe(`${refused} refused`);
    expect(says.includes('No call is refused')).toBe(refused === 0);
  }
});

const timings = [700, 6000, 12_000].flatMap((fromMs) => [500, 1500, 3000, 10_000].map((forMs) => ({ fromMs, forMs })));

test.each(timings)('both replies to a stall of $forMs ms at $fromMs ms are true', (timing) => {
  const inARow = tried('stall', { option: 'busy-in-a-row', timing });
  const byRate = tried('stall', { option: 'busy-by-rate', timing });
  const pays = byRate.answered > inARow.answered;
  const behindMs = stallsOf(inARow.trace)[0]!.toMs - timing.fromMs;
  expect([inARow.result, byRate.result]).toEqual([`${inARow.answered} answered`, `${byRate.answered} answered`]);
  expect(pays || timing.forMs < 3000).toBe(true);

  expect(openingsOf(inARow.trace)).toEqual([]);
  expect(inARow.says.includes('never opens')).toBe(behindMs > 10_000);
  expect(/catches up by itself|too short to matter/.test(inARow.says)).toBe(behindMs <= 10_000);
  expect(inARow.says.includes(' timed out')).toBe(inARow.grade === 'harm');
  expect(pays || behindMs < 30_000).toBe(true);

  expect(byRate.grade).not.toBe('harm');
  expect(byRate.says).toContain('Caught up');
  expect(byRate.says.includes('Served again')).toBe(byRate.refused > 0);
  expect(byRate.says.includes(`${byRate.answered} answers, against ${inARow.answered} with`)).toBe(pays);
  expect(byRate.says.includes('wasn’t worth it')).toBe(byRate.refused > 0 && !pays);
});

test('a missed outage rests on the one queue that is still full of abandoned calls', () => {
  expect(framesOf('stall', { option: 'busy-in-a-row', timing: { fromMs: 10_000, forMs: 9000 } }).at(-1)).toMatch(
    /Server 1: 0 in the queue.*Server 2: \d+ in the queue, \d+ abandoned/,
  );
});

test('a trial fails while the server is behind, and one passes after it has caught up', () => {
  const frames = framesOf('trial');
  const { trace, grade } = tried('trial', scriptOf('trial').shown);
  expect(frames.map((frame) => /switch is ([\w-]+)/.exec(frame)?.[1])).toEqual(['half-open', 'open', 'closed']);
  expect(openingsOf(trace)).toHaveLength(2);
  expect(stallsOf(trace)[0]!.toMs).toBeLessThan(momentOf('breaker-closes', lesson, trace));
  expect(grade).toBe('well');
});

test('the fallback’s sentences follow the switch, and old answers are counted apart', () => {
  const frames = framesOf('fallback');
  const { says, answered, failed, refused } = tried('fallback', scriptOf('fallback').shown);
  expect(frames.map((frame) => /switch is ([\w-]+)/.exec(frame)?.[1])).toEqual(['open', 'closed', 'closed']);
  expect(frames.at(-1)).toContain(`${answered} answered; 0 failed; ${failed + refused} cached`);
  expect(says).toContain(`${failed + refused} of its 325 answers are old`);
});

test.each([
  ['busy-ten', 'Opens at 10 failures in total'],
  ['busy-in-a-row', 'Opens at 5 failures in a row'],
  ['busy-by-rate', 'Opens if 40% fail within 10 s'],
])('the picture of %s states its rule', (option, rule) => {
  const { stage, until } = takeOf(lesson, scriptOf('fixes'), { option }, simulate);
  expect(storyTexts(stage, until.atMs)).toContain(rule);
});
