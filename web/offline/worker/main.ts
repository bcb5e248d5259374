/**
 * The service worker. Pages come from the host if it answers, so a reader gets a new build at once. Each page then names
 * its build, and gets that build's files for as long as it is open.
 */
import { isEmbedUrl, type Visit } from '../protocol.ts';
import { deleteUnusedBuilds, forgetClosedTabs, openTabs, rememberTab } from './builds.ts';
import { loadFile, loadPage } from './load.ts';
import { report, save } from './save.ts';
import { build, fileAt, pageAt } from './site.ts';

declare const self: ServiceWorkerGlobalScope;

self.addEventListener('install', (event) => event.waitUntil(install()));
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));

self.addEventListener('message', (event) => {
  const { source } = event;
  if (source instanceof Client && fileAt(source.url)) event.waitUntil(onVisit(source.id, event.data as Visit));
});

self.addEventListener('fetch', (event) => {
  const { request, clientId, resultingClientId } = event;
  const isPage = request.mode === 'navigate';
  const file = isPage ? pageAt(request.url) : fileAt(request.url);
  if (request.method !== 'GET' || !file) return;
  event.respondWith(isPage ? loadPage(request, file, resultingClientId) : loadFile(request, file, clientId));
});

/** If this fails, the previous worker stays, and the browser tries again at the next visit. */
async function install(): Promise<void> {
  // Loading a frame also makes the browser update a worker that was registered earlier.
  const isReader = ({ frameType, url }: Client) => frameType !== 'nested' && !isEmbedUrl(url) && pageAt(url);
  if (!(await openTabs()).some(isReader)) throw new Error('The site is saved only when it is open in a tab of its own');
  await save();
  void self.skipWaiting();
}

async function onVisit(clientId: string, visit: Visit): Promise<void> {
  // Asks again if this worker is stuck waiting, and has no effect if it is active.
  await self.skipWaiting();
  await rememberTab(clientId, visit.build);
  await forgetClosedTabs();
  if (!visit.shouldSave || visit.build !== build) return;
  // A hard reload leaves a tab without its worker.
  await self.clients.claim();
  await save();
  await deleteUnusedBuilds();
  report({ is: 'ready' });
}
