import { expect, test } from 'vitest';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { variantOf } from '../kit/model.ts';
import { choicesOf, draw, play, verdicts } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { hasHappened } from '../../core/pictures/stage/track.ts';
import { storyStage } from '../kit/story-stage.ts';
import lesson from './lesson.ts';
import { saveInTime, wakesAtZero } from './readings.ts';

test('claims that can fail do', () => {
  const brokenIn = (id: string, knobs: Record<string, number>) =>
    verdicts(variantOf(lesson, id), runOf(lesson, id, 7, knobs))
      .filter(({ verdict }) => verdict === 'broken')
      .map((claim) => claim.id);
  expect(brokenIn('as-written', { lateMs: 500 })).toEqual(['late-write-taken']);
  expect(brokenIn('as-written', { lost: 0 })).toEqual(['two-believe', 'late-write-taken']);
  expect(brokenIn('often', { lost: 3 })).toEqual(['never-both', 'no-late-write']);
  expect(brokenIn('corrected', { frozenMs: 6000 })).toEqual(['never-both', 'no-late-write']);
});

test('how short a delay does harm depends on when Ana writes', () => {
  const lateWrite = (workMs: number) =>
    claimed('lease/as-written', 'late-write-taken', { knobs: { lateMs: 1000, workMs } }).verdict;
  expect([lateWrite(3000), lateWrite(3300)]).toEqual(['broken', 'holds']);
});

test('two counts of the same length run out, one later by what the answer took', () => {
  const countsIn = (id: string) => {
    const { lanes } = draw(lesson, runOf(lesson, id));
    return lanes.slice(0, 2).map(({ wedges: [wedge] }) => [wedge!.fromMs, wedge!.toMs]);
  };
  const [[grantedMs, overMs], [answeredMs, believedMs]] = countsIn('as-written') as [number[], number[]];
  expect(believedMs! - overMs!).toBe(answeredMs! - grantedMs!);
  // Counted from the request, the second begins and ends before the first.
  const [server, ana] = countsIn('corrected') as [number[], number[]];
  expect([ana[0]! < server[0]!, ana[1]! < server[1]!]).toEqual([true, true]);
});

test('a server that is started again keeps its leases and its count where it has them on disk', () => {
  const restarted = (id: string) => {
    const decisions = ['kill:grantor@300-1300'];
    const how = { knobs: { lateMs: 0, lost: 0, frozenMs: 0 }, decisions };
    return variantOf(lesson, id).claims.map((claim) => claimed(`lease/${id}`, claim.id, how).verdict);
  };
  expect(restarted('corrected')).toEqual(['holds', 'holds']);
  expect(restarted('as-written')).toEqual(['holds', 'holds']);
});

test('a frozen holder’s number stays too low, though the server was started again meanwhile', () => {
  const how = { decisions: ['kill:grantor@9000-9500'] };
  expect(claimed('lease/fenced', 'no-late-write', how).verdict).toBe('holds');
});

test('the stage counts down by both clocks: at the late write, the server’s has started again, and Ana’s has a second left', () => {
  const stage = stageFor(lesson, runOf(lesson, 'as-written'));
  const at = (text: string) =>
    describeStage(
      stage,
      stage.steps.find((step) => step.text.includes(text))!,
    ).join(' ');
  expect(at('“renew”')).toMatch(/5\.0 s left by Ana’s clock.*3\.0 s left by the server’s clock/);
  expect(at('although Bo')).toMatch(/1\.0 s left by Ana’s clock.*9\.0 s left by the server’s clock/);
});

test('a lock for every write takes two rounds of consensus each, and a lease takes two in all', () => {
  const roundsIn = (id: string) =>
    draw(lesson, runOf(lesson, id)).lanes.find((lane) => lane.id === 'replicas')!.marks.length;
  expect([roundsIn('every-write'), roundsIn('replicated')]).toEqual([16, 2]);
});

test('even a short time with two holders is drawn', () => {
  const bandsAt = (lateMs: number) => draw(lesson, runOf(lesson, 'as-written', 7, { lateMs })).bands.length;
  expect([bandsAt(0), bandsAt(100)]).toEqual([0, 1]);
});

test('each request is a round, which the second of three votes decides', () => {
  const { boxes } = storyStage(lesson, runOf(lesson, 'replicated', 7, { workMs: 1000 }));
  const parts = boxes.flatMap((box) => (box.kind === 'panel' ? box.parts : []));
  const { rounds } = parts.find((part) => part.is === 'rounds')!;
  expect(rounds.map(({ request }) => request).join(' ')).toBe('acquire renew renew renew release');
  for (const { votes, decided } of rounds)
    expect(votes.filter(({ counted }) => hasHappened(counted, decided!))).toHaveLength(2);
});

test.each([
  ['as-written', { lateMs: 300 }, /^Lucky: /],
  ['as-written', { lateMs: 0 }, /^No harm done/],
  ['complete', { lateMs: 3000, termMs: 5000 }, /^Ana stops without writing/],
])('%s with %o is summed up as %s', (id, knobs, heading) => {
  expect(whatHappened(lesson, runOf(lesson, id, 7, knobs)).says).toMatch(heading);
});

test.each([
  ['while she builds', 7000, 'holds'],
  ['between her check and her write', 7120, 'broken'],
])('with a check before each write, and a freeze %s (at %i ms), the goal is: %s', (_when, fromMs, verdict) => {
  const knobs = { lateMs: 0, lost: 0, frozenMs: 0, workMs: 2300 };
  const trace = play(lesson, {
    ...choicesOf(lesson, variantOf(lesson, 'frozen-check'), knobs),
    decisions: [{ type: 'fault', fault: { type: 'pause', process: 'ana', fromMs, toMs: fromMs + 5000 } }],
  });
  expect(lesson.story.goal(trace).verdict).toBe(verdict);
});

test.each([
  [2000, 9100, false],
  [3000, 10_100, true],
  [3500, undefined, true],
])('after a freeze of %i ms, Ana saves in time at %s; her own count has run out: %s', (forMs, savesMs, isAtZero) => {
  const trace = play(lesson, {
    ...choicesOf(lesson, variantOf(lesson, 'corrected'), { lateMs: 0, lost: 0, workMs: 2300 }),
    decisions: [{ type: 'fault', fault: { type: 'pause', process: 'ana', fromMs: 7100, toMs: 7100 + forMs } }],
  });
  const save = saveInTime(trace);
  expect(save && Math.round(save.atMs / 100) * 100).toBe(savesMs);
  expect(wakesAtZero(trace)).toBe(isAtZero);
});
