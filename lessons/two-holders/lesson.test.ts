import { describe, expect, test } from 'vitest';
import type { Trace } from '../../core/trace/record.ts';
import { runOf } from '../kit/fixtures/means.ts';
import { choose } from '../kit/choose.ts';
import { whatHappened } from '../kit/outcome/outcome.ts';
import { play, verdicts } from '../kit/run.ts';
import lesson from './lesson.ts';
import { firstWrite } from './readings.ts';
import { claimed, played } from '../../core/analysis/check/fixtures/played.ts';

function run(variant: string, set: Record<string, number>, seed = lesson.seed): Trace {
  const knobs = Object.entries(set).map(([id, value]) => [id, String(value)] as const);
  const choices = choose(lesson, { variant, seed: String(seed), knobs });
  return play(lesson, choices);
}

const isWell = (trace: Trace) => lesson.story.goal(trace).verdict === 'holds';

describe('claims that can fail do', () => {
  test.each([
    ['as-written', { silenceMs: 3000 }, ['two-believe', 'late-write-taken']],
    ['partitioned', { silenceMs: 3000 }, ['two-believe', 'late-write-taken', 'told-late']],
    ['long-session', { silenceMs: 90_000 }, ['no-late-write']],
    ['corrected', { silenceMs: 3000 }, ['two-believe']],
  ])('%s with %o', (id, set, expected) => {
    const { variant } = choose(lesson, { variant: id });
    const found = verdicts(variant, run(id, set)).filter(({ verdict }) => verdict === 'broken');
    expect(found.map((claim) => claim.id)).toEqual(expected);
  });
});

test('a pause shorter than the timeout can make two holders, and a longer one may not', () => {
  const { variant } = choose(lesson, { variant: 'as-written' });
  const twoBelieve = (silentFromMs: number, silenceMs: number) =>
    verdicts(variant, run('as-written', { silentFromMs, silenceMs })).find(({ id }) => id === 'two-believe')!.verdict;
  expect([twoBelieve(3300, 9000), twoBelieve(500, 11_000)]).toEqual(['holds', 'broken']);
});

test('with the token no knob lets a late write through', () => {
  for (const sessionTimeoutMs of [4000, 40_000])
    for (const silenceMs of [0, 60_000])
      for (const workMs of [100, 20_000])
        for (const latencyMs of [0, 500])
          expect(isWell(run('corrected', { sessionTimeoutMs, silenceMs, workMs, latencyMs }))).toBe(true);
});

const toldLate = (...decisions: string[]) => claimed('two-holders/partitioned', 'told-late', { decisions });

test('what happens to others, or later, does not change when somebody was told', () => {
  const { verdict, measured } = toldLate();
  expect(verdict).toBe('holds');
  expect(toldLate('pause:bo@40000-40500')).toMatchObject({ verdict, measured });
  expect(toldLate('partition:ana,server-1@40000-41000')).toMatchObject({ verdict, measured });
});

test('one who was not cut off is told nothing late', () => {
  expect(claimed('two-holders/partitioned', 'told-late', { knobs: { silenceMs: 0 } })).toMatchObject({
    didNotOccur: true,
  });
});

test('a write without the lock that comes before Bo’s is luck, unless the report checks tokens', () => {
  const says = (variant: string) => whatHappened(lesson, runOf(lesson, variant, 7, { silenceMs: 10_500 })).says;
  expect(says('as-written')).toBe('Lucky: Ana writes without the lock, but happens to write first.');
  expect(says('corrected')).toMatch(/^No harm done/);
  expect(whatHappened(lesson, runOf(lesson, 'corrected', 7, { silenceMs: 12_000 })).says).not.toMatch(/^Lucky/);
});

test('the work is undone if Bo never writes', () => {
  const trace = played('two-holders/as-written', { knobs: { silenceMs: 0 }, decisions: ['kill:bo@2000'] });
  expect(whatHappened(lesson, trace).says).toBe('Bo’s numbers never reach the report.');
});

test('stopping when disconnected makes Ana start her work over, though her session survives', () => {
  const how = { knobs: { silenceMs: 0, workMs: 12_000 }, decisions: ['disconnect:ana@2000'] };
  const writesMs = (variant: string) => firstWrite(played(`two-holders/${variant}`, how), 'ana')!.atMs;
  expect(writesMs('as-written')).toBeLessThan(13_000);
  expect(writesMs('careful')).toBeGreaterThan(2000 + 12_000);
});
