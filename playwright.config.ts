import { defineConfig, type Project } from 'playwright/test';
import { findFirefox, findHeadlessChromium, type Browser } from './e2e/servers/find-browsers.ts';
import { isCi, type Finding } from './e2e/servers/finding.ts';
import { quietChromium } from './e2e/servers/quiet-chromium.ts';

const port = process.env['E2E_PORT'] ?? '4319';
const inCi = isCi();
/** `npm test` visits the home page and plays lessons. The other journeys, and what is tagged @long, wait for `npm run test:all`. */
const quick = ['home', 'story', 'primer', 'same-bytes'];
const long = new RegExp(String.raw`@long|(?<![\w-])(?!(${quick.join('|')})\.)[\w-]+\.spec\.ts`);

export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  testIgnore: '**/e2e/fixtures/**',
  outputDir: 'test-results',
  snapshotPathTemplate: 'e2e/snapshots/{arg}{ext}',
  reporter: [['list'], ['./e2e/suite/skip-without-browser.ts']],
  forbidOnly: inCi,
  fullyParallel: true,
  // One more than there are processors on a small machine: a journey also waits for frames and timers.
  workers: 3,
  // A browser on a crowded machine may miss a beat: CI asks once more, and lists as flaky what needed it.
  retries: inCi ? 1 : 0,
  // Only a hang takes this long, however busy the machine is.
  timeout: 180_000,
  expect: { timeout: 60_000 },
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    screenshot: 'only-on-failure',
    // The service worker downloads the whole site into every new context. The offline journeys allow it.
    serviceWorkers: 'block',
  },
  projects: [...chromium(), ...firefox()],
  webServer: {
    // Serves dist/site as it is, and says so when it has not been built.
    command: `node dist/core/node/cli.js site --port ${port}`,
    url: `http://127.0.0.1:${port}/`,
    reuseExistingServer: false,
  },
});

/** Each worker reads this file again, and gets the browser's path from the variable instead of searching. */
function locate(variable: string, find: () => Finding<Browser>): { executablePath?: string; missing?: string } {
  if (process.env['TEST_WORKER_INDEX'] !== undefined) return { executablePath: process.env[variable] };
  const { found, missing } = find();
  if (found) process.env[variable] = found.executablePath;
  return { executablePath: found?.executablePath, missing };
}

function chromium(): Project[] {
  const { executablePath, missing } = locate('CHROMIUM_BIN', findHeadlessChromium);
  const launchOptions = { executablePath, args: quietChromium };
  const use = { browserName: 'chromium', launchOptions } as const;
  return [
    // Chosen by file, so that the other specs, which import every lesson, are not even loaded.
    {
      name: 'chromium',
      testMatch: quick.map((name) => `${name}.spec.ts`),
      grepInvert: long,
      use,
      metadata: { missing },
    },
    { name: 'long', grep: long, use, metadata: { missing } },
  ];
}

function firefox(): Project[] {
  const { executablePath, missing } = locate('FIREFOX_BIN', findFirefox);
  return [
    {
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
          },
        },
      },
    },
  ];
}
