/** The test of one lesson, earlier edition or playground set. All of its checks look at the same runs. */
import { existsSync } from 'node:fs';
import { afterAll, describe, test, type TestOptions } from 'vitest';
import { lessons } from '../../lessons/index.ts';
import { type Edition, editions } from '../../lessons/kit/fixtures/editions.ts';
import { recordingsFolder } from '../../lessons/kit/fixtures/ending-recordings.ts';
import { isReleased } from '../../lessons/kit/fixtures/released.ts';
import { type LessonRuns, lessonRuns, type SharedRuns, sharedRuns } from '../../lessons/kit/fixtures/shared-runs.ts';
import { steppedVariants } from '../../lessons/kit/fixtures/stage-problems.ts';
import { isLesson, type Lesson } from '../../lessons/kit/lesson.ts';
import type { Model, Variant } from '../../lessons/kit/model.ts';
import { choicesOf } from '../../lessons/kit/run.ts';
import { findPython } from '../servers/find-program.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { expectAdmittedLimits } from './checks/attacks.ts';
import { expectClaimsFromEvidence, expectKeptClaims } from './checks/claims.ts';
import { expectPassedGates } from './checks/gates.ts';
import { expectReachableGoals } from './checks/goals.ts';
import { expectPinnedRun } from './checks/hashes.ts';
import { expectTrueListings } from './checks/listings.ts';
import { expectToldOutcome } from './checks/outcome.ts';
import { expectPinnedStory } from './checks/pictures.ts';
import { expectTrueCounts, expectTrueProofs } from './checks/proofs.ts';
import { expectCurrentRecordings } from './checks/recordings.ts';
import { expectSameBytes } from './checks/repeats.ts';
import { expectPinnedReplies } from './checks/replies.ts';
import { expectCodeInEveryBox, expectStepsWithoutColours, expectTrueStage } from './checks/stages.ts';
import { expectTrueTakes } from './checks/takes.ts';
import { heldUntilDone } from './held-until-done.ts';

const python = needs(findPython());
const nightly: TestOptions = { tags: 'nightly' };

const variants = editions.flatMap(({ model }) => model.variants);

/** CI runs the check for a sample of this size, and the nightly run for all. */
function inCiFor<Case>(count: number, cases: readonly Case[], own: Case): TestOptions {
  return sampleOf(cases, count).includes(own) ? {} : nightly;
}

export function describeEdition(edition: Edition): void {
  const { name, model, small } = edition;
  describe(name, () => {
    const runs = heldUntilDone(() => (isLesson(model) ? lessonRuns(model) : sharedRuns(model)));
    if (isLesson(model)) testStory(model, runs as () => LessonRuns);
    const first = small(model.variants[0]!);
    if (isLesson(model))
      test('has code in every box, which fits and is true', () => expectCodeInEveryBox(runs(), first));
    test('keeps its stage’s steps when its lanes are recoloured', inCiFor(2, editions, edition), () =>
      expectStepsWithoutColours(runs(), first),
    );
    // The variants come last, so that each can free its run.
    for (const variant of model.variants) describe(variant.id, () => testVariant(edition, variant, runs));
  });
}

function testStory(lesson: Lesson, runs: () => LessonRuns): void {
  const inCi = (count: number) => inCiFor(count, lessons, lesson);
  test('proves its causes, its rules and its blamed line', () => expectTrueProofs(runs()));
  test('proves its counts over fifty runs', inCi(3), () => expectTrueCounts(runs()));
  test('looks as pinned', () => expectPinnedStory(runs()));
  test('shows the replies in its replies.txt', inCi(3), () => expectPinnedReplies(runs()));
  test('answers every pick in words that agree with the run', inCi(6), () => expectTrueTakes(runs()));
  test('has listings that do what their machines do', { ...python, ...inCi(3) }, () => expectTrueListings(runs()));
  // These two simulate so many other runs that even the nightly run takes a sample.
  if (sampleOf(lessons, 6).includes(lesson)) {
    test('has goals that are met in any order, and links that keep the run', inCi(1), () =>
      expectReachableGoals(runs()),
    );
    test('cures or admits each harm that an attack does to its fixes', inCi(1), () => expectAdmittedLimits(runs()));
  }
  if (existsSync(recordingsFolder(lesson)))
    test('has recordings of its ending’s own runs (else: npm run record)', inCi(6), () =>
      expectCurrentRecordings(runs()),
    );
}

function testVariant({ model, small }: Edition, variant: Variant, runs: () => SharedRuns): void {
  const ownRun = isFullSize(model, variant) ? nightly : {};
  const inCi = (count: number) => inCiFor(count, variants, variant);
  afterAll(() => runs().release(choicesOf(model, variant)));
  if (!isLesson(model) || isReleased(model.id))
    test('has its pinned hashes', ownRun, () => expectPinnedRun(runs(), variant));
  test('ends, has a figure, and keeps its claims', ownRun, () => expectKeptClaims(runs(), variant));
  test('says what happened, also from the evidence alone', () => expectToldOutcome(runs(), variant));
  if (steppedVariants(model).includes(variant))
    test('has a true stage at every step', inCi(20), () => expectTrueStage(runs(), small(variant)));
  if (!isLesson(model)) return;
  test('passes the gates', ownRun, () => expectPassedGates(model, runs(), variant));
  test('needs only the evidence for its claims', () => expectClaimsFromEvidence(runs(), small(variant)));
  test('repeats and replays to the byte', inCi(30), () => expectSameBytes(runs(), small(variant)));
}

/** A lesson has `small` settings because its own give hundreds of thousands of records. */
function isFullSize(model: Model, { knobs = {} }: Variant): boolean {
  const small = Object.keys(isLesson(model) ? model.story.small : {});
  return small.length > 0 && small.every((knob) => !(knob in knobs));
}
