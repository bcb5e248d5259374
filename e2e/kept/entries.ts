/** The entries of every `seen.json`, and their kinds. */
import { sampleOf } from '../suite/sampled.ts';
import type { parts } from './parts.ts';
import { releases, seenBy, type Observation, type Release } from './release.ts';

export type PartName = keyof typeof parts;

export interface Entry {
  release: Release;
  part: PartName;
  name: string;
  /** What the release made of it. */
  seen: Observation;
}

/** The names of a kind's entries begin with the same words. Those from `pages.json` are free, and count as one kind. */
const kindInName =
  /^(link:|link to step|links to the beats of|embedded figure|in the browser: zootrope:|progress:|play:|answer to|pick:|design page:|trace page:|trace\b|zootrope \w+|open\b|text:)/;

export function entriesOf(...chosen: PartName[]): Entry[] {
  return releases
    .flatMap((release) =>
      Object.entries(seenBy(release)).map(([name, { part, ...seen }]) => ({ release, part, name, seen }) as Entry),
    )
    .filter(({ part }) => chosen.includes(part));
}

export function kindOf({ name, part }: Entry): string {
  return kindInName.exec(name)?.[0] ?? part;
}

/** A sweep: without sampling, it has every entry. */
export function oneOfEachKind(entries: readonly Entry[]): Entry[] {
  const kinds = [...new Set(entries.map(kindOf))];
  const chosen = kinds.flatMap((kind) => {
    const ofKind = entries.filter((entry) => kindOf(entry) === kind);
    return sampleOf(ofKind, 1);
  });
  return entries.filter((entry) => chosen.includes(entry));
}
