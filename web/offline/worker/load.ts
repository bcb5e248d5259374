/** Chooses between the host's answer and the saved copy. */
import { buildMeta } from '../protocol.ts';
import { cacheOfTab, currentCache, findIn, findInAnyBuild, rememberTab } from './builds.ts';
import { build, hasHashedName, site } from './site.ts';

/** A network can hang instead of failing, as it does in a train. With a saved copy at hand, a reader waits no longer than this. */
const patienceMs = 3000;

/** @param clientId the tab that the page is about to open in. */
export async function loadPage(request: Request, file: string, clientId: string): Promise<Response> {
  const fromHost = askHost(request);
  const saved = await findIn(currentCache, file);
  if (!saved) return fromHost;
  if (await inTime(fromHost.then(isUsablePage))) return fromHost;
  // The page asks for files before it has named its build, and those must not wait for the host again.
  await rememberTab(clientId, build).catch(() => undefined);
  return saved;
}

export async function loadFile(request: Request, file: string, clientId: string): Promise<Response> {
  if (hasHashedName(file)) return (await findInAnyBuild(file)) ?? fetch(request);
  const cacheName = await cacheOfTab(clientId);
  const own = cacheName && (await findIn(cacheName, file));
  if (own) return own;
  // The page has only just loaded, or its build isn't saved yet. Either way, the host has the matching file.
  const fromHost = askHost(request);
  const isOk = fromHost.then(({ ok }) => ok);
  // If the tab is known to have another build, a saved file may not match, so a slow answer is worth waiting for.
  if (await (cacheName ? isOk : inTime(isOk))) return fromHost;
  return (await findInAnyBuild(file)) ?? fromHost;
}

/** Bypasses the browser's HTTP cache, where a file of an earlier build can stay for as long as the host's `max-age` allows. */
function askHost(request: Request): Promise<Response> {
  return fetch(request, { cache: 'no-cache' }).catch(() => Response.error());
}

function inTime(answer: Promise<boolean>): Promise<boolean> {
  const timeout = new Promise<boolean>((resolve) => setTimeout(resolve, patienceMs, false));
  return Promise.race([answer.catch(() => false), timeout]);
}

/** A redirect, a request to log in and a 404 are the host's real answers. An overloaded or failing host has none. */
async function isUsablePage(response: Response): Promise<boolean> {
  if (response.type === 'error' || response.status >= 500 || [408, 429].includes(response.status)) return false;
  const html = await response.clone().text();
  if (!html.includes(buildMeta) || html.includes(build)) return true;
  // A CDN may still hand out a page of an earlier build, whose scripts the host has deleted.
  const assets = [...html.matchAll(/<(?:script|link)\b[^>]*\b(?:src|href)="[./]+(assets\/[^"]+)"/g)];
  return (await Promise.all(assets.map(([, asset]) => exists(asset!)))).every(Boolean);
}

async function exists(file: string): Promise<boolean> {
  if (await findInAnyBuild(file)) return true;
  return (await fetch(site + file, { method: 'HEAD', cache: 'no-store' })).status !== 404;
}
