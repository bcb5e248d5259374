/** What Playwright's two configurations share: the one for every journey, and the one for `npm test`. */
import { join } from 'node:path';
import type { PlaywrightTestConfig, Project } from 'playwright/test';
import { findFirefox, findHeadlessChromium, type Browser } from '../servers/find-browsers.ts';
import { isCi, type Finding } from '../servers/finding.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';

const root = join(import.meta.dirname, '../..');

export const journeySettings: PlaywrightTestConfig = {
  testMatch: '**/*.spec.ts',
  outputDir: join(root, 'test-results'),
  reporter: [['list'], [join(root, 'e2e/suite/skip-without-browser.ts')]],
  forbidOnly: isCi(),
  fullyParallel: true,
  // One more than there are processors on a small machine: a journey also waits for frames and timers.
  workers: 3,
  // Only a hang takes this long, however busy the machine is.
  timeout: 180_000,
  expect: { timeout: 60_000 },
  use: {
    screenshot: 'only-on-failure',
    // The service worker downloads the whole site into every new context. The offline journeys allow it.
    serviceWorkers: 'block',
  },
};

/** Each worker reads this file again, and gets the browser's path from the variable instead of searching. */
function locate(variable: string, find: () => Finding<Browser>): { executablePath?: string; missing?: string } {
  if (process.env['TEST_WORKER_INDEX'] !== undefined) return { executablePath: process.env[variable] };
  const { found, missing } = find();
  if (found) process.env[variable] = found.executablePath;
  return { executablePath: found?.executablePath, missing };
}

export function chromiumProject(): Project {
  const { executablePath, missing } = locate('CHROMIUM_BIN', findHeadlessChromium);
  const launchOptions = { executablePath, args: quietChromium };
  return { name: 'chromium', use: { browserName: 'chromium', launchOptions }, metadata: { missing } };
}

export function firefoxProject(): Project {
  const { executablePath, missing } = locate('FIREFOX_BIN', findFirefox);
  return {
    name: 'firefox',
    metadata: { missing },
    // Only where engines differ: arithmetic, dragging, editing, storage, workers, embeds and layout.
    grep: /@engines/,
    // Firefox ESR speaks WebDriver BiDi. It takes no notice of colorScheme and reducedMotion: use firefoxUserPrefs.
    use: {
      browserName: 'firefox',
      channel: 'moz-firefox',
      launchOptions: {
        executablePath,
        firefoxUserPrefs: {
          // Every frame is drawn in software, and every context starts processes and pages that no journey uses.
          'layout.frame_rate': 20,
          'dom.ipc.processPrelaunch.enabled': false,
          'browser.newtab.preload': false,
          // Playwright loses track of a page that returns from the back-forward cache. It turns Chromium's off too.
          'browser.sessionhistory.max_total_viewers': 0,
        },
      },
    },
  };
}
