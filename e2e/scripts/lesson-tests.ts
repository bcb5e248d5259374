import { join } from 'node:path';
import { createVitest } from 'vitest/node';

/** Tests of the whole list of lessons. They simulate nothing, so they run unfiltered. */
const listTests = ['lessons/kit/tests/stored-names.test.ts', 'lessons/kit/tests/listed.test.ts'];

/** One of them has the lesson's own test. */
const halves = ['e2e/lessons/a-to-l.long.test.ts', 'e2e/lessons/m-to-z.long.test.ts'];

/** Other tests that repeat for every lesson, with its id in their titles. */
const perLessonTests = [
  'lessons/kit/tests/stories.long.test.ts',
  'lessons/kit/tests/fifty-seeds.nightly.test.ts',
  'lessons/kit/tests/knob-ends.nightly.test.ts',
  'lessons/kit/lesson-data.long.test.ts',
];

/** Only for a lesson that has `danger`. It writes the scores that the story quotes, so it runs before the story is compiled. */
const scoresTest = 'lessons/kit/tests/fifty-runs.nightly.test.ts';

/**
 * Runs the tests that every lesson must pass, for one lesson, and rewrites the files that they generate, except its pictures.
 * It stops at the first failure, so that a name that has gone missing stays in the list of stored names.
 *
 * @param root the repository.
 * @returns whether they all passed. A required file in which no test ran counts as failed.
 */
export async function updateLesson(root: string, id: string): Promise<boolean> {
  // The repository's own configuration would first install the packages that other long tests need.
  const options = { root, config: false as const, watch: false, isolate: false, maxWorkers: 1, testTimeout: 180_000 };
  const vitest = await createVitest('test', {
    ...options,
    tags: [{ name: 'nightly' }],
    update: true,
    bail: 1,
    reporters: ['minimal'],
  });
  try {
    const project = vitest.getRootProject();
    const pathOf = (file: string) => join(root, file);
    // Pictures are accepted only after a look at them. Listings are checked once the lesson is finished.
    const testNamePattern = new RegExp(`^(?!.* (as pinned$|has listings))(.*of )?'?${id}([/:' ]|$)`);
    await vitest.standalone();
    const ofLesson = (file: string) => project.createSpecification(pathOf(file), { testNamePattern });
    await vitest.runTestSpecifications([ofLesson(scoresTest)]);
    await vitest.runTestSpecifications([
      ...listTests.map((file) => project.createSpecification(pathOf(file))),
      ...[...halves, ...perLessonTests].map(ofLesson),
    ]);
    const testModules = vitest.state.getTestModules();
    const hasPassed = (file: string) =>
      testModules.some((module) => module.moduleId.endsWith(file) && module.state() === 'passed');
    return (
      testModules.every((module) => module.ok()) &&
      halves.some(hasPassed) &&
      [...listTests, ...perLessonTests].every(hasPassed)
    );
  } finally {
    await vitest.close();
  }
}
