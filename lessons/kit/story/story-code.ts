/** What a story needs to know about the stage's code: what a fix changes. */
import { groupBy } from '../../../core/collections/group-by.ts';
import { listingsOf, type NamedListing } from '../../../core/pictures/stage/read/code-box.ts';
import { type DiffLine, diffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import type { Lesson } from '../lesson.ts';
import { baseline, variantOf } from '../model.ts';
import { stagedRun } from '../stage.ts';
import type { RunOf } from './numbers.ts';
import { settingText } from './setting-text.ts';
import type { FixDiff } from './story.ts';

/** @param original the variant that the fix is compared with. */
export function fixDiff(lesson: Lesson, runOf: RunOf, id: string, original = baseline): FixDiff {
  const codeIn = (variant: string) => listingsOf({ ...stagedRun(lesson, runOf(variant)), settings: [] });
  const diff = codeDiff(codeIn(original), codeIn(id));
  return { id, name: variantOf(lesson, id).title, diff: diff.length > 0 ? diff : settingsDiff(lesson, id) };
}

/**
 * A change that several boxes share is listed once. If boxes change in different ways, each line says whose it is.
 * A box that only the fix has is compared with the most similar one.
 */
function codeDiff(before: readonly NamedListing[], after: readonly NamedListing[]): DiffLine[] {
  const textsOf = ({ lines }: NamedListing) => lines.map(({ text }) => text);
  const changes = after.flatMap((listing) => {
    const same = before.find(({ id }) => id === listing.id);
    const candidates = same ? [textsOf(same)] : [[], ...before.map(textsOf)];
    const [diff] = candidates.map((old) => diffOf(old, textsOf(listing))).sort((a, b) => a.length - b.length);
    return diff!.length > 0 ? [{ diff: diff!, name: listing.name.replace(/^The /, '') }] : [];
  });
  const alike = groupBy(changes, ({ diff }) => JSON.stringify(diff.map(({ sign, text }) => [sign, text])));
  return [...alike.values()].flatMap((group) => {
    const owner = group.map(({ name }) => name).join(', ');
    return group[0]!.diff.map((line) => (alike.size > 1 ? { ...line, owner } : line));
  });
}

/** For a fix that changes no code: the knobs that it turns. */
function settingsDiff(lesson: Lesson, variant: string): DiffLine[] {
  return Object.entries(variantOf(lesson, variant).knobs ?? {}).flatMap(([id, turned]) => {
    return diffOf([settingText(lesson, id, lesson.knobs[id]!.value)], [settingText(lesson, id, turned)]);
  });
}
