import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/** What chats and other programs ask for, and no page. */
const forOthers = /\.(png|md|txt)$/;

/** Adds a service worker that keeps all files of the site, so that it opens without a network after the first visit. */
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
        const files = ['./', ...Object.keys(bundle).filter((file) => !forOthers.test(file))];
        this.emitFile({
          type: 'asset',
          fileName: 'offline.js',
          source: workerOf(files, hash.digest('hex').slice(0, 12)),
        });
      },
    },
  };
}

/**
 * A page comes from the network if there is one. All else comes from what was kept, since its names change with it. Answers are
 * files, whatever their `Vary` header says.
 *
 * Some hosts, such as Cloudflare Pages, lead from `two-holders.html` to `two-holders`. A browser takes no redirected answer for a page, so a
 * copy of it is kept, and found by either name.
 */
function workerOf(files: readonly string[], version: string): string {
  return `const kept = 'zootrope-${version}';
const files = ${JSON.stringify(files)};
const keep = async (cache, file) => {
  const answer = await fetch(file);
  if (!answer.ok) throw new Error(file + ': ' + answer.status);
  await cache.put(file, answer.redirected ? new Response(answer.body, answer) : answer);
};
addEventListener('install', (event) => {
  skipWaiting();
  event.waitUntil(caches.open(kept).then((cache) => Promise.all(files.map((file) => keep(cache, file)))));
});
addEventListener('activate', (event) => {
  const old = (name) => name.startsWith('zootrope-') && name !== kept;
  event.waitUntil(caches.keys().then((names) => Promise.all(names.filter(old).map((name) => caches.delete(name)))));
});
addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || new URL(request.url).origin !== location.origin) return;
  const find = (file) => caches.open(kept).then((cache) => cache.match(file, { ignoreVary: true, ignoreSearch: true }));
  const found = () => find(request);
  const page = async () => (await found()) ?? find(new URL(request.url).pathname + '.html');
  if (request.mode === 'navigate') event.respondWith(fetch(request).catch(page));
  else event.respondWith(found().then((file) => file ?? fetch(request)));
});
`;
}
