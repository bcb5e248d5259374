import { expect, test } from 'vitest';
import type { PanelBox } from '../../core/pictures/stage/stage.ts';
import { instantAt, valueAt } from '../../core/pictures/stage/track.ts';
import { usualPreset } from '../../core/machines/lock-service/presets.ts';
import measured from '../extras/services/measured.json' with { type: 'json' };
import { runOf } from '../kit/fixtures/means.ts';
import { storyTexts } from '../kit/fixtures/story-texts.ts';
import { variantOf } from '../kit/model.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { draw, verdicts } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import { storyStage } from '../kit/story-stage.ts';
import { momentOf } from '../kit/story/numbers.ts';
import { faultChoice, knobs, locks } from './cast.ts';
import { isWrittenLate } from './checks.ts';
import { boGotMs, historiesOf } from './history.ts';
import lesson from './lesson.ts';

const run = (variant: string, knobs: Record<string, number> = {}) => runOf(lesson, variant, lesson.seed, knobs);
const lateIn = (variant: string, knobs: Record<string, number>) =>
  historiesOf(run(variant, knobs))
    .filter(isWrittenLate)
    .map(({ service }) => service);

test.each([
  ['as-written', { troubleMs: 3000 }, ['late-with-three']],
  ['as-written', { trouble: faultChoice('Ana hangs') }, ['late-with-three', 'nobody-stuck']],
  ['long-term', { troubleMs: 60_000 }, ['no-late-write']],
  ['postgres', { trouble: faultChoice('servers crash') }, ['late-with-three', 'no-late-write']],
  ['hung', { trouble: faultChoice('Ana is killed') }, ['stuck-with-three']],
])('claims that can fail do: %s with %o', (id, knobs, expected) => {
  const broken = verdicts(variantOf(lesson, id), run(id, knobs)).filter(({ verdict }) => verdict === 'broken');
  expect(broken.map((claim) => claim.id)).toEqual(expected);
});

test.each([
  ['Ana freezes', 9000, ['Redis', 'etcd', 'Kubernetes']],
  ['Ana is killed', 9000, []],
  ['Ana is cut off', 20_000, ['Redis']],
  ['clocks jump', 9000, ['Redis']],
  ['servers crash', 9000, ['Redis', 'PostgreSQL']],
  ['nothing', 9000, []],
  ['nothing', 20_000, ['Redis']],
] as const)('%s, with %d ms of work: late writes with %j, and none once the write is checked', (name, workMs, late) => {
  const knobs = { trouble: faultChoice(name), workMs };
  expect([lateIn('as-written', knobs), lateIn('corrected', knobs)]).toEqual([late, []]);
});

test('only PostgreSQL hands a killed holder’s lock on at once', () => {
  const trace = run('as-written', { trouble: faultChoice('Ana is killed') });
  const killedMs = momentOf('ana-is-killed', lesson, trace);
  const prompt = historiesOf(trace).filter((history) => boGotMs(history) - killedMs < 5000);
  expect(prompt.map((history) => [history.service, Math.round(boGotMs(history) - killedMs)])).toEqual([
    ['PostgreSQL', 0],
  ]);
});

test('cut off, she leaves etcd’s lock within a second of losing it, and stops leading before Bo starts', () => {
  const trace = run('as-written', { trouble: faultChoice('Ana is cut off'), workMs: 20_000 });
  const at = (event: string) => momentOf(event, lesson, trace);
  expect(Math.abs(at('ana-leaves-etcd') - at('bo-gets-etcd'))).toBeLessThan(1000);
  expect(at('ana-stops-leading')).toBeLessThan(at('bo-gets-kubernetes'));
});

test('the simulated waits overlap the measured ones, give or take half a second', () => {
  const runs = Array.from({ length: 10 }, (_, at) => historiesOf(runOf(lesson, 'as-written', at + 1)));
  for (const [at, { service }] of locks.entries()) {
    const simulated = runs.map((histories) => boGotMs(histories[at]!) - knobs.troubleFromMs.value);
    const real = measured.runs
      .filter(({ client, trouble }) => client === usualPreset[service] && trouble === 'frozen')
      .flatMap(({ nextMs }) => nextMs.map((waitMs) => waitMs ?? Infinity));
    expect(Math.min(...simulated)).toBeLessThan(Math.max(...real) + 500);
    expect(Math.max(...simulated)).toBeGreaterThan(Math.min(...real) - 500);
  }
});

test('the figure and Explore say what became of each lock', () => {
  const trace = run('as-written');
  const ends = draw(lesson, trace).lanes.map(({ spans }) => spans.at(-1)!.says);
  expect(ends).toEqual(['holds no lock', ...Array<string>(3).fill('late write'), 'Bo has written']);
  expect(whatHappened(lesson, trace).says).toBe('Ana writes late, with Redis, etcd and Kubernetes.');
  expect(whatHappened(lesson, run('hung')).says).toBe('Bo never gets the lock, with etcd, Kubernetes and PostgreSQL.');
});

test('on the stage, a clock runs out on a holder that hangs, and a thread keeps its lock', () => {
  const secondsUsed = (id: string) => {
    const { boxes } = stageFor(lesson, run(id, { trouble: faultChoice('Ana hangs') }));
    const { termMs, endsMs } = (boxes.find((box) => box.id === id) as PanelBox).parts.find(
      (part) => part.is === 'countdown',
    )!;
    return [3000, 6000, 9000].map((atMs) => Math.floor((termMs! - valueAt(endsMs, instantAt(atMs))! + atMs) / 1000));
  };
  expect(secondsUsed('redis')).toEqual([2, 5, 8]);
  expect(secondsUsed('etcd')).toEqual([2, 2, 2]);
});

test.each([
  ['as-written', 'Ana freezes', 30_000, ['Ana frozen 30 s', 'renewals stop', 'still open', 'overwrote Bo’s']],
  ['corrected', 'Ana freezes', 30_000, ['tried to write', 'no lock: refused', 'token 1 < 2: refused']],
  ['as-written', 'her work takes longer', 10_000, ['Ana needs 19 s', 'expired at 10 s', 'overwrote Bo’s']],
  ['as-written', 'servers go down', 1000, ['crashed: down 1 s', 'wiped at 3 s', 'broken', 'overwrote Bo’s']],
] as const)('%s, %s: the rows keep the fault, and what it did to each lock', (id, name, troubleMs, labels) => {
  const trace = run(id, { trouble: faultChoice(name), troubleMs });
  const texts = storyTexts(storyStage(lesson, trace, { speed: 9 }), momentOf('ana-writes', lesson, trace));
  expect(texts).toEqual(expect.arrayContaining([...labels]));
});
