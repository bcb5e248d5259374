/** The whole fix of a lesson, as its ending shows it: the lines that differ between two runs, in their context. */
import { groupBy } from '../../../core/collections/group-by.ts';
import { listingsOf } from '../../../core/pictures/stage/read/code-box.ts';
import { type ListedLine, wholeDiffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Lesson } from '../lesson.ts';
import { stagedRun } from '../stage.ts';
import { fixDiff } from './story-code.ts';
import type { EndRun } from './story.ts';

const contextLines = 2;
/** A program of up to this many lines is shown whole. */
const shortLines = 12;

/**
 * A change that several boxes share is listed once. A fix that changes no code lists the settings that it changes.
 */
export function changesBetween(lesson: Lesson, broken: Trace, fixed: Trace): EndRun['changes'] {
  const programsIn = (trace: Trace) =>
    listingsOf({ ...stagedRun(lesson, trace), settings: [] }).map(({ id, name, lines }) => ({
      id,
      name,
      texts: lines.map(({ text }) => text),
    }));
  const before = programsIn(broken);
  const changed = programsIn(fixed).flatMap(({ id, name, texts }) => {
    const same = before.find((old) => old.id === id);
    // A box that only the fix has is compared with the most similar one.
    const candidates = same ? [same.texts] : [[], ...before.map((old) => old.texts)];
    const [lines] = candidates.map((old) => wholeDiffOf(old, texts)).sort((a, b) => countSigns(a) - countSigns(b));
    return countSigns(lines!) > 0 ? [{ name, lines: withoutDistantLines(lines!) }] : [];
  });
  if (changed.length === 0) {
    const { variant } = fixed.header;
    const { diff } = fixDiff(lesson, () => fixed, variant);
    return diff.length > 0 ? [{ name: 'Settings', lines: diff }] : [];
  }
  const alike = groupBy(changed, ({ lines }) =>
    JSON.stringify(lines.filter(({ sign }) => sign).map(({ text }) => text.trim())),
  );
  return [...alike.values()].map((group) => ({ ...group[0]!, name: group.map(({ name }) => name).join(', ') }));
}

function countSigns(lines: readonly ListedLine[]): number {
  return lines.filter(({ sign }) => sign).length;
}

/** Replaces two or more lines in a row that are far from any change with an ellipsis. */
function withoutDistantLines(lines: readonly ListedLine[]): ListedLine[] {
  if (lines.length <= shortLines) return [...lines];
  const isFar = lines.map(
    (_, at) => countSigns(lines.slice(Math.max(0, at - contextLines), at + contextLines + 1)) === 0,
  );
  return lines.flatMap((line, at) => {
    if (!isFar[at] || !(isFar[at - 1] || isFar[at + 1])) return [line];
    return isFar[at - 1] ? [] : [{ text: `${/^ */.exec(line.text)![0]}…` }];
  });
}
