/**
 * A lesson's `earlier/tries.md` has the released beats whose replacements play other runs. A stored link to a try names only
 * its beat and what the reader changed, so it needs that beat's settings:
 *
 *     ## remedies: What saves the correction? {#6}
 *     set: stampedMs 1.1 s
 *     - accurate: Better clocks
 */
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import { type BeatIds, idsOfBeat } from './beat-ids.ts';
import { listedBeatsIn, type BeatText } from './markdown.ts';
import { type Reporter, withProblems } from './problems.ts';
import { scriptIn } from './script.ts';
import type { EarlierTries, StoryOption } from './story.ts';

/** @throws {RangeError} when the text doesn't match the lesson or today's beats, with the line of each mistake. */
export function earlierTriesIn(markdown: string, lesson: Lesson, beats: readonly BeatIds[]): EarlierTries[] {
  return withProblems(`lessons/${lesson.id}/earlier/tries.md`, (reporter) =>
    listedBeatsIn(markdown, reporter.report).map((beat) => {
      // A beat that kept the id would make links that can't be told from the stored ones.
      for (const id of idsOfBeat(beat).filter((id) => !beats.some(({ was }) => was?.includes(id))))
        reporter.report(beat.line, `give this beat's replacement in story.md an unused id: "{#NEW #${id}}"`);
      return triesOf(beat, lesson, reporter);
    }),
  );
}

function triesOf({ id, was, kind, settings, items }: BeatText, lesson: Lesson, { attempt }: Reporter): EarlierTries {
  const script = scriptIn(settings, lesson, attempt);
  const variants = items.flatMap(({ key, line }) => attempt(line, [], () => [variantOf(lesson, key).id]));
  const ids = { id, ...(was && { was }) };
  if (kind === 'end') return { ...ids, script: { ...script, variant: variants[0]! }, beside: variants[1] };
  const remedies = variants.map((variant): StoryOption => ({ id: variant, label: variant, variant, knobs: {} }));
  return { ...ids, script: { ...script, options: [...script.options, ...remedies] } };
}
