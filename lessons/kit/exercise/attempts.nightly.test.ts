/** The attempts in each lesson's fixtures are model-labelled: they were written as a reader might, with the expected verdict. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { replay } from '../../../core/kernel/replay.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { readTrace, writeTrace } from '../../../core/trace/ndjson.ts';
import type { ProgramSource } from '../../../core/trace/record.ts';
import { exercises } from '../../exercises.ts';
import { wordsOf } from '../../../core/text/verdict.ts';
import { judgeProgram } from './judge.ts';
import { planOf, playExercise } from './play.ts';

type Attempt = ProgramSource & { exercise: string; name: string; expected: string };

const root = join(import.meta.dirname, '../..');
const attempts = readdirSync(root)
  .map((folder) => join(root, folder, 'fixtures/attempts.json'))
  .filter((file) => existsSync(file))
  .flatMap((file) => JSON.parse(readFileSync(file, 'utf8')) as Attempt[]);

describe.each(exercises)('$id', (exercise) => {
  const own = attempts.filter((attempt) => attempt.exercise === exercise.id);

  test('has attempts, hints, and three edits of which one holds', () => {
    expect(own.length).toBeGreaterThan(5);
    expect(exercise.hints.length).toBeGreaterThan(1);
    expect(exercise.edits.map(({ holds = false }) => holds).sort()).toEqual([false, false, true]);
  });

  test.each(own)('$name: $expected', async (attempt) => {
    const { verdict, run, program } = judgeProgram(await openNodeSandbox(), exercise, attempt);
    expect(verdict.failure ?? verdict.status, wordsOf(verdict)).toBe(attempt.expected);
    if (!run || run.trace.records.length > 5000) return;
    const saved = writeTrace(run.trace);
    expect(writeTrace(replay(readTrace(saved), run.actors))).toBe(saved);
    expect(writeTrace(playExercise(program!, planOf(run.trace.header)).trace)).toBe(saved);
  });
});
