/** The real service worker and its page script, over a site of a few files. `site.spec.ts` takes the whole site offline. */
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, type Page, test } from 'playwright/test';
import { build } from 'rolldown';
import { serveFiles } from '../../core/node/wire/site-files.ts';
import { addOfflineCache } from '../../web/build/offline.ts';

test.use({ serviceWorkers: 'allow' });

let server: Server;
let origin: string;
let requests: string[];
let answer: RequestListener;
const hosted = (path: string) => test.info().outputPath(`host${path}`);

test.beforeEach(async () => {
  answer = serveFiles(hosted('/'));
  server = createServer((request, response) => answer(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  requests = [];
  server.on('request', ({ url }) => requests.push(url!));
});
test.afterEach(() => stopHost());

function stopHost(): void {
  server.close();
  server.closeAllConnections();
}

function write(folder: string, files: Record<string, string>): void {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
}

/** Replaces what the host has at a path. Every lazy file holds the name of its version. */
async function deploy(path: string, version: string): Promise<void> {
  const folder = test.info().outputPath('build');
  rmSync(folder, { recursive: true, force: true });
  write(folder, {
    'index.html': `<head><title>${version}</title><script src="./assets/entry-${version}.js"></script></head>
      <p><span aria-live="polite"></span> <span class="percent"></span></p>
      <script type="module">
        import './assets/main.js';
        import { showOfflineStatus } from './assets/offline-status.js';
        showOfflineStatus(document.querySelector('p'));
        window.worker = new Worker('./assets/worker-${version}.js', { type: 'module' });
      </script>`,
    [`assets/worker-${version}.js`]: `onmessage = () => import('./lazy-${version}.js').then((lazy) => lazy.default, String).then(postMessage)`,
    [`assets/lazy-${version}.js`]: `export default '${version}'`,
    [`assets/entry-${version}.js`]: '',
    'assets/unchanged.js': '',
    'embed/data.json': `"${version}"`,
  });
  await build({
    input: ['web/site/main.ts', 'web/pages/home/offline-status.ts'],
    external: /open-search/,
    output: { dir: join(folder, 'assets') },
  });
  await addOfflineCache(folder);
  rmSync(hosted(`${path}assets`), { recursive: true, force: true });
  cpSync(folder, hosted(path), { recursive: true });
}

async function visit(page: Page, path: string): Promise<void> {
  await page.goto(origin + path);
  await expect(page.locator('p')).toHaveText('Ready for offline use.');
}

const loadChunk = 'import(`./assets/lazy-${document.title}.js`).then((lazy) => lazy.default)';
const loadData = `fetch('embed/data.json').then((response) => response.json())`;
const askWorker = 'new Promise((resolve) => { worker.onmessage = ({ data }) => resolve(data); worker.postMessage(0) })';

async function expectVersion(page: Page, version: string): Promise<void> {
  for (const script of [loadChunk, loadData, askWorker]) expect(await page.evaluate(script), script).toBe(version);
}

/** @returns the lazy chunks in all of the host's caches, which is one for each saved build. */
const savedChunks = (page: Page) =>
  page.evaluate(async () => {
    const keys = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    const paths = keys.flat().map(({ url }) => new URL(url).pathname);
    return paths.filter((path) => path.includes('lazy')).sort();
  });

/** The worker may still see a tab that has just closed, and then cleans up at a later visit. */
async function expectToKeep(page: Page, path: string, chunks: string[]): Promise<void> {
  await expect.poll(() => visit(page, path).then(() => savedChunks(page))).toEqual(chunks);
}

test('copies on one host keep their own caches, and leave the host’s alone', async ({ page }) => {
  const copies = Object.entries({ '/a/inner/': 'two', '/': 'one', '/a/': 'one', '/ab/': 'three' });
  for (const [path, version] of copies) {
    await deploy(path, version);
    await visit(page, path);
  }
  await page.evaluate(async () => (await caches.open('zootrope-notes')).put('/assets/lazy-new.js', new Response('')));
  await deploy('/', 'new');
  await visit(page, '/');
  stopHost();
  for (const [path, version] of copies) {
    await visit(page, path);
    await expectVersion(page, path === '/' ? 'new' : version);
  }
  expect(await page.evaluate(() => caches.has('zootrope-notes'))).toBe(true);
});

test(
  'an open tab keeps its build through two deployments, while new pages get the newest',
  { tag: '@ci' },
  async ({ page, context }) => {
    const oldTab = await context.newPage();
    await deploy('/', 'one');
    await visit(oldTab, '/');
    for (const version of ['two', 'three']) {
      await deploy('/', version);
      await page.goto(origin);
      await expectVersion(page, version);
      await expect(page.locator('p')).toHaveText('Ready for offline use.');
    }
    await expectToKeep(page, '/', ['/assets/lazy-one.js', '/assets/lazy-three.js']);
    const devTools = await context.newCDPSession(page);
    await devTools.send('ServiceWorker.enable');
    await devTools.send('ServiceWorker.stopAllWorkers');
    await expectVersion(oldTab, 'one');
    await oldTab.close();
    await expectToKeep(page, '/', ['/assets/lazy-three.js']);
    expect(requests.filter((path) => path.includes('unchanged'))).toHaveLength(1);
  },
);

const failures: Record<string, RequestListener> = {
  'is silent': () => {},
  'answers 502': (_, response) => response.writeHead(502).end('Bad Gateway'),
  'stalls in the middle of a page': ({ url }, response) => url === '/' && response.writeHead(200).write('<head>'),
};
for (const [how, failure] of Object.entries(failures))
  test(`a saved site opens when its host ${how}`, async ({ page }) => {
    await deploy('/', 'one');
    await visit(page, '/');
    answer = failure;
    await visit(page, '/');
    await expectVersion(page, 'one');
  });

test('a host that asks for a login is not bypassed', async ({ page }) => {
  await deploy('/', 'one');
  await visit(page, '/');
  answer = ({ url }, response) =>
    url === '/' ? response.writeHead(302, { location: '/login' }).end() : response.end('Please log in.');
  await page.goto(origin);
  await expect(page.locator('body')).toHaveText('Please log in.');
});

/** Like GitHub Pages, it lets the browser keep every file for ten minutes. @param kept what a CDN in front of it has stored, by URL. */
function cachingHost(kept?: Map<string, Buffer>): RequestListener {
  return ({ url }, response) => {
    const path = new URL(url!, origin).pathname.replace(/\/$/, '/index.html');
    const body = kept?.get(url!) ?? (existsSync(hosted(path)) ? readFileSync(hosted(path)) : undefined);
    if (!body) return void response.writeHead(404).end();
    if (!/assets|offline/.test(path)) kept?.set(url!, body);
    const type = path.endsWith('.html') ? 'text/html' : 'text/javascript';
    response.writeHead(200, { 'cache-control': 'max-age=600', 'content-type': type }).end(body);
  };
}

test('after a deployment, the next page is the new one although the browser may keep the old', async ({ page }) => {
  answer = cachingHost();
  await deploy('/', 'one');
  await visit(page, '/');
  await page.goto('about:blank');
  await deploy('/', 'two');
  await page.goto(origin);
  await expectVersion(page, 'two');
});

test('after a deployment, a CDN’s copy of the old page gives way to the saved new one', async ({ page }) => {
  answer = cachingHost(new Map());
  await deploy('/', 'one');
  await visit(page, '/');
  await deploy('/', 'two');
  await expectToKeep(page, '/?not-in-the-cdn', ['/assets/lazy-two.js']);
  await visit(page, '/');
  await expectVersion(page, 'two');
});

test('the next visit resumes a failed download, and restores a lost cache', async ({ page }) => {
  await deploy('/', 'one');
  renameSync(hosted('/embed'), hosted('/away'));
  await page.goto(origin);
  await expect(page.locator('p')).toHaveText('Couldn’t finish saving for offline use.');
  renameSync(hosted('/away'), hosted('/embed'));
  await visit(page, '/');
  expect(requests.filter((path) => path.includes('unchanged'))).toHaveLength(1);
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await visit(page, '/');
  stopHost();
  await visit(page, '/');
  await expectVersion(page, 'one');
});

test('a frame doesn’t download a new build for a worker that is already registered', async ({ page }) => {
  await deploy('/', 'one');
  await visit(page, '/');
  write(hosted('/'), { 'blog.html': '<iframe src="/"></iframe>' });
  await page.goto(`${origin}/blog.html`);
  await deploy('/', 'two');
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
  });
  await expect.poll(() => page.evaluate(async () => !(await navigator.serviceWorker.ready).installing)).toBe(true);
  expect(await savedChunks(page)).toEqual(['/assets/lazy-one.js']);
});

test('a page in a frame, or with ?embed, registers no worker', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.addInitScript(`ServiceWorkerContainer.prototype.register = () => { window.hasRegistered = true }`);
  const registered = async (path: string) => {
    await page.goto(origin + path);
    return Promise.all(page.frames().map((frame) => frame.evaluate(() => 'hasRegistered' in window)));
  };
  await deploy('/', 'one');
  write(hosted('/'), { 'blog.html': '<iframe src="/"></iframe>' });
  expect(await registered('/blog.html')).toEqual([false, false]);
  expect(await registered('/?embed=stage')).toEqual([false]);
  expect(await registered('/')).toEqual([true]);
  await expect(page.locator('p')).toHaveText('');
  expect(errors).toEqual([]);
});
