/** Sweeps the reader's freezes, and checks the story's words against each run. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expiriesOf } from '../../core/analysis/facts/sessions.ts';
import { writesOf } from '../../core/analysis/facts/writes.ts';
import { boxesOfKind } from '../../core/pictures/stage/paint/scene.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import type { Trace } from '../../core/trace/record.ts';
import { meansFor } from '../kit/fixtures/means.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { simulatorOf } from '../kit/source/finished/picked-run.ts';
import { takeWords } from '../kit/source/finished/take.ts';
import { storyStage } from '../kit/story-stage.ts';
import { amountOf } from '../kit/story/amount-of.ts';
import { storyOf } from '../kit/story/story-of.ts';
import type { ReaderPick, StagedBeat } from '../kit/story/story.ts';
import lesson from './lesson.ts';

const simulate = simulatorOf(lesson);
const { beats } = storyOf(lesson, readFileSync(new URL('story.md', import.meta.url), 'utf8'), meansFor(lesson));
const plain = (text: string) => text.replaceAll('\u00a0', ' ');
const duration = (ms: number) => plain(amountOf(ms, 'ms'));

/** @returns phrases that are true of a run at an instant. */
function truePhrases(trace: Trace, nowMs: number): string[] {
  const { silentFromMs = 0, silenceMs = 0, workMs = 0 } = trace.header.knobs;
  const stage = storyStage(lesson, trace, { speed: 3 });
  const ana = writesOf(trace).find(({ who }) => who === 'ana')!;
  const bo = writesOf(trace).find(({ who }) => who === 'bo')!;
  const expiredMs = expiriesOf(trace)[0]?.record.atMs ?? Infinity;
  const wakesMs = silentFromMs + silenceMs;
  const session = boxesOfKind(stage, 'zookeeper')[0].sessions.find(({ owner }) => owner === 'ana')!;
  const dialMs = valueAt(session.expiresMs, instantAt(wakesMs))! - wakesMs;
  const isKept = expiredMs === Infinity;
  const isUnlocked = expiredMs < ana.atMs && ana.atMs <= nowMs;
  const isLucky = isUnlocked && ana.isAccepted && nowMs < bo.atMs;
  const isLost = isUnlocked && whatHappened(lesson, trace).isHarmed;
  const isOrderly = ana.atMs < expiredMs && nowMs < bo.atMs && writesOf(trace).at(-1)!.who === 'bo';
  const facts: [boolean, ...string[]][] = [
    [isLost, 'Bo’s work is lost', 'erase Bo’s', 'The same accident', 'writes before she notices'],
    [isLost, `wrote ${duration(ana.atMs - bo.atMs)} after Bo`],
    [
      isLucky,
      'Two holders',
      'Accepted',
      'Took her write',
      `is ${duration(bo.atMs - ana.atMs)} ahead`,
      'token 1 only once Bo has written with 2',
    ],
    [isUnlocked, 'Ana wrote anyway', 'Ana wasn’t told', 'that the lock is hers: two holders'],
    [isUnlocked && !ana.isAccepted, 'Refused her', 'Safe, and Bo waits 11 s', 'seen Bo’s 2, so it refuses Ana’s 1'],
    [expiredMs <= nowMs, `Took her lock at ${duration(expiredMs)}`, 'Her session expires, and Bo gets the lock'],
    [isOrderly, 'No harm', 'Still one holder', 'Bo will write next'],
    [
      isKept,
      'Her session survived',
      'Ana keeps the lock',
      `Safe this time; Bo waits ${Math.round((bo.atMs - workMs) / 1000) - 1} s`,
    ],
    [isKept, dialMs > 0 ? `with ${duration(dialMs)} left` : 'Her dial was empty'],
    [silenceMs === 0, 'Without a freeze'],
    [silenceMs > 0 && silentFromMs > workMs && ana.atMs < wakesMs, 'had already sent'],
  ];
  return facts.flatMap(([isTrue, ...phrases]) => (isTrue ? phrases : []));
}

const freezes = (fromMs: number, seconds: number[], option?: string): ReaderPick[] =>
  seconds.map((length) => ({ option, timing: { fromMs, forMs: length * 1000 } }));

test.each<[string, ReaderPick[]]>([
  ['Guess', [{ option: 'Freeze Ana' }]],
  ['Break it', [1234, 2000, 3000, 4800].flatMap((fromMs) => freezes(fromMs, [0, 0.5, 7, 9, 10, 12, 14.5, 15, 22]))],
  ['Fix it', [undefined, 'careful', 'long-session', 'corrected'].map((option) => ({ option }))],
  [
    'Attack it',
    ['long-session', 'corrected'].flatMap((id) => freezes(2000, [1, 5, 9, 10, 14, 15, 39, 40, 45, 57], id)),
  ],
])('%s says only what is true in its proof frame', (step, picks) => {
  const { script } = beats.find((beat) => beat.step === step) as StagedBeat;
  for (const pick of picks) {
    const { variant, knobs, until, stops, captions, verdict } = takeWords(lesson, script, pick, simulate);
    const phrases = truePhrases(simulate(variant, knobs), until.atMs);
    const said = [...stops, ...captions].filter(({ atMs }) => atMs <= until.atMs).map(({ html }) => html);
    if (script.replies.length > 0) said.push(verdict!.reply!.replace(/^\*\*Frozen.*\*\*/, ''), verdict!.result);
    expect(said.length).toBeGreaterThan(3);
    const unfounded = said.filter((text) => !phrases.some((phrase) => plain(text).includes(phrase)));
    expect(unfounded, JSON.stringify(pick)).toEqual([]);
  }
});

test.each([500, 7000])('a freeze of %i ms rests as she wakes, on the dial that the reply quotes', (forMs) => {
  const { script } = beats.find((beat) => beat.step === 'Break it') as StagedBeat;
  expect(takeWords(lesson, script, { timing: { fromMs: 2000, forMs } }, simulate).until.atMs).toBe(2000 + forMs);
});
