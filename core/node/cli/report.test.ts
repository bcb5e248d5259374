import { afterEach, expect, test, vi } from 'vitest';
import type { Claim } from '../../../lessons/kit/model.ts';
import { choicesOf, play } from '../../../lessons/kit/run.ts';
import twoHolders from '../../../lessons/two-holders/lesson.ts';
import { beliefsApart } from '../../analysis/check/mutual-exclusion.ts';
import { story } from '../../analysis/check/fixtures/story.ts';
import { type Check, reached } from '../../analysis/check/verdict.ts';
import { report } from './report.ts';

afterEach(() => vi.restoreAllMocks());

// A line of it is a millisecond: both believe for one, or neither does.
const overlap = story([
  ['ana/lock', 'told', 'held'],
  ['bo/lock', 'told', 'held'],
  ['ana/lock', 'told', 'lost'],
]);
const handOver = story([
  ['ana/lock', 'told', 'held'],
  ['ana/lock', 'told', 'idle'],
  ['bo/lock', 'told', 'held'],
]);
const apart = beliefsApart('lock');

/** What is printed of one claim, and the exit status. */
function printed(check: Check, trace = overlap, json = false): [line: string | undefined, exit: number] {
  const claim: Claim = { id: 'told', statement: 'What is claimed', check: () => check };
  const written = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const exit = report({ id: 'example', outcome: [] }, { id: 'by-hand', claims: [claim] }, trace, json);
  const lines = written.mock.calls.map(([text]) => String(text));
  written.mockRestore();
  return [lines.at(-1)?.trimEnd(), exit];
}

test('a broken invariant shows the measured and the expected value', () => {
  expect(printed(apart)).toEqual([
    '✗ broken  What is claimed (measured 1, expected 0 ms): ana still believes it holds when bo begins to',
    1,
  ]);
  expect(printed(apart, handOver)).toEqual(['✓ holds   What is claimed (measured 0, expected 0 ms)', 0]);
});

test('an expected failure shows the measured value only', () => {
  expect(printed(reached(apart))).toEqual(['✓ holds   What is claimed (measured 1 ms)', 0]);
  expect(printed(reached(apart), handOver)).toEqual([
    '– did not occur in this run: What is claimed (measured 0 ms)',
    1,
  ]);
});

test('as JSON, a failure that did not occur is a broken claim like any other', () => {
  const [line, exit] = printed(reached(apart), handOver, true);
  const why = 'the failure did not come about in this run';
  const claim = { id: 'told', statement: 'What is claimed', verdict: 'broken', measured: 0, unit: 'ms', why };
  expect([(JSON.parse(line!) as { claims: unknown }).claims, exit]).toEqual([[claim], 1]);
});

test('a truncated run has an unknown verdict', () => {
  const cut = story([['ana/lock', 'told', 'held']], { cutShort: true });
  expect(printed(reached(apart), cut)).toEqual(['? unknown What is claimed (measured 0 ms)', 1]);
});

/** What is printed of a run of “Two holders”, without the line that names the run. */
function runWith(silenceMs: number): [lines: string[], exit: number] {
  const variant = twoHolders.variants[0]!;
  const trace = play(twoHolders, choicesOf(twoHolders, variant, { silenceMs }));
  const written = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const exit = report(twoHolders, variant, trace, false);
  const lines = written.mock.calls.map(([text]) => String(text).trimEnd());
  return [lines.filter((line) => !line.startsWith('two-holders/as-written · seed 7')), exit];
}

test('a lesson’s run begins with what happened', () => {
  const lines = ['Ana writes over Bo, at 22 s.', '  Two holders: yes, for 4.5 s', '! Late write: yes, at 22 s'];
  expect(runWith(20_000)).toEqual([lines, 0]);
});

test('a harmless run has no cross, and says why its exit status is 1', () => {
  const [lines, exit] = runWith(5000);
  expect([lines[0], exit]).toEqual(['No harm done. Bo writes last.', 1]);
  expect(lines).toContain('Exit status 1, because the lesson expects something that this run doesn’t show:');
  expect(lines.join()).not.toMatch(/✗|broken|!/);
});
