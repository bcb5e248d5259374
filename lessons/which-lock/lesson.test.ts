import { expect, test } from 'vitest';
import { runOf } from '../kit/fixtures/means.ts';
import { variantOf } from '../kit/model.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { draw, verdicts } from '../kit/run.ts';
import { momentOf } from '../kit/story/numbers.ts';
import { faultChoice, locks } from './cast.ts';
import { isWrittenLate } from './checks.ts';
import { boGotMs, historiesOf } from './history.ts';
import lesson from './lesson.ts';
import { measuredWaitsMs, simulatedWaitsMs } from '../extras/services/waits.ts';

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

test('the story’s 15 s for Kubernetes and two hours for PostgreSQL are those of the presets', () => {
  const [, , kubernetes, postgres] = locks.map(({ rules }) => rules);
  expect([kubernetes!.termMs, postgres!.keepalive?.idleMs]).toEqual([15_000, 2 * 3_600_000]);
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
  const measured = measuredWaitsMs();
  for (const [at, simulated] of simulatedWaitsMs().entries()) {
    expect(Math.min(...simulated)).toBeLessThan(Math.max(...measured[at]!) + 500);
    expect(Math.max(...simulated)).toBeGreaterThan(Math.min(...measured[at]!) - 500);
  }
});

test('the figure and Explore say what became of each lock', () => {
  const trace = run('as-written');
  const ends = draw(lesson, trace).lanes.map(({ spans }) => spans.at(-1)!.says);
  expect(ends).toEqual(['holds no lock', ...Array<string>(3).fill('late write'), 'Bo has written']);
  expect(whatHappened(lesson, trace).says).toBe('Ana writes late, with Redis, etcd and Kubernetes.');
  expect(whatHappened(lesson, run('hung')).says).toBe('Bo never gets the lock, with etcd, Kubernetes and PostgreSQL.');
});
