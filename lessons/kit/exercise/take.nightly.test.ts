import { expect, test } from 'vitest';
import { dataOf } from '../../../core/pictures/fixtures/drawing-data.ts';
import { painterOf } from '../../drawing-painters.ts';
import { pacingOf } from '../../../core/pictures/stage/paint/pacing.ts';
import { pictureOf } from '../../../core/pictures/stage/paint/picture.ts';
import { planStage } from '../../../core/pictures/stage/paint/plan.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { exercises } from '../../exercises.ts';
import { lessons } from '../../index.ts';
import { simulatorOf } from '../source/finished/picked-run.ts';
import { storyScene } from '../stage.ts';
import { storyStage } from '../story-stage.ts';
import { attackOn, draggedPlan } from './attack.ts';
import { type JudgedProgram, judgeProgram } from './judge.ts';
import { calmPlan, loadProgram, playExercise } from './play.ts';
import { lessonIdOf } from './setting.ts';
import { exerciseStage } from './stage.ts';
import { type ExerciseTake, exerciseTake } from './take.ts';

const planOf = (stage: Stage) =>
  planStage(stage, { width: 680, height: 380 }, { code: false, painter: painterOf(stage) });

function proofFrame({ stage, until }: ExerciseTake): string {
  const pacing = pacingOf(stage, stage.clock?.speed);
  return JSON.stringify(pictureOf(stage, planOf(stage), pacing.positionAt(pacing.screenMsAt(until))).shapes);
}

/** @param label of an edit; by default, the starting code. */
async function attacked(id: string, label?: string) {
  const exercise = exercises.find((one) => one.id === id)!;
  const lesson = lessons.find((one) => one.id === lessonIdOf(id))!;
  const source = exercise.edits.find((edit) => edit.label === label)?.source ?? exercise.start;
  const { run, program } = judgeProgram(await openNodeSandbox(), exercise, source) as Required<JudgedProgram>;
  const attack = attackOn(program, run);
  const dragTo = (value: number) => playExercise(program, draggedPlan({ ...attack!, value }));
  const takeOf = (shown = run) => exerciseTake(exercise, shown, storyScene(lesson), attack);
  return { lesson, run, attack: attack!, dragTo, takeOf };
}

test.each(['two-holders', 'lost-watch', 'runs-twice'])('%s has its lesson’s people, in their places', async (id) => {
  const { lesson, takeOf } = await attacked(id);
  const placesIn = (stage: Stage) =>
    stage.boxes.filter(({ kind }) => kind !== 'panel').map((box) => [box.name, planOf(stage).frames.get(box.id)]);
  const story = storyStage(lesson, simulatorOf(lesson)('as-written', {}, []), { speed: 2 });
  expect(placesIn(takeOf().stage)).toEqual(placesIn(story));
});

test('a short freeze does no harm and a long one does, on the same axis', async () => {
  const { attack, dragTo, takeOf } = await attacked('two-holders');
  const runs = [0, 2000, attack.max].map(dragTo);
  expect(runs.map(({ failure }) => failure?.kind)).toEqual([undefined, undefined, 'late-write']);
  expect(new Set(runs.map((run) => takeOf(run).figure.endMs)).size).toBe(1);
});

test.each([
  ['two-holders', 'length', undefined],
  ['runs-twice', 'time', 'Leave a note afterwards'],
  ['orphan-lock', 'message', undefined],
])('the handle of %s drags a %s, and starts at the opponent’s run', async (id, drags, label) => {
  const { attack, run, dragTo } = await attacked(id, label);
  expect(attack.drags).toBe(drags);
  expect(draggedPlan(attack)).toEqual(run.plan);
  expect(dragTo(attack.value + attack.step).plan).not.toEqual(run.plan);
});

test('the proof frame shows every refusal that the verdict counts, beside the full slots', async () => {
  const { run, takeOf } = await attacked('timing-not-load', 'Wait a random time');
  const [refused] = /\d+/.exec(run.failure!.text)!;
  const frame = proofFrame(takeOf());
  expect(frame).toContain(`"${refused}"`);
  expect(frame).toContain('5 of 5 slots busy');
});

test.each([
  ['orphan-lock', undefined, ['delete lost', 'left behind, and first'], '"first in line"'],
  ['build-a-lock-1', 'Delete it after 10 s', ['deleted by Bo', 'works, no lock'], 'locked 0.2'],
  ['build-a-lock-2', 'Wait until it’s gone, then work', ['/job is gone', 'works, no lock'], '"waits"'],
  ['build-a-lock-2', 'Wait for its next change', ['watch set too late'], 'watches /job'],
])('the proof frame of %s shows why the code fails: %s', async (id, label, shown, absent) => {
  const frame = proofFrame((await attacked(id, label)).takeOf());
  for (const text of shown) expect(frame).toContain(text);
  expect(frame).not.toContain(absent);
});

test('a released znode counts as locked only from its turn, not from its creation', async () => {
  const { takeOf } = await attacked('build-a-lock-3', 'Watch the one ahead');
  const texts = dataOf('tickets', takeOf().stage).tickets.map(({ status }) => status.at(-1)![2].text);
  expect(texts).toEqual(['locked 0.2–2.3 s', 'locked 2.3–4.3 s', 'locked 4.3–6.3 s']);
});

test('six workers that start at once stand in the order of their numbers', async () => {
  const { stage } = (await attacked('build-a-lock-3', 'Watch the holder')).takeOf();
  const { tickets } = dataOf('tickets', stage);
  const titles = stage.boxes.flatMap(({ id }) => tickets.find(({ owner }) => owner === id)?.title ?? []);
  expect(titles).toEqual(['#0', '#1', '#2', '#3', '#4', '#5']);
});

test('a note that is left without any lock is not drawn as a lock', async () => {
  const exercise = exercises.find(({ id }) => id === 'runs-twice')!;
  const code = "for (const one of customers) await bill(one);\nawait zk.create('/done').catch(() => {});";
  const run = playExercise(loadProgram(await openNodeSandbox(), exercise, { code }), calmPlan(exercise));
  const take = exerciseTake(exercise, run, storyScene(lessons.find(({ id }) => id === exercise.id)!), undefined);
  expect(dataOf('tickets', take.stage)).toMatchObject({ tickets: [], note: { path: '/done' } });
  expect(take.stage.lock).toBeUndefined();
  expect(proofFrame(take)).toContain('“done”');
});

test('the strip marks both workers while they work at once', async () => {
  const { figure } = (await attacked('build-a-lock-2', 'Wait until it’s gone, then work')).takeOf();
  const harmed = figure.lanes.filter(({ spans }) => spans.some(({ tone }) => tone === 'harm'));
  expect(harmed.map(({ id }) => id)).toEqual(['bo', 'cleo']);
});

test('a crash and its restart each have their own time', async () => {
  const { takeOf } = await attacked('registration');
  expect(takeOf().stops[0]!.text).toBe('Ana crashes at 6 s, and restarts 1 s later.');
});

test('the other shop stays off the stage while the verdict is about the first', async () => {
  const { takeOf } = await attacked('did-it-happen');
  expect(proofFrame(takeOf())).toContain('charged again');
  expect(proofFrame(takeOf())).not.toMatch(/other shop/i);
});

test('callers who crash with a permit are not said to lose a lock', async () => {
  const exercise = exercises.find(({ id }) => id === 'timing-not-load')!;
  const code = "const permit = await zk.semaphore('/model', 20);\nawait model.call();\nawait permit.release();";
  const run = playExercise(loadProgram(await openNodeSandbox(), exercise, { code }), calmPlan(exercise));
  const told = exerciseStage(exercise, run).steps.flatMap(({ text, messages }) => [
    text,
    ...messages.map(({ label }) => label),
  ]);
  expect(told.join('\n')).not.toMatch(/lost the lock|× changed/);
});
