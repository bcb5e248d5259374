/** Links to beats (`beats.json`) and readers' progress (`progress.json`), in lessons and primers. Both store a beat's id. */
import { countedBeatsIn } from '../../web/build/counted-beats.ts';
import { passedOnTheWayTo } from '../../web/storage/storage.ts';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { type BeatId, figureOf, storyText } from './story-file.ts';
import type { Stored, Tab } from './tab.ts';

/** A primer's ending had no id of its own in stored progress, so a reader who had reached these slides was finished. */
const lastSlides: Readonly<Record<string, string>> = {
  'how-breakers-work': 'play',
  'how-locks-work': 'free-play',
  'how-retries-work': 'budget',
  'how-sessions-work': 'free-play',
};

export function stories(release: Release, tab: Tab, { product }: Project): Probe[] {
  const beats = Object.entries((release.json('beats.json') ?? {}) as Record<string, BeatId[]>);
  const readers = Object.entries((release.json('progress.json') ?? {}) as Record<string, Stored>);
  return [
    ...beats.map(([lesson, ids]): Probe => [
      `links to the beats of ${lesson}`,
      () => followFigures(tab, product, lesson, ids),
    ]),
    ...readers.map(([reader, stored]): Probe => [`progress: ${reader}`, () => showProgress(tab, product, stored)]),
  ];
}

/** Loads the page with the last link, then follows the others within it. */
async function followFigures(tab: Tab, product: string, lesson: string, ids: BeatId[]): Promise<Observation> {
  const found: Observation = {};
  await tab.open(`${lesson}.html#${ids.at(-1)}`);
  await tab.page.locator('#app figure.unit').first().waitFor({ state: 'attached' });
  for (const [at, id] of ids.toReversed().entries()) {
    if (at > 0) await tab.page.evaluate((hash) => void (location.hash = hash), `#${id}`);
    const wanted = placeWanted(product, lesson, id);
    const { shown } = await tab.watch(() => tab.page.evaluate(placeInView), { shown: wanted });
    found[`#${id}`] = shown === wanted ? 'opens its beat' : `opens ${shown}`;
  }
  return found;
}

/** The first slide's link opens the top of the page. */
export function placeWanted(product: string, lesson: string, id: BeatId): string | undefined {
  return String(id) === '0' ? 'top' : figureOf(product, lesson, id)?.id;
}

/** Runs in the page. @returns the id of the first figure that begins in the window. */
export function placeInView(): { shown: string } {
  const first = [...document.querySelectorAll('#app figure.unit')].find((figure) => {
    const { top } = figure.getBoundingClientRect();
    return figure.checkVisibility() && top > -1 && top < innerHeight;
  });
  return { shown: scrollY === 0 ? 'top' : (first?.id ?? 'no figure') };
}

/** A column may have moved a slide, but it is finished if, and only if, the reader had come to the ending. */
function isRightProgress(label: string, product: string, lesson: string, id: string): boolean {
  const counted = countedBeatsIn(lesson, storyText(product, lesson));
  const countUpTo = (name: string): number => counted.findIndex((ids) => ids.includes(name)) + 1;
  const seen = countUpTo(passedOnTheWayTo(id)) || countUpTo(id);
  const hadEnded = id === lastSlides[lesson] || figureOf(product, lesson, id)?.kind === 'end';
  return label.startsWith(`${seen} of ${counted.length} `) && hadEnded === (seen === counted.length);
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
  return judgeProgress(product, stored, (lesson) => labels.find(([id]) => id === lesson)?.[1] ?? 'nothing');
}

/** @param labelOf says how much of a lesson the reader has seen, as in `3 of 9 seen.` */
export function judgeProgress(product: string, stored: Stored, labelOf: (lesson: string) => string): Observation {
  const found: Observation = {};
  for (const [key, id] of Object.entries(stored)) {
    const lesson = /^zootrope:seen:(.+)\/story$/.exec(key)?.[1];
    if (lesson === undefined) continue;
    const label = labelOf(lesson);
    found[lesson] = isRightProgress(label, product, lesson, id) ? `seen up to #${id}` : `shows ${label}`;
  }
  return found;
}
