/** Each exercise says which edit is right. That one is judged whole, cut short, and with a fault that misses. */
import { expect, test } from 'vitest';
import type { RunPlan } from '../../../core/analysis/search/opponent.ts';
import { strikeWith } from '../../../core/analysis/search/strikes.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { UnsentMessage } from '../../../core/simulator/sim/message-faults.ts';
import { streams } from '../../../core/simulator/sim/server/streams.ts';
import { sampled, sampleOf } from '../../../e2e/suite/sampled.ts';
import { exercises } from '../../exercises.ts';
import type { Exercise } from './exercise.ts';
import { verdictOfRun } from './judge.ts';
import { calmPlan, failureOf, loadProgram, playExercise, type ExerciseRun, type LoadedProgram } from './play.ts';

function answerOf(exercise: Exercise, run: ExerciseRun): 'held' | 'failed' | 'unknown' {
  return ({ holds: 'held', broken: 'failed', unknown: 'unknown' } as const)[verdictOfRun(exercise, run).status];
}

function cutShort(exercise: Exercise, run: ExerciseRun, share: number): ExerciseRun {
  const records = run.trace.records.slice(0, Math.ceil(share * (run.trace.records.length - 1)));
  const { atMs } = records.at(-1)!;
  records.push({ seq: records.length, atMs, actor: 'run', kind: 'end', cause: null, why: 'stopped' });
  const cut = { ...run, trace: { ...run.trace, records }, isCutShort: true };
  return { ...cut, failure: failureOf(exercise, cut, true) };
}

function playIfSent(program: LoadedProgram, plan: RunPlan): ExerciseRun | undefined {
  try {
    return playExercise(program, plan);
  } catch (error) {
    if (error instanceof UnsentMessage) return undefined;
    throw error;
  }
}

test.each(sampleOf(exercises, 4))('$id never fails its solution, nor passes it without evidence', async (exercise) => {
  const { source } = exercise.edits.find(({ holds }) => holds)!;
  const program = loadProgram(await openNodeSandbox(), exercise, source);
  const calm = playExercise(program, calmPlan(exercise));
  const attacks = exercise.attacks(calm);
  const draw = streams(1)(exercise.id);
  const whole: string[] = [];
  const cut: string[] = [];
  for (let count = 0; count < sampled(10, 3); count++) {
    const decisions = attacks[Math.floor(draw() * attacks.length)]!.map(({ decision }) => decision);
    const run = playIfSent(program, { ...calm.plan, decisions });
    if (!run) continue;
    whole.push(answerOf(exercise, run));
    for (let cuts = 0; cuts < 9; cuts++) cut.push(answerOf(exercise, cutShort(exercise, run, 0.01 + 0.99 * draw())));
  }
  expect(whole).not.toContain('failed');
  expect(whole.filter((answer) => answer === 'held').length).toBeGreaterThan(whole.length / 2);
  expect(new Set(cut)).toEqual(new Set(['unknown']));

  const who = calm.people.at(-1)!;
  const early = { fromMs: 0, toMs: calm.scene.starts[who]! / 2 };
  const late = { fromMs: calm.trace.records.at(-1)!.atMs + 1, toMs: calm.trace.records.at(-1)!.atMs + 1000 };
  for (const period of [...(early.toMs > 0 ? [early] : []), ...(isOver(exercise) ? [late] : [])]) {
    const decisions = [strikeWith({ type: 'pause', process: who, first: 'news', ...period }).decision];
    expect(answerOf(exercise, playExercise(program, { ...calm.plan, decisions }))).toBe('unknown');
  }
});

/** In the others, the code keeps running or keeps a znode. */
function isOver({ id }: Exercise): boolean {
  return ['two-holders', 'orphan-lock', 'did-it-happen', 'build-a-lock-1'].includes(id);
}
