/**
 * Parses a lesson's `figure.md`: what its beats mean on other people's pages, which stays the same when the story is retold.
 *
 *     ## Stops
 *     - 4 8 [2 s after late-write]: CAPTION     beats 4 and 8 open at this moment
 *     - 5 [your turn]: CAPTION                  the end, with the handle
 *     ## Stills
 *     - 8: write-refused                        fences and `--at 8` show this moment instead, or the end of a run without it
 *     ## Handle
 *     - drag: silenceMs from 3 s to 21 s
 *     - set: workers 2
 *     ## Replies
 *     - just late-write: REPLY                  the first that fits; `just` if one step less would not cause it
 */
import type { Trace } from '../../../core/trace/record.ts';
import type { Lesson } from '../lesson.ts';
import { baseline, variantOf } from '../model.ts';
import { beatNumbersIn, type Item, itemsIn, sectionsIn, withApostrophes } from '../story/markdown.ts';
import { momentIn } from '../story/numbers.ts';

export interface FigureText {
  stops: StopText[];
  stills: Item[];
  handle: Item[];
  replies: Item[];
}

interface StopText {
  beat: number;
  was: number[];
  moment: string;
  text: string;
  isTurn?: true;
}

/** Without a `figure.md`, a figure stops at the question and at the end. @throws {RangeError} for a malformed line. */
export function figureTextOf(lesson: Lesson, story: string, figure: string | undefined): FigureText {
  const fail = (line: number, problem = 'expected "## Stops"'): never => {
    throw new RangeError(`lessons/${lesson.id}/figure.md:${line}: ${problem}`);
  };
  const beats = beatNumbersIn(story);
  const plain = `## Stops
- 1 [0 s]: ${lesson.question}
- ${beats.flat().find((beat) => beat > 1) ?? 2} [the end]: ${variantOf(lesson, baseline).title}`;
  const sections = sectionsIn(withApostrophes(figure ?? plain), (line) => fail(line));
  const list = (name: string): Item[] => {
    const [, ...lines] = sections.find(([heading]) => heading!.text === `## ${name}`) ?? [];
    return itemsIn(lines.slice(lines.findIndex(({ text }) => text.startsWith('- '))), fail);
  };
  const stops = list('Stops').map(({ key, text, line }): StopText => {
    const [, numbers = '', moment = ''] =
      /^([\d ]+) \[(.+)\]$/.exec(key) ?? fail(line, 'a stop is "- 4 [MOMENT]: CAPTION"');
    const [beat, ...was] = numbers.split(' ').map(Number);
    return { beat: beat!, was, text, ...(moment === 'your turn' ? { moment: 'the end', isTurn: true } : { moment }) };
  });
  // A number that only the story has opens with a beat that it replaced, or else with the beat before it.
  let stop = stops[0] ?? fail(1);
  for (const numbers of beats) {
    stop = numbers.flatMap((beat) => stopOf(stops, beat) ?? [])[0] ?? stop;
    stop.was.push(...numbers.filter((beat) => !stopOf(stops, beat)));
  }
  return { stops, stills: list('Stills'), handle: list('Handle'), replies: list('Replies') };
}

function stopOf(stops: readonly StopText[], number: number): StopText | undefined {
  return stops.find(({ beat, was }) => beat === number || was.includes(number));
}

/** @returns the instant that a still picture of a beat shows. @throws {RangeError} for an unknown beat, or if this run never gets there. */
export function stillOf(lesson: Lesson, { stops, stills }: FigureText, trace: Trace, beat: number): number {
  const stop = stopOf(stops, beat);
  if (!stop) {
    const known = stops.flatMap((other) => [other.beat, ...other.was]).sort((a, b) => a - b);
    throw new RangeError(`"${lesson.id}" has no beat ${beat}; it has ${known.join(', ')}`);
  }
  const still = stills.find(({ key }) => key.split(' ').includes(String(beat)));
  try {
    return momentIn(still?.text ?? stop.moment, lesson, trace);
  } catch (error) {
    if (!still || !(error instanceof RangeError)) throw error;
    return momentIn('the end', lesson, trace);
  }
}
