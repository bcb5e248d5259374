import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'playwright/test';
import type { JSONReport } from 'playwright/types/testReporter';
import { globSync } from 'tinyglobby';
import { build } from 'vite';
import { linkTree } from '../built/link-tree.ts';
import { packedPackage } from '../built/packed-package.ts';
import { readPage } from '../manual/read-page.ts';
import { outsidePlaywright, runPlaywright, useFreePorts } from '../playwright/playwright-project.ts';
import { servePage } from '../servers/serve-page.ts';
import { startServe } from '../servers/start-serve.ts';
import { unlessGone } from '../suite/processes.ts';

const repository = join(import.meta.dirname, '../..');
const element = 'zootrope/embed/zootrope-figure.js';

/** A folder of somebody else's, into which npm has installed the package. */
function installed(): string {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-packed-'));
  linkTree(packedPackage().modules, join(folder, 'node_modules'));
  return folder;
}

/** Installs packages into a folder as links to this repository's copies. */
function link(folder: string, ...names: string[]): void {
  for (const name of names) symlinkSync(join(repository, 'node_modules', name), join(folder, 'node_modules', name));
}

const example = (page: string, file: string) => readPage(page).blocks.find(({ marks }) => marks.title === file)!.code;

function typeErrors(folder: string, ...args: string[]): string {
  const types = ['--types', 'node', '--typeRoots', join(repository, 'node_modules/@types')];
  const options = ['--noEmit', '--strict', '--target', 'es2023', '--module', 'nodenext', ...types];
  const tsc = join(repository, 'node_modules/typescript/bin/tsc');
  return spawnSync(process.execPath, [tsc, ...options, ...args], { cwd: folder, encoding: 'utf8' }).stdout;
}

test('the package brings the element: Node imports it without effect, a bundler takes it and its lessons along', async ({
  page,
}) => {
  const folder = installed();
  const program = `const before = Object.keys(globalThis).join();
await import('${element}');
if (Object.keys(globalThis).join() !== before) throw new Error('it left something behind');`;
  execFileSync(process.execPath, ['--input-type=module', '--eval', program], { cwd: folder });

  writeFileSync(join(folder, 'main.js'), `import '${element}';\n`);
  writeFileSync(
    join(folder, 'index.html'),
    `<!doctype html><title>A page of somebody else’s</title><script type="module" src="./main.js"></script>
<zootrope-figure lesson="two-holders"></zootrope-figure>
<zootrope-figure machine="session"></zootrope-figure>
<zootrope-figure lesson="lease" view="stage"></zootrope-figure>`,
  );
  await build({ root: folder, configFile: false, logLevel: 'error', build: { modulePreload: false } });
  const dist = join(folder, 'dist');
  const names = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((name) => /\.(js|html)$/.test(name));
  const files = Object.fromEntries(names.map((name) => [`/${name}`, readFileSync(join(dist, name), 'utf8')]));
  const site = await servePage({ ...files, '/': files['/index.html'] ?? '' }, "default-src 'self'");
  await page.goto(`${site.origin}/`);
  await expect(page.getByRole('figure', { name: 'Two holders' })).toBeVisible();
  await expect(page.getByRole('figure')).toHaveCount(3);
  site.close();
  rmSync(folder, { recursive: true });
});

test('the package brings the command line, the client, the site and its manual', { tag: '@ci' }, async () => {
  const folder = installed();
  const modules = join(folder, 'node_modules');
  const place = join(modules, 'zootrope');
  const { bin } = JSON.parse(readFileSync(join(place, 'package.json'), 'utf8')) as { bin: { zootrope: string } };
  const node = (...args: string[]) => execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  expect(node(join(place, bin.zootrope), 'run', 'two-holders')).toContain('Ana writes over Bo, at 22 s.');
  writeFileSync(join(folder, 'bill.js'), 'for (const one of customers) await bill(one, { key: today + one });');
  expect(node(join(place, bin.zootrope), 'exercise', 'runs-twice', 'bill.js')).toContain('It held through');

  const server = await startServe();
  const program = `import { connect } from 'zootrope/client';
import 'zootrope/machines';
const zk = await connect('${server.hosts}');
console.log((await zk.lock('/jobs/report')).state);
await zk.close();`;
  expect(node('--input-type=module', '--eval', program)).toBe('held\n');
  await server.stop();

  const site = spawn(process.execPath, [join(place, bin.zootrope), 'site', '--port', '0'], { cwd: folder });
  const ended = once(site, 'close');
  try {
    const address = String(await once(site.stdout, 'data')).trim();
    expect(address).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
    expect(await (await fetch(`${address}manual.html`)).text()).toContain('in a project of your own');
  } finally {
    site.kill('SIGINT');
  }
  expect(await ended).toEqual([0, null]);

  const readme = readFileSync(join(place, 'README.md'), 'utf8');
  const named = [...readme.matchAll(/\]\((docs\/[\w./-]+)/g)].map(([, path = '']) => path);
  expect(named).toContain('docs/start/playwright.md');
  const pages = [...named, 'dist/site/index.html', 'dist/site/two-holders.html'];
  expect(pages.filter((path) => !existsSync(join(place, path)))).toEqual([]);
  rmSync(folder, { recursive: true });
});

test('the package brings the types of its client, complete even when libraries are checked', () => {
  const folder = installed();
  const program = `import { clientPresets, connect, ZooKeeperError } from 'zootrope/client';
import type { ClientOptions, SessionState, Stat, WatchedEvent, ZooKeeper } from 'zootrope/client';
const options: ClientOptions = { behaviour: clientPresets.curator5 };
export async function read(path: string): Promise<[SessionState, Stat | null]> {
  const zk: ZooKeeper = await connect('127.0.0.1:2181', options);
  const stat = await zk.exists(path, (event: WatchedEvent) => console.log(event.path));
  return [zk.state, stat];
}
export const isLost = (error: unknown) => error instanceof ZooKeeperError && !error.definite;
// @ts-expect-error: were the types not found, this would be any.
export const wrong: number = clientPresets;
`;
  writeFileSync(join(folder, 'main.mts'), program);
  expect(typeErrors(folder, 'main.mts')).toBe('');
  rmSync(folder, { recursive: true });
});

const ownFixtures = `import { mergeTests, test as base } from 'playwright/test';
import { connect } from 'zootrope/client';
import { expect, test as zooTest } from 'zootrope/playwright';
const test = mergeTests(base.extend<{ path: string }>({ path: '/lock' }), zooTest);
test.use({ zooOptions: { check: '/report under /lock' } });
test('check broken after the last verdict', async ({ zoo, path }) => {
  const [ana, ben] = [await connect(zoo.connectString), await connect(zoo.connectString, { name: 'invoice-worker-in-the-second-region' })];
  await ana.lock(path);
  expect((await zoo.verdict()).status).toBe('unknown');
  await ben.create('/report');
  await Promise.all([ana.close(), ben.close()]);
});
test('early release', async ({ zoo, path }) => {
  const ana = await connect(zoo.connectString);
  await (await ana.lock(path)).release();
  await ana.create('/report');
  await ana.close();
});
test('nothing to write', async ({ zoo, path }) => {
  const ana = await connect(zoo.connectString);
  await ana.lock(path);
  await ana.close();
});
test('unused path', ({ zoo }) => expect(zoo.connectString).not.toBe(''));
test('missed fault', async ({ zoo }) => void (await zoo.fault('expire ana')));
test('failed assertion', ({ zoo }) => expect(zoo.connectString).toBe(''));
test('own verdict', async ({ zoo }) => {
  const fault = await zoo.fault('expire ana');
  await fault.heal();
  // @ts-expect-error: without the types, this would be any.
  const holds: string = (await zoo.verdict()).holds;
  expect(holds).toBe(false);
});
test.use({ zooServiceOptions: { text: 'shop pays the bank. expect 1 charge' } });
test('two charges from a page', async ({ page, zooService }) => {
  const fault = await zooService.fault('the bank takes 200 ms');
  const pay = ({ url, key }: { url: string; key: string }) =>
    fetch(url, { method: 'POST', headers: { 'Idempotency-Key': key } }).then(({ status }) => status);
  for (const key of ['a', 'b']) expect(await page.evaluate(pay, { url: zooService.url, key })).toBe(200);
  await fault.heal();
});
`;

for (const type of ['module', 'commonjs'])
  test(`the Playwright fixtures work in a project of type ${type}`, ({ launchOptions }) => {
    const folder = installed();
    link(folder, 'playwright');
    cpSync(join(repository, 'e2e/fixtures/playwright/own-ensemble'), folder, { recursive: true });
    const config = {
      use: { launchOptions },
      workers: 1,
      reporter: 'json',
      timeout: 120_000,
      expect: { timeout: 60_000 },
    };
    writeFileSync(join(folder, 'playwright.config.mjs'), `export default ${JSON.stringify(config)};`);
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ type }));
    // Each failure costs a new worker, so these and the types are checked once, where modules are harder to load.
    const isThorough = type === 'commonjs';
    if (isThorough) {
      writeFileSync(join(folder, 'own.spec.ts'), ownFixtures);
      expect(typeErrors(folder, '--checkJs', 'own.spec.ts', 'report.spec.ts')).toBe('');
    }
    const { stdout } = spawnSync(process.execPath, ['node_modules/playwright/cli.js', 'test'], {
      cwd: folder,
      env: outsidePlaywright(),
      encoding: 'utf8',
    });
    const results = (JSON.parse(stdout) as JSONReport).suites
      .flatMap(({ specs }) => specs)
      .map(({ title, tests }) => {
        const { status, attachments, errors, stderr, annotations, steps = [] } = tests[0]!.results[0]!;
        if (status === 'passed') expect([stderr, annotations], title).toEqual([[], []]);
        expect(errors.length, title).toBeLessThan(2);
        expect(errors[0]?.message.split('\n')[0] ?? '', title).not.toMatch(/is broken.{65}/);
        return [
          title,
          [
            status,
            ...steps.map((step) => step.title),
            ...attachments.map(({ name }) => name).filter((name) => name.startsWith('zootrope')),
          ],
        ];
      });
    expect(Object.fromEntries(results), stdout).toEqual({
      'an editor whose session expired cannot save': ['passed', 'Fault: expire ana'],
      ...(isThorough && {
        'check broken after the last verdict': ['failed', 'zootrope-verdict', 'zootrope-figure', 'zootrope-run'],
        'early release': ['failed', 'zootrope-verdict', 'zootrope-figure', 'zootrope-run'],
        'nothing to write': ['passed'],
        'unused path': ['failed', 'zootrope-verdict'],
        'missed fault': ['failed', 'Fault: expire ana', 'zootrope-verdict'],
        'failed assertion': ['failed', 'zootrope-verdict'],
        'two charges from a page': [
          'failed',
          'Fault: the bank takes 200 ms',
          'Heal: the bank takes 200 ms',
          'zootrope-service-verdict',
          'zootrope-service-figure',
          'zootrope-service-run',
        ],
        'own verdict': ['failed', 'Fault: expire ana', 'Heal: expire ana', 'zootrope-verdict'],
      }),
    });
    rmSync(folder, { recursive: true });
  });

test.describe('the manual’s Playwright project', () => {
  // One worker runs all of these, so the project is installed once.
  test.describe.configure({ mode: 'default' });
  let folder = '';
  test.beforeAll(async ({ launchOptions }) => {
    const { tarball, modules } = packedPackage();
    folder = mkdtempSync(join(tmpdir(), 'zootrope-box-office-'));
    cpSync(join(modules, 'zootrope/docs/examples/playwright'), folder, { recursive: true });
    const packages = [tarball, `@playwright/test@${test.info().config.version}`];
    // Vite's `build`, in an earlier test, sets NODE_ENV to production.
    const options = ['--include=dev', '--no-audit', '--no-fund', '--prefer-offline'];
    execFileSync('npm', ['install', ...options, ...packages], { cwd: folder });
    await useFreePorts(folder, { launchOptions });
  });
  test.afterAll(() => rmSync(folder, { recursive: true }));

  test('compiles strictly, and needs no assertions or casts, nor do the guides', () => {
    const guides = globSync('docs/{start/playwright.md,testing*.md,testing*/*.md}', { cwd: repository });
    const snippets = guides.flatMap((file) => readPage(file).blocks).filter(({ language }) => language === 'ts');
    const sources = readdirSync(folder).filter((name) => name.endsWith('.ts'));
    for (const code of [
      ...snippets.map((block) => block.code),
      ...sources.map((name) => readFileSync(join(folder, name), 'utf8')),
    ])
      expect(code.replace(/^import .*|\/\/.*|\/\*\*.*/gm, '')).not.toMatch(/[\w)\]]!(?!=)|\bas [A-Za-z]|\bany\b|@ts-/);
    const tsc = join(folder, 'node_modules/typescript/bin/tsc');
    expect(spawnSync(process.execPath, [tsc], { cwd: folder, encoding: 'utf8' })).toMatchObject({
      stdout: '',
      status: 0,
    });
  });

  test('passes without warnings, with a backend for each worker', async () => {
    const results = await runPlaywright(folder, ['seats', '--config', 'parallel.config.ts']);
    const clean = { status: 'passed', errors: [], annotations: [] };
    expect(results).toMatchObject([clean, clean, clean, clean]);
    expect(new Set(results.map(({ parallelIndex }) => parallelIndex)).size).toBe(2);
  });

  test('fails only the tests that find its bug', async () => {
    const results = await runPlaywright(folder, ['seats'], { BUG: '1' });
    expect(results.map(({ status }) => status)).toEqual(['failed', 'failed', 'passed', 'passed']);
    for (const [at, harm] of ['POST /charges was sent', 'one write'].entries()) {
      const { errors, attachments } = results[at]!;
      expect(errors.at(-1)!.message.replace(/\s+/g, ' ')).toMatch(
        new RegExp(`${harm}.* by shop after it had lost the lock`),
      );
      expect(attachments.map(({ name }) => name)).toEqual(expect.arrayContaining(['zootrope-figure', 'zootrope-run']));
    }
  });

  test('shares its backend between workers, whatever becomes of their tests', async () => {
    cpSync(join(repository, 'e2e/fixtures/playwright/shared-ensemble'), folder, { recursive: true });
    const results = await runPlaywright(folder, ['mishaps', '--workers', '2', '--fully-parallel']);
    expect(results).toHaveLength(9);
    for (const { title, status, errors } of results)
      expect(status, `${title}: ${JSON.stringify(errors)}`).toBe(title.split(':')[0]);
    expect(JSON.stringify(results)).toContain('EADDRINUSE; choose a free zooServiceOptions.port');
  });
});

test('the manual’s Vitest example passes', () => {
  const folder = installed();
  link(folder, 'vitest');
  writeFileSync(join(folder, 'report.test.ts'), example('docs/test/node.md', 'report.test.ts'));
  const { status, stderr } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  rmSync(folder, { recursive: true });
});

test('tryCalls runs unmodified libraries, with the same traces under node:test and Vitest', () => {
  const folder = installed();
  link(folder, 'vitest');
  for (const name of ['@anthropic-ai', 'cockatiel', 'ky', 'openai', 'opossum', 'p-limit', 'p-retry', 'stripe'])
    symlinkSync(join(repository, 'e2e/node_modules', name), join(folder, 'node_modules', name));
  for (const name of ['cases.js', 'clients.js', 'texts.js'])
    cpSync(join(repository, 'e2e/calls', name), join(folder, name));
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const retryTest = example('docs/test/http.md', 'pay.test.mjs');
  const cases = `import * as cases from './cases.js';`;
  const files = {
    'package.json': '{ "type": "module" }',
    'node.js': `${retryTest} ${cases} cases.testLibraries(test, 'node.txt'); cases.testEndlessCode(test);`,
    'calls.test.js': `import { test } from 'vitest'; ${cases} cases.testLibraries(test, 'vitest.txt');`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  for (const command of [
    '--test node.js',
    'node_modules/vitest/vitest.mjs run --testTimeout 120000 --sequence.shuffle.tests --sequence.seed 1',
  ]) {
    const { status, stdout, stderr } = spawnSync(process.execPath, command.split(' '), {
      cwd: folder,
      encoding: 'utf8',
    });
    expect(status, stdout + stderr).toBe(0);
  }
  expect(read('vitest.txt').split('\n').sort()).toEqual(read('node.txt').split('\n').sort());
  rmSync(folder, { recursive: true });
});

test('the service takes a page’s own requests, as its guide says', async ({ launchOptions }) => {
  const folder = installed();
  link(folder, 'playwright');
  cpSync(join(repository, 'e2e/fixtures/playwright/page-requests'), folder, { recursive: true });
  const site = await servePage({ '/checkout': readFileSync(join(folder, 'checkout.html')) }, '');
  const config = { use: { launchOptions, baseURL: site.origin }, workers: 1, expect: { timeout: 60_000 } };
  const files = {
    'playwright.config.mjs': `export default ${JSON.stringify(config)};`,
    'pay.spec.mts': example('docs/test/http-server.md', 'pay.spec.ts'),
    'types.mts': `import { mergeTests } from 'playwright/test';
      import { test } from 'zootrope/playwright';
      import { startService, type TestService, type TestServiceOptions } from 'zootrope/testing';
      declare const own: TestService;
      export const ownTest = mergeTests(test).extend({ zooService: ({}, use) => use(own) });
      test.use({ zooServiceOptions: { text: '', chunks: ({ body }) => [body] } });
      ownTest('', ({ zooService }) => void zooService.requests()[0].url);
      export const api = await startService('', { answer: ({ url }) => url, chunks: ({ body }) => [body] });
      export const start = (options: TestServiceOptions) => startService('', options);`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const results = await runPlaywright(folder, []).finally(() => site.close());
  expect(results).toMatchObject(Array(3).fill({ status: 'passed', errors: [] }));
  expect(typeErrors(folder, '--declaration', 'types.mts')).toBe('');
  rmSync(folder, { recursive: true });
});

for (const command of ['serve', 'site'])
  test(`killing npx ends \`zootrope ${command}\`, though a connection is open`, async () => {
    const folder = installed();
    const npx = spawn('npx', ['--offline', 'zootrope', command, '--port', '0'], { cwd: folder, detached: true });
    try {
      const [, port] = /:(\d+)/.exec(String(await once(npx.stdout, 'data')))!;
      const socket = connect(Number(port), '127.0.0.1').on('error', () => socket.destroy());
      await once(socket, 'connect');
      npx.kill();
      // The pipe stays open for as long as the server runs.
      await expect.poll(() => npx.stdout.closed).toBe(true);
    } finally {
      if (!npx.stdout.closed) unlessGone(() => process.kill(-npx.pid!));
    }
    rmSync(folder, { recursive: true });
  });
