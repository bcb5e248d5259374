/**
 * Links to beats (`beats.json`) and readers' progress (`progress.json`). Both store a beat's number. Beats may be
 * reworded, moved or replaced, so the product's `story.md` says which beat a number has to lead to.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beatsIn } from '../../lessons/kit/story/markdown.ts';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import type { Stored, Tab } from './tab.ts';

export function stories(release: Release, tab: Tab, { product }: Project): Probe[] {
  const beats = Object.entries((release.json('beats.json') ?? {}) as Record<string, number[]>);
  const readers = Object.entries((release.json('progress.json') ?? {}) as Record<string, Stored>);
  return [
    ...beats.map(([lesson, numbers]): Probe => [
      `links to the beats of ${lesson}`,
      () => followBeats(tab, product, lesson, numbers),
    ]),
    ...readers.map(([reader, stored]): Probe => [`progress: ${reader}`, () => showProgress(tab, product, stored)]),
  ];
}

/** @returns the beat that has this number or has replaced it, with its place from 1. */
function beatOf(product: string, lesson: string, wanted: number): { place: number; heading: string } | undefined {
  const beats = beatsIn(readFileSync(join(product, 'lessons', lesson, 'story.md'), 'utf8'), () => undefined);
  const index = beats.findIndex(({ number, was }) => number === wanted || was.includes(wanted));
  return index < 0 ? undefined : { place: index + 1, heading: beats[index]!.heading };
}

/** Loads the page with the last link, then follows the others within it. */
async function followBeats(tab: Tab, product: string, lesson: string, numbers: number[]): Promise<Observation> {
  const found: Observation = {};
  await tab.open(`${lesson}.html#${numbers.at(-1)}`);
  await tab.page.waitForFunction(() => document.getElementById('first') === null);
  for (const number of numbers.toReversed()) {
    const shown = await tab.page.evaluate(goToBeat, `#${number}`);
    const beat = beatOf(product, lesson, number);
    const isRight = beat && beat.place === shown.place && isWorded(shown.heading, beat.heading);
    found[`#${number}`] = isRight ? 'opens its beat' : `opens beat ${shown.place}, “${shown.heading}”`;
  }
  return found;
}

/** Runs in the page. */
async function goToBeat(hash: string): Promise<{ place: number; heading: string }> {
  if (location.hash !== hash)
    await new Promise((resolve) => {
      addEventListener('hashchange', resolve, { once: true });
      location.hash = hash;
    });
  const links = [...document.querySelectorAll('nav[aria-label=Beats] a')];
  return {
    place: links.findIndex(({ ariaCurrent }) => ariaCurrent === 'step') + 1,
    heading: document.querySelector('main h2')?.textContent ?? '',
  };
}

/** Compares letters and digits only. A `{name}` in the source stands for whatever the build took from the run. */
function isWorded(shown: string, source: string): boolean {
  const letters = (text: string) => text.toLowerCase().replace(/[^a-z\d]/g, '');
  const pattern = source
    .split(/\{.*?\}/)
    .map(letters)
    .join('.+');
  return new RegExp(`^${pattern}$`).test(letters(shown));
}

/** The home page says under each lesson how many of its beats the reader has seen. */
async function showProgress(tab: Tab, product: string, stored: Stored): Promise<Observation> {
  await tab.open('index.html', stored);
  await tab.idle();
  const labels = await tab.page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement>('[data-lesson]')].map((line) => [
      line.dataset['lesson'],
      line.ariaLabel,
    ]),
  );
  const found: Observation = {};
  for (const [key, number] of Object.entries(stored)) {
    const lesson = /^zootrope:seen:(.+)\/story$/.exec(key)?.[1];
    if (lesson === undefined) continue;
    const label = labels.find(([id]) => id === lesson)?.[1] ?? 'nothing';
    const isRight = Number.parseInt(label) === beatOf(product, lesson, Number(number))?.place;
    found[lesson] = isRight ? `seen up to #${number}` : `shows ${label}`;
  }
  return found;
}
