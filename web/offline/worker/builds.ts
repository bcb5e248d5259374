/** Each build has a cache, which is kept until no tab needs it. */
import { cachePrefix } from '../protocol.ts';
import { build, fileAt, site } from './site.ts';

declare const self: ServiceWorkerGlobalScope;

const prefix = cachePrefix(site);
export const currentCache = prefix + build;
/** Holds the name of each tab's cache. A variable wouldn't do, because browsers stop an idle worker. */
const tabsCache = `${prefix}tabs`;

export async function rememberTab(clientId: string, itsBuild: string): Promise<void> {
  const tabs = await caches.open(tabsCache);
  await tabs.put(site + clientId, new Response(prefix + itsBuild));
}

export async function cacheOfTab(clientId: string): Promise<string | undefined> {
  return (await findIn(tabsCache, clientId))?.text();
}

/** `Vary` is ignored, because these are static files. Broken storage counts as a miss, so that the site still works online. */
export function findIn(cacheName: string, file: string): Promise<Response | undefined> {
  return caches.match(site + file, { cacheName, ignoreVary: true }).catch(() => undefined);
}

export async function findInAnyBuild(file: string): Promise<Response | undefined> {
  const current = await findIn(currentCache, file);
  if (current) return current;
  const found = await Promise.all((await otherCaches()).map((name) => findIn(name, file)));
  return found.findLast(Boolean);
}

async function otherCaches(): Promise<string[]> {
  const names = await caches.keys().catch(() => []);
  return names.filter((name) => name.startsWith(prefix) && ![currentCache, tabsCache].includes(name));
}

export async function deleteUnusedBuilds(): Promise<void> {
  const names = await otherCaches();
  const needed = await Promise.all((await openTabs()).map(({ id }) => cacheOfTab(id)));
  // A tab that hasn't named its build is still loading.
  if (needed.includes(undefined)) return;
  // One of the other caches is the next worker's.
  if (self.registration.installing ?? self.registration.waiting) return;
  const unused = names.filter((name) => !needed.includes(name));
  await Promise.all(unused.map((name) => caches.delete(name)));
}

export async function forgetClosedTabs(): Promise<void> {
  const tabs = await caches.open(tabsCache);
  const known = await tabs.keys();
  const open = new Set((await openTabs()).map(({ id }) => site + id));
  await Promise.all(known.filter(({ url }) => !open.has(url)).map((request) => tabs.delete(request)));
}

/** Includes frames. */
export async function openTabs(): Promise<Client[]> {
  const clients = await self.clients.matchAll({ includeUncontrolled: true });
  return clients.filter(({ url }) => fileAt(url));
}
