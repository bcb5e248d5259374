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
import { pickedRun, simulatorOf } from '../kit/source/finished/picked-run.ts';
import { takeWords } from '../kit/source/finished/take.ts';
import { storyStage } from '../kit/story-stage.ts';
import { amountOf } from '../kit/story/amount-of.ts';
import { storyOf } from '../kit/story/story-of.ts';
import type { ReaderPick, StagedBeat } from '../kit/story/story.ts';
import lesson from './lesson.ts';

const simulate = simulatorOf(lesson);
const { beats } = storyOf(lesson, readFileSync(new URL('story.md', import.meta.url), 'utf8'), meansFor(lesson));
const scriptOf = (id: string) => (beats.find((beat) => beat.id === id) as StagedBeat).script;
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
    [isLost, 'Bo’s work is lost', 'The same accident', 'before the client notices', 'Without a fix, Ana overwrites Bo'],
    [isLost, `arrives ${duration(ana.atMs - bo.atMs)} after his`],
    [isLucky, 'Two holders', 'Accepted', 'gets in, but before Bo’s', 'Bo will write next'],
    [isLucky, `is ${duration(bo.atMs - ana.atMs)} ahead`],
    [isUnlocked, 'still believes that the lock is hers'],
    [isUnlocked && !ana.isAccepted, 'Refused', 'Bo’s work is safe', 'token 1, and the storage has already seen'],
    [isUnlocked && bo.atMs <= nowMs, 'Bo gets the lock, with token 2', 'remembers his token'],
    [expiredMs <= nowMs, 'Her session has expired'],
    [isOrderly, 'No harm'],
    [isKept, 'Safe, this time', 'so her token is the highest'],
    [isKept, `while Bo waits ${Math.round((bo.atMs - workMs) / 1000) - 1} s`],
    [isKept, dialMs > 0 ? `had ${duration(dialMs)} left` : 'Her dial was empty'],
    [silenceMs === 0, 'Without a freeze'],
    [silentFromMs < workMs && workMs < wakesMs, 'The result of her query has arrived'],
    [silenceMs > 0 && silentFromMs > workMs && ana.atMs < wakesMs, 'had already sent'],
  ];
  return facts.flatMap(([isTrue, ...phrases]) => (isTrue ? phrases : []));
}

const freezes = (fromMs: number, seconds: number[], option?: string): ReaderPick[] =>
  seconds.map((length) => ({ option, timing: { fromMs, forMs: length * 1000 } }));

test.each<[string, ReaderPick[]]>([
  ['guess', [{ option: 'Freeze Ana' }]],
  ['freeze', [1234, 2000, 3000, 4800].flatMap((fromMs) => freezes(fromMs, [0, 0.5, 7, 9, 10, 12, 14.5, 15, 22]))],
  ['fixes', [undefined, 'careful', 'long-session'].flatMap((id) => freezes(2000, [20, 39, 40, 45, 57], id))],
  ['token', freezes(2000, [1, 5, 9, 10, 14, 15, 57])],
])('#%s says only what is true in its proof frame', (id, picks) => {
  const script = scriptOf(id);
  for (const pick of picks) {
    const { variant, knobs, until, stops, captions, verdict } = takeWords(lesson, script, pick, simulate);
    const phrases = truePhrases(simulate(variant, knobs), until.atMs);
    const said = [...stops, ...captions].filter(({ atMs }) => atMs <= until.atMs).map(({ html }) => html);
    if (script.replies.length > 0)
      said.push(verdict!.reply!.replace(/^\*\*(Bo.s work is lost|Two holders, and).*?\*\*/, ''), verdict!.result);
    expect(said.length).toBeGreaterThan(1);
    const unfounded = said.filter((text) => !phrases.some((phrase) => plain(text).includes(phrase)));
    expect(unfounded, JSON.stringify(pick)).toEqual([]);
  }
});

test.each([500, 7000])('a freeze of %i ms rests as she wakes, on the dial that the reply quotes', (forMs) => {
  const script = scriptOf('freeze');
  expect(takeWords(lesson, script, { timing: { fromMs: 2000, forMs } }, simulate).until.atMs).toBe(2000 + forMs);
});

test.each([3000, 12_000, 21_000])('Ana holds the lock when her write leaves for an outage of %i ms', (forMs) => {
  const { trace } = pickedRun(lesson, scriptOf('outage'), { timing: { fromMs: 4700, forMs } }, simulate);
  const sent = trace.records.find(({ kind, actor }) => kind === 'send' && actor === 'ana/caller')!;
  expect(sent.atMs).toBeLessThan(expiriesOf(trace)[0]?.record.atMs ?? Infinity);
  expect(writesOf(trace).find(({ who }) => who === 'ana')!.atMs).toBeGreaterThanOrEqual(4700 + forMs);
});
