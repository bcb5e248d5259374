/** The listing of each of a primer's figures, with what is new in it marked. */
import { wholeDiffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import type { CodeLine } from '../../../core/pictures/stage/stage.ts';
import { defaultKnobs } from '../knobs.ts';
import type { Primer } from '../source/open/primer.ts';
import { programsIn } from '../source/open/programs.ts';

export type BeatLine = CodeLine & { isNew: boolean };

/** @param beats their ids, in the order of the story. */
export function codeOfBeats(primer: Primer, beats: readonly string[]): BeatLine[][] {
  const listings = beats.map((id) => {
    const setup = primer.beats[id]!;
    const [first] = programsIn(primer, id, setup.scenario(defaultKnobs(primer, setup)).actors);
    return first?.code.lines.map(({ text }) => text) ?? [];
  });
  return listings.map((lines, at) =>
    wholeDiffOf(baselineOf(lines, listings.slice(0, at)), lines).flatMap(({ sign, index: _, ...line }) =>
      sign === '-' ? [] : { ...line, isNew: sign === '+' && line.text !== '' },
    ),
  );
}

/** @returns the latest listing that has a statement in common with this one. Code that the reader has seen has nothing new. */
function baselineOf(lines: readonly string[], earlier: readonly (readonly string[])[]): readonly string[] {
  if (earlier.some((other) => other.join('\n') === lines.join('\n'))) return lines;
  const statements = new Set(lines.filter((line) => line.endsWith(';')).map((line) => line.trim()));
  return earlier.findLast((other) => other.some((line) => statements.has(line.trim()))) ?? lines;
}
