import { expect, test } from 'vitest';
import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import { transcriptOf } from '../../../core/pictures/stage/transcript.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { exercises } from '../../exercises.ts';
import { firstAttack } from '../fixtures/first-attack.ts';
import type { Exercise } from './exercise.ts';
import { judgeProgram } from './judge.ts';
import { calmPlan, type ExerciseRun, loadProgram, playExercise } from './play.ts';
import { exerciseStage } from './stage.ts';
import { exerciseFigure } from './views.ts';

const phone = { width: 340, height: 400 };
const exerciseOf = (id: string): Exercise => exercises.find((exercise) => exercise.id === id)!;

test.each(['build-a-lock-1', 'two-holders'])('the transcript of %s', async (id) => {
  const exercise = exerciseOf(id);
  const { steps } = exerciseStage(exercise, await firstAttack(exercise, exercise.start));
  expect(transcriptOf(steps).join('\n')).toMatchSnapshot();
});

test.each([
  ['did-it-happen', 'bank', 2, /makes 2 charges/],
  ['runs-twice', 'bank', 8, /8 bills for 4 customers/],
])('the figure of %s counts what the verdict counts, with and without the fix', async (id, lane, count, text) => {
  const exercise = exerciseOf(id);
  const countIn = (run: ExerciseRun) =>
    exerciseFigure(exercise, run).lanes.find((one) => one.id === lane)!.marks.length;
  const broken = judgeProgram(await openNodeSandbox(), exercise, exercise.start).run!;
  const fixed = playExercise(
    loadProgram(await openNodeSandbox(), exercise, exercise.edits.find(({ holds }) => holds)!.source),
    broken.plan,
  );
  expect(broken.failure!.text).toMatch(text);
  expect([countIn(broken), countIn(fixed)]).toEqual([count, count / 2]);
});

test('the stage of code that sends bills speaks of bills', async () => {
  const exercise = exerciseOf('runs-twice');
  const stage = exerciseStage(exercise, await firstAttack(exercise, exercise.start));
  const picture = pictureOf(stage, planStage(stage, phone), { step: stage.steps.length - 1 });
  expect(JSON.stringify([transcriptOf(stage.steps), picture])).not.toMatch(/charg/);
  expect(JSON.stringify(stage.boxes)).toContain('8 bills, 4 repeated');
});

test('a znode whose owner has returned is drawn as left behind', async () => {
  const exercise = exerciseOf('orphan-lock');
  const program = loadProgram(await openNodeSandbox(), exercise, {
    code: "await zk.create('/lock/n-', '', { mode: 'ephemeralSequential' });",
  });
  const [lock] = exerciseFigure(exercise, playExercise(program, calmPlan(exercise))).lanes;
  expect(lock!.spans.at(-1)).toMatchObject({ look: 'ghost', tone: 'waits', label: 'Ana’s, left behind' });
});

test('long code shows only the lines around the one at fault', async () => {
  const exercise = exerciseOf('lost-watch');
  const padding = '// padding\n'.repeat(30);
  const stage = exerciseStage(exercise, await firstAttack(exercise, { code: `${padding}nothing();\n${padding}` }));
  const picture = JSON.stringify(pictureOf(stage, planStage(stage, phone), { step: stage.steps.length - 1 }));
  expect(picture).toContain('31 nothing();');
  expect(picture.match(/padding/g)).toHaveLength(6);
});

test('the padlock of a reader’s persistent lock stays with its dead holder', async () => {
  const exercise = exerciseOf('build-a-lock-1');
  const { lock } = exerciseStage(exercise, await firstAttack(exercise, exercise.start));
  expect(lock?.holder.at(-1)?.[2]).toBe('ana');
});
