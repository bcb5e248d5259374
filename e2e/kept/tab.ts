/** One tab in Chromium, in which all of a release's links and stored data are opened in turn. */
import { setTimeout as delay } from 'node:timers/promises';
import { chromium, type Page } from 'playwright';
import { findHeadlessChromium } from '../servers/find-browsers.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { hangMs, trackActivity } from './activity.ts';
import { breaksIn } from './compare.ts';
import { startHost } from './host.ts';
import type { Project } from './project.ts';
import type { Observation } from './release.ts';

/** The contents of `localStorage`. */
export type Stored = Readonly<Record<string, string>>;

export interface Tab {
  page: Page;
  /** See `Host`. */
  publish(html: string): string;
  /** Loads a link afresh, in a browser that has stored this and nothing else. */
  open(link: string, stored?: Stored): Promise<void>;
  /** Resolves once the page has finished its work. */
  idle(): Promise<void>;
  /** Looks until it sees what is expected, or until what it sees has stopped changing. @returns the last look. */
  watch<T extends Observation>(look: () => Promise<T>, expected: Observation | undefined): Promise<T>;
}

const pollMs = 100;
/** How many equal looks end the wait. Counted in looks, which take longer on a busy machine. */
const patience = { withExpectation: 300, without: 5 };

/** @throws if there is no Chromium. */
export async function openTab(project: Project): Promise<Tab> {
  const { found, missing } = findHeadlessChromium();
  if (!found) throw new Error(missing);
  const host = await startHost(project);
  const browser = await chromium.launch({ executablePath: found.executablePath, args: [...quietChromium] });
  project.defer(() => browser.close());
  const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' });
  page.setDefaultTimeout(hangMs);
  const idle = await trackActivity(page);
  const blank = host.publish('');

  return {
    page,
    publish: host.publish,
    idle,
    async open(link, stored = {}) {
      await page.goto(host.url + blank, { waitUntil: 'commit' });
      await page.evaluate((items) => {
        localStorage.clear();
        sessionStorage.clear();
        Object.assign(localStorage, items);
      }, stored);
      await page.goto(host.url + link);
    },
    watch,
  };
}

async function watch<T extends Observation>(look: () => Promise<T>, expected: Observation | undefined): Promise<T> {
  const limit = expected ? patience.withExpectation : patience.without;
  let seen = await look();
  for (let equal = 0; equal < limit && !(expected && breaksIn(expected, seen).length === 0);) {
    await delay(pollMs);
    const next = await look();
    equal = JSON.stringify(next) === JSON.stringify(seen) ? equal + 1 : 0;
    seen = next;
  }
  return seen;
}
