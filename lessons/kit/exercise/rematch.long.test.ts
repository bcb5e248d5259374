import { expect, test } from 'vitest';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { parseDecision, type Decision } from '../../../core/simulator/scenario/decision.ts';
import type { ProgramSource } from '../../../core/trace/record.ts';
import { exercises } from '../../exercises.ts';
import { verdictOfRun } from './judge.ts';
import { calmPlan, loadProgram, playExercise } from './play.ts';
import { withRematch } from './rematch.ts';

/** Takes a calm run for the opponent's search. Without a source, it runs the solution. */
async function rematch(id: string, decision?: Decision, source?: ProgramSource) {
  const exercise = exercises.find((candidate) => candidate.id === id)!;
  const solution = exercise.edits.find(({ holds }) => holds)!.source;
  const program = loadProgram(await openNodeSandbox(), exercise, source ?? solution);
  const run = playExercise(program, calmPlan(exercise));
  return withRematch(
    { verdict: verdictOfRun(exercise, run), run, program },
    { ...run.plan, decisions: decision ? [decision] : [] },
  );
}

const death = parseDecision('kill:ana@1200');

test('code that held is shown with the fault, on its own line', async () => {
  const { verdict, run } = await rematch('build-a-lock-1', death);
  expect(run?.plan.decisions).toEqual([death]);
  expect(verdict).toMatchObject({ status: 'holds', marks: [{ line: 6, text: 'Ana dies here' }] });
});

test('where the starting code fails without a fault, code that held is shown under the first attack', async () => {
  const { verdict, run } = await rematch('build-a-lock-2');
  expect(verdict.status).toBe('holds');
  expect(run?.plan.decisions).not.toEqual([]);
});

test('a failure that the opponent missed is not hidden', async () => {
  const { start } = exercises.find(({ id }) => id === 'build-a-lock-1')!;
  const { verdict } = await rematch('build-a-lock-1', death, start);
  expect(verdict.failure).toBe('incomplete');
});

test('the calm run stays if the code never sends the message', async () => {
  const { run } = await rematch('did-it-happen', { type: 'drop', message: 'bank>the-shop:answered:9' });
  expect(run?.plan.decisions).toEqual([]);
});

test('a late fault leaves registration its 30 s', async () => {
  const code = `await sleep(20_000);\nawait zk.create(path, '', { mode: 'ephemeral' });`;
  const { verdict, run } = await rematch('registration', parseDecision('kill:ana@58000-59000'), { code });
  expect([verdict.status, run?.plan.decisions.length]).toEqual(['holds', 1]);
});

test.each([
  [15_000, 'holds'],
  [22_000, 'incomplete'],
])('a lock that is left unused for a session and %i ms after a death: %s', async (ms, expected) => {
  const { code } = exercises.find(({ id }) => id === 'build-a-lock-3')!.edits.find(({ holds }) => holds)!.source;
  const slow = `const began = Date.now();\n${code}`.replace(
    'await work',
    `if (Date.now() - began > 8000 && Date.now() - began < 14_000) await sleep(${ms});\n$&`,
  );
  const { verdict } = await rematch('build-a-lock-3', death, { code: slow });
  expect(verdict.failure ?? verdict.status).toBe(expected);
});
