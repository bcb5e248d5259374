import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/** Files for chats, crawlers and the command line, which no page loads. */
const forOthers = /\.(png|md|txt)$|statecharts\.json\.gz$/;
/** Large files that many readers never need: for running their own code, and for links with a step's number. They are cached when they are first used. */
const onDemand = /assets\/(engine|released-steps)[.-]|\.wasm-/;
const parallelDownloads = 4;

/** Adds a service worker that caches the files of the site, so that it opens without a network after the first visit. */
export function offline(): Plugin {
  return {
    name: 'zootrope:offline',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const hash = createHash('sha256');
        for (const output of Object.values(bundle)) hash.update(output.type === 'chunk' ? output.code : output.source);
        const files = ['./', ...Object.keys(bundle).filter((file) => !forOthers.test(file) && !onDemand.test(file))];
        this.emitFile({
          type: 'asset',
          fileName: 'offline.js',
          source: serviceWorkerCode(files, hash.digest('hex').slice(0, 12)),
        });
      },
    },
  };
}

/**
 * Pages come from the network if there is one. Everything else comes from the cache, since those file names contain a hash. `Vary` is
 * ignored, because the responses are static files.
 *
 * It downloads a few files at a time. There are hundreds: all at once, they would take the connection and the processor from the
 * page that the reader is waiting for, and one by one, they could outlast the browser's time limit for installing a worker.
 *
 * Some hosts, such as Cloudflare Pages, redirect `two-holders.html` to `two-holders`. Browsers reject a redirected response for a
 * navigation, so a copy is cached, and is found by either name.
 */
function serviceWorkerCode(files: readonly string[], version: string): string {
  return `const cacheName = 'zootrope-${version}';
const files = ${JSON.stringify(files)};
const store = async (cache, file) => {
  const response = await fetch(file, { priority: 'low' });
  if (!response.ok) throw new Error(file + ': ' + response.status);
  await cache.put(file, response.redirected ? new Response(response.body, response) : response);
};
const storeAll = (cache) => {
  const queue = files.values();
  const drain = async () => {
    for (const file of queue) await store(cache, file);
  };
  return Promise.all(Array.from({ length: ${parallelDownloads} }, drain));
};
addEventListener('install', (event) => {
  skipWaiting();
  event.waitUntil(caches.open(cacheName).then(storeAll));
});
addEventListener('activate', (event) => {
  const old = (name) => name.startsWith('zootrope-') && name !== cacheName;
  event.waitUntil(caches.keys().then((names) => Promise.all(names.filter(old).map((name) => caches.delete(name)))));
});
addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== location.origin) return;
  const find = (file) => caches.open(cacheName).then((cache) => cache.match(file, { ignoreVary: true, ignoreSearch: true }));
  const found = () => find(request);
  const page = async () => (await found()) ?? find(new URL(request.url).pathname + '.html');
  const download = async () => {
    const response = await fetch(request);
    const copy = response.ok && ${String(onDemand)}.test(request.url) && response.clone();
    if (copy) event.waitUntil(caches.open(cacheName).then((cache) => cache.put(request, copy)));
    return response;
  };
  if (request.mode === 'navigate') event.respondWith(fetch(request).catch(page));
  else event.respondWith(found().then((file) => file ?? download()));
});
`;
}
