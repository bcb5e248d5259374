import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fallacies } from '../../extras/fallacies.ts';
import { lessons } from '../../index.ts';
import type { Model } from '../model.ts';
import { allSets } from '../../extras/playground/sets.ts';
import { clients } from '../../extras/services/trials.ts';
import { beatsIn, idOfChoice } from '../story/markdown.ts';

/** What links, traces, scripts and browsers have stored since a release: every name that can't be taken back. */
const file = new URL('../fixtures/stored-names.json', import.meta.url);

interface Names {
  variants: string[];
  knobs: string[];
  claims: string[];
  /** Of knobs that are stored as the place of a choice. */
  choices: Record<string, readonly string[]>;
  beats?: number[];
  answers?: string[];
}

function namesOf({ id, variants, knobs, earlier }: Model): Names {
  const editions = [{ variants, knobs }, ...(earlier ? [earlier] : [])];
  const all = editions.flatMap((edition) => edition.variants);
  const choices = Object.entries({ ...earlier?.knobs, ...knobs }).flatMap(([knob, { choices }]) =>
    choices ? [[knob, choices] as const] : [],
  );
  return {
    variants: unique(all.map((variant) => variant.id)),
    knobs: unique(editions.flatMap((edition) => Object.keys(edition.knobs))),
    claims: unique(all.flatMap(({ claims }) => claims.flatMap((claim) => [claim.id, ...(claim.was ?? [])]))),
    choices: Object.fromEntries(choices),
    ...(id.includes('/') ? {} : storyNames(id)),
  };
}

function storyNames(id: string): Pick<Names, 'beats' | 'answers'> {
  const text = readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8');
  const beats = beatsIn(text, () => undefined);
  const former = new URL(`../../${id}/earlier/question.md`, import.meta.url);
  const asked = [beats[0]!, ...(existsSync(former) ? beatsIn(readFileSync(former, 'utf8'), () => undefined) : [])];
  const answers = asked
    .flatMap(({ items }) => items)
    .map(({ key }) => {
      const [, answer = key, given] = /^(.*?)(?: \{#([\w-]+)\})? (?:\[.+\]|✓)$/.exec(key) ?? [];
      return given ?? idOfChoice(answer);
    });
  return { beats: beats.flatMap(({ number, was }) => [number, ...was]), answers };
}

function unique<T extends string | number>(all: readonly T[]): T[] {
  return [...new Set(all)].sort((a, b) => (a < b ? -1 : 1));
}

const now: Record<string, Names> = {
  ...Object.fromEntries([...lessons, ...allSets].map((lesson) => [lesson.id, namesOf(lesson)])),
  // Which of them are crossed out is kept by their places.
  fallacies: { variants: [], knobs: [], claims: [], choices: { bitten: fallacies.map(({ believed }) => believed) } },
  // Links name a client: `locks.html#etcd`.
  locks: { variants: unique(clients), knobs: [], claims: [], choices: {} },
};

test('no name is gone that something stored may have: add the new one, and keep the old', () => {
  const stored = JSON.parse(readFileSync(file, 'utf8')) as Record<string, Names>;
  const gone = Object.entries(stored).flatMap(([id, names]) =>
    (['variants', 'knobs', 'claims', 'beats', 'answers'] as const).flatMap((sort) => {
      const found = new Set<string | number>(now[id]?.[sort] ?? []);
      return (names[sort] ?? []).filter((name) => !found.has(name)).map((name) => `${id}: ${sort} ${name}`);
    }),
  );
  expect(gone).toEqual([]);
});

test('choices of a knob are stored by their place: new ones come last', () => {
  const stored = JSON.parse(readFileSync(file, 'utf8')) as Record<string, Names>;
  for (const [id, { choices }] of Object.entries(stored))
    for (const [knob, names] of Object.entries(choices))
      expect(now[id]?.choices[knob]?.slice(0, names.length), `${id}, ${knob}`).toEqual(names);
});

test('the list has all current names (else: npm run update-lesson ID)', async () => {
  await expect(`${JSON.stringify(now, null, 1)}\n`).toMatchFileSnapshot(file.pathname);
});

test.each(lessons.map(({ id }) => id))('%s: every beat has a number of its own', (id) => {
  const text = readFileSync(new URL(`../../${id}/story.md`, import.meta.url), 'utf8');
  const headings = text.split('\n').filter((line) => line.startsWith('## '));
  expect(headings.filter((line) => !/ \{#\d+( #\d+)*\}$/.test(line))).toEqual([]);
  const numbers = beatsIn(text, () => undefined).flatMap(({ number, was }) => [number, ...was]);
  expect(new Set(numbers).size).toBe(numbers.length);
});
