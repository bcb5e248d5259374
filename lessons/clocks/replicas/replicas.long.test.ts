import { expect, test } from 'vitest';
import { claimed } from '../../../core/analysis/check/fixtures/played.ts';
import { finallyStored, replicatedWritesOf } from '../../../core/analysis/facts/replicated-writes.ts';
import { choose } from '../../kit/choose.ts';
import { runOf } from '../../kit/fixtures/means.ts';
import { whatHappened } from '../../kit/outcome/outcome.ts';
import { play } from '../../kit/run.ts';
import { stageFor } from '../../kit/stage.ts';
import { drawDanger } from '../../kit/story/fifty-runs.ts';
import lesson from '../lesson.ts';
import { replicas } from './cast.ts';

const variants = lesson.variants.map(({ id }) => id).filter((id) => id.startsWith('replicas'));

test.each(variants)('in %s both replicas end up alike, whatever the clock and the timing', (variant) => {
  for (let seed = 1; seed <= 20; seed++) {
    const facts = replicatedWritesOf(runOf(lesson, variant, seed, drawDanger(lesson.story.danger, seed)));
    const [east, west] = replicas.map((replica) => finallyStored(facts, replica).toSorted());
    expect(west, `seed ${seed}`).toEqual(east);
  }
});

test.each([
  ['replicas', { stampedMs: 7000 }, 'No harm done'],
  ['replicas', { stampedMs: 6000 }, 'Lucky'],
  ['replicas-hybrid', { stampedMs: 6000 }, 'No harm done'],
  ['replicas-hybrid', { writesAtMs: 5300, stampedMs: 5100 }, 'Lucky'],
  ['replicas-versioned', { writesAtMs: 5300, stampedMs: 5100 }, 'No harm done'],
  ['close', {}, 'Lucky'],
  ['counter-phone', { bosWrites: 5 }, 'Lucky'],
])('%s with %j: %s', (variant, knobs, heading) => {
  expect(whatHappened(lesson, runOf(lesson, variant, lesson.seed, knobs)).says).toMatch(new RegExp(`^${heading}`));
});

test('compare-and-set refuses a typo that comes late, and that loses nothing', () => {
  const decisions = ['pause:ana@4900-9000'];
  expect(claimed('clocks/replicas-versioned', 'correction-kept', { decisions }).verdict).toBe('holds');
});

test('a write that replaces the saved one loses nothing, even if its answer is lost', () => {
  const answer = runOf(lesson, 'replicas-versioned').records.find(
    (record) => record.kind === 'send' && record.message.type === 'answer',
  )!;
  const trace = play(lesson, choose(lesson, { variant: 'replicas-versioned', decisions: [`drop:${answer.seq}`] }));
  expect(finallyStored(replicatedWritesOf(trace), 'east')).toEqual(['correction']);
  expect(whatHappened(lesson, trace).says).toBe('Bo isn’t told that the correction is saved.');
});

test('the steps tell a refused save from beginning to end', () => {
  const { steps } = stageFor(lesson, runOf(lesson, 'replicas-versioned', lesson.seed, { writesAtMs: 5300 }));
  expect(steps.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "East and West each keep a copy of one value.",
      "Ana saves “typo” at East, which keeps it.",
      "East sends West a copy of “typo”.",
      "Bo saves “correction” at West, which passes it on.",
      "West sends East a request to save “correction”.",
      "West processes “typo”, and keeps it.",
      "East processes “correction”, and refuses it: the version has changed.",
      "East sends West its answer about “correction”.",
      "West tells Bo that “correction” is refused.",
      "Bo saves “correction” at West, which passes it on.",
      "West sends East a request to save “correction”.",
      "East processes “correction”, and keeps it.",
      "East sends West its answer about “correction”.",
      "The parcel gets its address from East.",
      "West tells Bo that “correction” is saved.",
      "In the end, East has the value “correction”.",
    ]
  `);
});
