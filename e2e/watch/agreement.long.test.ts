/** Three runs at a gate, and the mistakes that their comparison has to notice. agreement.nightly.test.ts has the whole sweep. */
import { beforeAll, describe, expect, test } from 'vitest';
import { findPosix } from '../servers/find-system-feature.ts';
import { needs } from '../suite/needs.ts';
import { disagreementsIn, report } from './disagreements.ts';
import { type GateRun, gateRuns, hasFalseBelief } from './gate-runs.ts';
import { storyIn } from './told.ts';

/** Each row has every number of permits, and begins with an observed run in which a holder wakes up from a freeze. */
const rows = [
  [1, 2, 3],
  [23, 24, 25],
  [34, 35, 36],
];

const innocent = (words: string): string =>
  words.replace(/\w+(?= wrongly| thinks it still| is wrong)/g, (who) => (who === 'ana' ? 'bo' : 'ana'));
const lasting = (factor: number) => (words: string) =>
  words.replace(/(?<=wrongly believed for (?:at least )?)[\d.]+/, (number) => (factor * Number(number)).toFixed(1));

/** A mistake, the tool that makes it (or all that read the recording), how it changes their words, and the complaint. */
type Mistake = [name: string, tool: string | undefined, spoil: (words: string) => string, complaint: RegExp];

const mistakes: Mistake[] = [
  ['another culprit in one tool', 'figure', innocent, /^figure accuses .*, but check/],
  ['another duration in one tool', 'open', lasting(1.2), /^open accuses .*, but check/],
  ['the same wrong culprit in all', undefined, innocent, /^check accuses .*, but the logs/],
  ['the same short duration in all', undefined, lasting(0.6), /^check accuses .*, but the logs/],
  ['the same long duration in all', undefined, lasting(1.5), /^check accuses .*, but the logs/],
  ['silence in all', undefined, () => '', /^check accuses nobody, but the logs/],
  [
    'a holder that all leave out',
    undefined,
    (words) => words.replace(/Meanwhile, [^.]*/, 'Meanwhile, no other client held it'),
    /^check accuses .* beside nobody, but the logs/,
  ],
  ['another culprit in the test’s report', report, innocent, /report accuses .*, but the logs/],
  ['a report whose “at least” is too short', report, lasting(0.6), /report accuses .*, but the logs/],
];

function isNoticed([, tool, spoil, complaint]: Mistake, runs: readonly GateRun[]): boolean {
  return runs.some(({ words, lists, plan, truth }) => {
    const isSpoiled = (name: string): boolean => (tool === undefined ? name !== report : name === tool);
    const spoiled = Object.entries(words).map(([name, text]) => [name, isSpoiled(name) ? spoil(text) : text]);
    return disagreementsIn({ words: Object.fromEntries(spoiled), lists }, plan, truth).some((text) =>
      complaint.test(text),
    );
  });
}

describe('in runs of real processes at a gate', needs(findPosix()), () => {
  const runs: GateRun[] = [];

  // On a busy machine, a fault can miss the moment at which it does harm.
  beforeAll(async () => {
    for (const row of rows) {
      runs.push(...(await gateRuns(row)));
      if (mistakes.every((mistake) => isNoticed(mistake, runs))) break;
    }
  });

  test('every tool tells the same story, and it is true', () => {
    expect(runs.flatMap(({ disagreements }) => disagreements)).toEqual([]);
    expect(runs.some((run) => hasFalseBelief(run) && storyIn(run.words[report]!))).toBe(true);
  });

  test.for(mistakes)('the comparison notices %s', (mistake) => {
    expect(isNoticed(mistake, runs)).toBe(true);
  });
});
