/** Runs the real test runners on tests that lack something. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { findPosix } from '../servers/find-system-feature.ts';
import { needs } from './needs.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-needs-')));
afterAll(() => rmSync(folder, { recursive: true }));

const files = {
  'a.test.js': `
    import { describe, test } from 'vitest';
    import { needs } from ${JSON.stringify(resolve('e2e/suite/needs.ts'))};
    const printer = { missing: 'there is no printer' };
    test('draws', needs({ found: 'a screen' }), () => {});
    test('prints', needs({ found: 'paper' }, printer), () => {});
    test.skip('paints a mural', () => {});
    describe('a book', needs(printer), () => test.each([1, 2, 3, 4])('page %i', () => {}));`,
  'vitest.config.mjs': `export default { test: { reporters: ['dot', ${JSON.stringify(resolve('e2e/suite/skip-reporter.ts'))}] } };`,
  'a.spec.js': `
    import { test } from 'playwright/test';
    test('the page opens', ({ page }) => page.goto('about:blank'));`,
  'playwright.config.js': `
    export default {
      testMatch: 'a.spec.js',
      reporter: [['list'], [${JSON.stringify(resolve('e2e/suite/skip-without-browser.ts'))}]],
      projects: [
        { name: 'absent', metadata: { missing: 'there is no browser' } },
        { name: 'broken', use: { browserName: 'chromium', launchOptions: { executablePath: process.execPath } } },
      ],
    };`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');

const commands = { vitest: ['run', '--no-cache', 'a.test.js'], playwright: ['test'] };

function run(runner: keyof typeof commands, ci: string): { status: number | null; printed: string } {
  const options = { cwd: folder, env: { ...process.env, CI: ci }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(`node_modules/.bin/${runner}`, commands[runner], options);
  return { status, printed: stripVTControlCharacters(stdout + stderr) };
}

test('a run ends with the tests that lack something, and with no other skipped test', needs(findPosix()), () => {
  const { status, printed } = run('vitest', '');
  expect(printed).toMatch(/1 passed \| 6 skipped.*^Skipped: there is no printer\n {2}a\.test\.js \(5 tests\)$/ms);
  expect(status).toBe(0);
});

test('a journey is skipped if its browser is missing or does not start', needs(findPosix()), () => {
  const { status, printed } = run('playwright', '');
  expect(printed).toMatch(/the journeys in absent are skipped: there is no browser$/m);
  expect(printed).toMatch(/the journeys in broken are skipped: .* does not start: .+\nTo enable: .*CHROMIUM_BIN/);
  expect(printed).toContain('2 skipped');
  expect(status).toBe(0);
});

test.each(['vitest', 'playwright'] as const)('in CI, %s fails instead', needs(findPosix()), (runner) => {
  const { status, printed } = run(runner, 'true');
  expect(printed).toContain('CI is set, so no test may be skipped: there is no');
  expect(status).toBe(1);
});
