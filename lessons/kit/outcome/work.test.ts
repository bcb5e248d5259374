import { expect, test } from 'vitest';
import { lessons } from '../../index.ts';
import { choose, findLesson } from '../choose.ts';
import { gateProblems } from '../fixtures/gates.ts';
import { viewedRun } from '../fixtures/viewed-run.ts';
import type { Lesson } from '../lesson.ts';
import { play } from '../run.ts';
import { gradeOf } from '../story/fifty-runs.ts';
import { whatHappened } from './outcome.ts';
import { doneIf } from './work.ts';

/** @param run `idempotency/lock trouble=1`. */
function played(run: string) {
  const [name, ...settings] = run.split(/ (?=\w+=)/);
  const [id, variant] = name.split('/');
  const lesson = findLesson<Lesson>(lessons, id);
  const knobs = settings.map((setting) => setting.split('=') as [string, string]);
  return { lesson, trace: play(lesson, choose(lesson, { variant, knobs })) };
}

test.each([
  ['idempotency/lock trouble=1 apartMs=6000 chargeMs=1000', 'harm', 'Ana has paid, and never gets her parcel.'],
  ['idempotency/corrected trouble=1', 'late', 'Ana has paid, and her parcel waits for her next try.'],
  ['session/dead-and-listed', 'late', 'Ana is dead, and clients are still sent to her.'],
  ['which-lock/short-term', 'late', 'The report is never written with Redis.'],
  ['quorum-write/saga readsAtMs=2100', 'late', 'The payment isn’t saved.'],
])('undone work is not green: %s', (run, grade, says) => {
  const { lesson, trace } = played(run);
  expect([gradeOf(lesson, trace), whatHappened(lesson, trace).says]).toEqual([grade, says]);
});

test.each([
  ['lock-recipe/as-written leaves=1 leavesAtMs=9000', 'Lucky: Cleo goes in without looking'],
  ['lock-recipe/corrected leaves=1 leavesAtMs=9000', 'Cleo waits'],
  ['lock-recipe/as-written leaver=nobody', 'No harm done.'],
  ['runs-twice/crash-before-note crashMs=600', 'Lucky: Ana crashes before her first bill.'],
  ['runs-twice/keyed-crash crashMs=600', 'No harm done.'],
  ['which-lock/redis troubleMs=9000', 'Lucky: Ana loses the lock with Redis,'],
  ['which-lock/as-written trouble=servers go down', 'Lucky: Ana loses the lock with Redis and PostgreSQL,'],
  ['which-lock/etcd trouble=servers go down', 'No harm done.'],
])('a run says whether it was lucky: %s', (run, says) => {
  const { lesson, trace } = played(run);
  expect(whatHappened(lesson, trace).says.slice(0, says.length)).toBe(says);
});

test('calls that fail in time do no harm, but the run is not green', () => {
  const { lesson, trace } = played('kazoo-retry/each');
  expect(whatHappened(lesson, trace)).toMatchObject({
    isHarmed: false,
    says: 'Every call returns by its deadline, with an error.',
  });
});

test('a late write overwrites nobody who has yet to write there', () => {
  const { lesson, trace } = played('leader-election/numbered silentFromMs=3000 silenceMs=24000');
  const [harm] = whatHappened(lesson, trace).harms;
  expect([harm!.text, harm!.overwritten]).toEqual([
    'the shop takes a write from Ana after Bo has taken over.',
    undefined,
  ]);
});

test('a heading names everybody who is refused', () => {
  const { lesson, trace } = played('which-lock/short-term');
  const story = { ...lesson.story, work: doneIf(() => true, '') };
  expect(whatHappened({ ...lesson, story }, trace).says).toBe(
    'No harm done. Ana is refused with Redis and Kubernetes, and Bo with Redis.',
  );
});

test('a run that can’t show its work is not green', () => {
  const { lesson, trace } = played('two-holders/corrected');
  const story = { ...lesson.story, work: () => ({ verdict: 'unknown' }) as const };
  expect(whatHappened({ ...lesson, story }, trace).says).toBe('The run can’t tell if the work is done.');
});

test('the gates find a missing number in a heading', () => {
  const { lesson, trace } = played('session/dead-and-listed');
  const story = { ...lesson.story, work: doneIf(() => false, 'it waits NaN s') };
  const changed = { ...lesson, story };
  expect(gateProblems(changed, viewedRun(changed, trace))).toContain('It waits NaN s.');
});
