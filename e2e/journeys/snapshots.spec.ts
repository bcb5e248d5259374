/**
 * Every lesson’s timeline at its decisive event, as a picture that could stand in an article; some also in dark and on a phone. The
 * pictures in e2e/snapshots have been looked at; `npm run snapshots` takes them again.
 */
import { existsSync } from 'node:fs';
import { expect, test } from 'playwright/test';
import type { Moment } from '../../core/pictures/debugger/moments.ts';
import { choose } from '../../lessons/kit/choose.ts';
import { lessons } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/lesson.ts';
import { headerOf } from '../../lessons/kit/run.ts';
import { runJob } from '../../web/run/run-job.ts';
import releasedBeats from '../fixtures/kept/e1badc11/beats.json' with { type: 'json' };
import { sampleOf } from '../suite/sampled.ts';
import { nowMs, useOurFonts, view } from './page.ts';
import { findFont, inDejaVu } from '../servers/find-font.ts';
import { reasonToSkip } from '../suite/needs.ts';

const missing = reasonToSkip(findFont());

/** The Chromium that took them (to be changed with them). Another one draws controls and the edges of letters in its own way. */
const takenWith = '156.';

/** Of the variant that a reader meets first: the last decisive event. */
function decisiveOf(lesson: Lesson): Moment {
  const choices = choose(lesson, {});
  const { lesson: id, variant, knobs } = headerOf(lesson, choices, { world: 'sim' });
  const [answer] = runJob(
    { lesson: id, variant, knobs, decisions: [], task: { kind: 'run', seed: lesson.seed } },
    lessons,
  );
  if (answer?.kind !== 'run') throw new Error(JSON.stringify(answer));
  const { moments } = answer.run.index;
  return moments.findLast(({ decisive }) => decisive) ?? moments.at(-1)!;
}

/** A long one would take room from the timeline. */
const withoutSentence = ' .sentence { display: none }';

const looks = {
  light: { viewport: { width: 1280, height: 800 }, colorScheme: 'light' },
  dark: { viewport: { width: 1280, height: 800 }, colorScheme: 'dark' },
  phone: { viewport: { width: 360, height: 780 }, colorScheme: 'light' },
} as const;

const released = lessons.filter(({ id }) => id in releasedBeats);
/** One lesson of each path: the others have the same colours, and make room for a phone in the same way. */
const oneOfEach = released.filter(({ path }, at) => released.findIndex((other) => other.path === path) === at);

test.beforeEach(() => {
  test.skip(missing !== undefined, missing ?? '');
});

for (const [look, use] of Object.entries(looks))
  test.describe(look, () => {
    test.use(use);

    for (const lesson of sampleOf(look === 'light' ? lessons : oneOfEach, 2))
      test(`${lesson.id} at its decisive event`, async ({ page, browser }, info) => {
        const { atMs } = decisiveOf(lesson);
        await page.goto(`explore.html#/${lesson.id}/${lesson.variants[0]!.id}?v=1&at=${atMs}`);
        await page.addStyleTag({ content: inDejaVu + withoutSentence });
        await useOurFonts(page);
        await view(page, 'Timeline').click();
        await expect.poll(() => nowMs(page)).toBe(atMs);
        const timeline = page.locator('.poster');
        await expect(timeline.locator('svg text').first()).toBeVisible();
        const picture = `${lesson.id}-${look}.png`;
        const isNew = !(lesson.id in releasedBeats) && !existsSync(info.snapshotPath(picture, { kind: 'screenshot' }));
        test.skip(isNew && info.config.updateSnapshots !== 'all', 'A new lesson has no picture yet: npm run snapshots');
        await expect(timeline).toHaveScreenshot(picture, {
          animations: 'disabled',
          // Between two machines letters may differ at their edges; a word that has moved is more than this.
          maxDiffPixelRatio: browser.version().startsWith(takenWith) ? 0.001 : 0.02,
        });
      });
  });
