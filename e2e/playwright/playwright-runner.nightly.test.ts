/** Videos, traces, `test.fail`, a server with other options and a proxy, in one run of Playwright. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { listenOnLoopback } from '../../core/node/wire/loopback-http.ts';
import { findHeadlessChromium } from '../servers/find-browsers.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { needs } from '../suite/needs.ts';
import { runFixtureProject, type TitledResult } from './playwright-project.ts';

const chromium = findHeadlessChromium();
let results: TitledResult[] = [];
const proxied: string[] = [];

/** Playwright records with an ffmpeg that it downloads. This one saves the frames as they come. */
function browsersWithFfmpeg(): string {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-browsers-'));
  const list = readFileSync(join(import.meta.dirname, '../../node_modules/playwright-core/browsers.json'), 'utf8');
  const { browsers } = JSON.parse(list) as { browsers: { name: string; revision: string }[] };
  const { revision } = browsers.find(({ name }) => name === 'ffmpeg')!;
  mkdirSync(join(folder, `ffmpeg-${revision}`));
  const program = join(folder, `ffmpeg-${revision}`, process.platform === 'darwin' ? 'ffmpeg-mac' : 'ffmpeg-linux');
  writeFileSync(program, '#!/bin/sh\nfor output; do :; done\nexec cat > "$output"\n', { mode: 0o755 });
  return folder;
}

beforeAll(async () => {
  const proxy = await listenOnLoopback(0, ({ url }, response) => {
    proxied.push(url!);
    response.writeHead(403).end();
  });
  const browsers = browsersWithFfmpeg();
  const env = {
    PLAYWRIGHT_BROWSERS_PATH: browsers,
    LAUNCH_OPTIONS: JSON.stringify({
      executablePath: chromium.found?.executablePath,
      args: quietChromium,
    }),
    http_proxy: proxy.url,
    no_proxy: '',
    NO_PROXY: '',
    NODE_USE_ENV_PROXY: '1',
  };
  const project = await runFixtureProject('runner', {}, env).finally(proxy.close);
  results = project.results;
  return () => {
    project.remove();
    rmSync(browsers, { recursive: true });
  };
}, 240_000);

const resultOf = (title: string) => results.find((result) => result.title === title)!;
const errorsOf = (title: string) =>
  resultOf(title)
    .errors.map(({ message }) => message.replace(/\s+/g, ' '))
    .join('\n');

test('a test that passes keeps nothing, and the proxy is never asked for the ensemble', needs(chromium), () => {
  expect(resultOf('passes')).toMatchObject({ status: 'passed', attachments: [] });
  expect(proxied.filter((url) => url.includes('127.0.0.1'))).toEqual([]);
});

test.each([
  ['a shared check', 'is broken'],
  ['a write while the app stops', 'is broken'],
  ['a fault that hits no request', 'hits nothing'],
])('a test that its verdict fails keeps its video, and the page in its trace: %s', needs(chromium), (title, why) => {
  expect(errorsOf(title)).toContain(why);
  const filesOf = (wanted: string) =>
    resultOf(title).attachments.flatMap(({ name, path }) => (name === wanted ? [readFileSync(path!)] : []));
  expect(filesOf('video').map(({ length }) => length > 0)).toEqual([true]);
  const trace = Object.values(unzipSync(filesOf('trace')[0]!)).map((file) => strFromU8(file));
  expect(trace.some((text) => text.includes('"frame-snapshot"'))).toBe(true);
});

test('a test that asserts on a broken verdict still fails, and is told what to write instead', () => {
  expect(errorsOf('an assertion on a broken verdict')).toMatch(/is broken.*with test.fail\(\)/);
});

test.each(['a broken check', 'an assertion of its own'])('test.fail accepts %s', (title) => {
  expect(resultOf(title)).toMatchObject({ status: 'failed', isExpected: true });
});

test.each([
  ['a fault that hits no request', 'this run was not tested'],
  ['an assertion after a missed fault', 'This fault did not happen'],
  ['a mistyped fault', 'could not run as it is written'],
  ['a mistyped text', 'could not run as it is written'],
  ['a server with other options', 'could not run as it is written'],
])('test.fail refuses %s', needs(chromium), (title, why) => {
  expect(resultOf(title)).toMatchObject({ status: 'failed', isExpected: false });
  expect(errorsOf(title)).toMatch(new RegExp(`test.fail expects .*${why}`));
});

test('a server that was started with other options is refused, and each of them is named', () => {
  expect(errorsOf('a server with other options')).toContain(
    'servers: 1 instead of 3 and tickTimeMs: 200 instead of 50',
  );
});

test('a check that is broken outside our fixtures fails the run', { timeout: 240_000 }, async () => {
  (await runFixtureProject('plain-test', {}, { WRITER: 'ana' })).remove();
  await expect(runFixtureProject('plain-test', {}, { WRITER: 'bo' })).rejects.toThrow(
    /was broken outside the tests of zootrope.playwright: one write by bo while ana held it/,
  );
});
