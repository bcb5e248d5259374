/** Runs the real test runners on tests that fail or lack something, and reads the suite's summary. */
import { mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterAll, expect, test } from 'vitest';
import { findPosix } from '../servers/find-system-feature.ts';
import { needs } from './needs.ts';
import { runSuite } from './run-suite.ts';
import { skippedAsLong } from './sampled.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-needs-')));
afterAll(() => rmSync(folder, { recursive: true }));

const files = {
  'a.test.js': `
    import { describe, test } from 'vitest';
    import { needs } from ${JSON.stringify(resolve('e2e/suite/needs.ts'))};
    const printer = { missing: 'there is no printer' };
    test('draws', needs({ found: 'a screen' }), () => {});
    test('prints', needs({ found: 'paper' }, printer), () => {});
    test('paints a mural', { tags: 'long' }, () => {});
    describe('a mural', { tags: 'long' }, () => test('is printed', needs(printer), () => {}));
    describe('a book', needs(printer), () => test.each([1, 2, 3, 4])('page %i', () => {}));`,
  'failing.test.js': `
    import { describe, test } from 'vitest';
    describe('a pen', () => test('writes', () => Promise.reject(new Error('no ink\\nat all'))));`,
  'failing-import.test.js': `throw new Error('no paper');`,
  'failing.config.js': `export default { testMatch: 'failing.spec.js', reporter: 'json' };`,
  'failing.spec.js': `
    import { test } from 'playwright/test';
    test.describe('a pen', () => test('writes', () => Promise.reject(new Error('no ink\\nat all'))));`,
  'vitest.config.mjs': `export default ${JSON.stringify({ test: { tags: [{ name: 'long', ...skippedAsLong }] } })};`,
  'a.spec.js': `
    import { test } from 'playwright/test';
    test('the page opens', ({ page }) => page.goto('about:blank'));`,
  'playwright.config.js': `
    export default {
      testMatch: 'a.spec.js',
      reporter: [['list'], ['json'], [${JSON.stringify(resolve('e2e/suite/skip-without-browser.ts'))}]],
      projects: [
        { name: 'absent', metadata: { missing: 'there is no browser' } },
        { name: 'broken', use: { browserName: 'chromium', launchOptions: { executablePath: process.execPath } } },
      ],
    };`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');

const commands = {
  vitest: 'vitest run --no-cache --reporter=verbose --reporter=json --outputFile=$REPORT',
  playwright: 'playwright test',
};

async function run(runner: keyof typeof commands, ci: string, args = runner === 'vitest' ? 'a.test.js' : '') {
  const command = `cd "${folder}" && CI=${ci} node_modules/.bin/${commands[runner]} ${args}`;
  const step = { name: runner, command, report: runner, suite: 'quick', processors: 'none' } as const;
  const out = new PassThrough();
  let printed = '';
  out.on('data', (chunk) => (printed += String(chunk)));
  const passed = await runSuite([step], { folder, out, signal: new AbortController().signal });
  return { passed, printed };
}

test('the summary names the tests that lack something, and only counts the long ones', needs(findPosix()), async () => {
  const { passed, printed } = await run('vitest', '');
  expect(printed).toMatch(/^Skipped: there is no printer\n.*a\.test\.js > prints\n.* > a book \(4 tests\)$/m);
  expect(printed).toContain('Long tests skipped: 2.');
  expect(printed).not.toContain('mural');
  expect(printed).toContain('1 passed, 0 failed, 7 skipped');
  expect(passed).toBe(true);
});

test('a journey is skipped if its browser is missing or does not start', needs(findPosix()), async () => {
  const { passed, printed } = await run('playwright', '');
  expect(printed).toMatch(/^Skipped: there is no browser\n.*\(absent\) > the page opens$/m);
  expect(printed).toMatch(
    /^Skipped: .* does not start: .+\nTo enable: .*CHROMIUM_BIN.*\n.*\(broken\) > the page opens$/m,
  );
  expect(passed).toBe(true);
});

test.each(['vitest', 'playwright'] as const)(
  'in CI, %s fails instead',
  { tags: 'long', ...needs(findPosix()) },
  async (runner) => {
    const { passed, printed } = await run(runner, 'true');
    expect(printed).toContain('CI is set, so no test may be skipped: there is no');
    expect(passed).toBe(false);
  },
);

test('the summary ends with each failed test and its error', { tags: 'long', ...needs(findPosix()) }, async () => {
  const endOf = ({ printed }: { printed: string }) => printed.split('\nFailed\n')[1];
  const vitest = endOf(await run('vitest', '', 'failing.test.js failing-import'));
  expect(vitest).toContain('failing.test.js > a pen > writes: Error: no ink\n');
  expect(vitest).toContain('failing-import.test.js > on import, or in a hook: no paper\n');
  const playwright = endOf(await run('playwright', '', '--config failing.config.js'));
  expect(playwright).toContain('> a pen > writes: Error: no ink\n\n0 passed, 1 failed');
});
