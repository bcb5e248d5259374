import { expect, test } from 'vitest';
import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { exercises } from '../../exercises.ts';
import { lessons } from '../../index.ts';
import { shownSource } from '../fixtures/listings/shown-source.ts';
import { wordsOf } from '../../../core/text/verdict.ts';
import { judgeProgram } from './judge.ts';
import { calmPlan, loadProgram, playExercise } from './play.ts';
import { lessonIdOf } from './setting.ts';

/** By exercise: the variant that its story shows as the fix, and then others that it shows to fall short. */
const shown: Record<string, [fix: string, ...others: string[]]> = {
  'build-a-lock-1': ['ephemeral'],
  'build-a-lock-2': ['herd', 'ephemeral'],
  'build-a-lock-3': ['next-in-line', 'line'],
  'did-it-happen': ['pending', 'once', 'ask-first'],
  idempotency: ['corrected', 'claim', 'bank-only', 'lock'],
  'lost-watch': ['corrected', 'persistent', 'watch-again'],
  'orphan-lock': ['corrected'],
  registration: ['corrected', 'every-session', 'replacing'],
  'runs-twice': ['keyed', 'crash-before-note', 'note-first', 'skip'],
  'timing-not-load': [
    'semaphore-three-tries',
    'lock-three-tries',
    'jitter-alone',
    'local-three-tries',
    'paced-three-tries',
  ],
  'two-holders': ['corrected', 'long-session', 'careful'],
};

test.each(sampleOf(exercises, 3))('$id: the fix that the story shows holds when it is typed in', async (exercise) => {
  const lesson = lessons.find(({ id }) => id === lessonIdOf(exercise.id))!;
  for (const [index, variant] of shown[exercise.id]!.entries()) {
    const { verdict } = judgeProgram(await openNodeSandbox(), exercise, shownSource(lesson, variant));
    expect
      .soft(verdict.failure ?? verdict.status, `${variant}: ${wordsOf(verdict)}`)
      .toBeOneOf(index === 0 ? ['holds'] : ['broken', 'incomplete']);
  }
});

/** Each case has the whole seconds at which its processes return `true`, in a run without faults. */
test.each([
  ['timing-not-load', "await rateLimit('25 every 2 s'); return true;", [...Array(25).fill(0), ...Array(25).fill(2)]],
  [
    'timing-not-load',
    'const take = () => semaphoreOfThisProcess(1); setTimeout((await take()).release, 1000); return !!await take();',
    Array(50).fill(1),
  ],
  ['orphan-lock', 'const id = randomId(); return await findMine(id) === await findMine(id);', [0, 1, 8]],
  ['runs-twice', "return !!await tryLock('/billing');", [0]],
  ['idempotency', "return withLock('k', 9000, () => sleep(1000).then(() => true));", [1, 2, 3, 11]],
  ['two-holders', 'setTimeout(stopWork, 1000); setTimeout(restartWork, 3000); return !!await work();', [7, 8]],
])('%s runs %s', async (id, code, seconds) => {
  const exercise = exercises.find((candidate) => candidate.id === id)!;
  const { trace } = playExercise(loadProgram(await openNodeSandbox(), exercise, { code }), calmPlan(exercise));
  const passed = actsOf(trace, 'returned').filter(({ value }) => value === 'true');
  expect(passed.map(({ atMs }) => Math.floor(atMs / 1000))).toEqual(seconds);
});
