import { buildMeta, type SaveStatus } from '../protocol.ts';
import { currentCache, findInAnyBuild } from './builds.ts';
import { build, files, hasHashedName, site } from './site.ts';

/**
 * There are hundreds of files. All at once, they would take the connection and the processor from the page that the reader is
 * waiting for. One by one, they could outlast the browser's time limit for installing a worker.
 */
const parallelDownloads = 4;

const channel = new BroadcastChannel(currentCache);
let saving: Promise<void> | undefined;

export function report(status: SaveStatus): void {
  channel.postMessage(status);
}

/** Downloads what the cache lacks, so it also resumes an interrupted download and restores a lost cache. @throws if a file is still missing. */
export async function save(): Promise<void> {
  try {
    await (saving ??= saveMissingFiles());
  } catch (error) {
    report({ is: 'failed' });
    throw error;
  } finally {
    saving = undefined;
  }
}

async function saveMissingFiles(): Promise<void> {
  const missing = await missingFiles();
  if (missing.length === 0) return;
  const cache = await caches.open(currentCache);
  const queue = missing.values();
  let savedCount = files.length - missing.length;
  async function drain(): Promise<void> {
    for (const file of queue) {
      const unchanged = hasHashedName(file) ? await findInAnyBuild(file) : undefined;
      await cache.put(site + file, unchanged ?? (await download(file)));
      report({ is: 'saving', percent: Math.floor((100 * ++savedCount) / files.length) });
    }
  }
  // Waits for all of them, so that no progress is reported after a failure.
  const results = await Promise.allSettled(Array.from({ length: parallelDownloads }, drain));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
  if ((await missingFiles()).length > 0) throw new Error('The cache was deleted during the download');
}

async function missingFiles(): Promise<string[]> {
  const cache = await caches.open(currentCache);
  const saved = new Set((await cache.keys()).map(({ url }) => url));
  return files.filter((file) => !saved.has(new URL(file, site).href));
}

async function download(file: string): Promise<Response> {
  // The query gets past a CDN that still holds the file of an earlier build.
  const response = await (hasHashedName(file)
    ? fetch(site + file, { priority: 'low' })
    : fetch(`${site}${file}?build=${build}`, { priority: 'low', cache: 'no-cache' }));
  if (!response.ok) throw new Error(`${file}: status ${response.status}`);
  if (await isWrongPage(file, response)) throw new Error(`${file}: the host sent a different page`);
  // Browsers reject a redirected response for a navigation, but accept a copy.
  return response.redirected ? new Response(response.body, response) : response;
}

/** The host may have moved on to another build, or may answer for a missing file with its home page. */
async function isWrongPage(file: string, response: Response): Promise<boolean> {
  if (!file.endsWith('.html')) return response.headers.get('content-type')?.startsWith('text/html') === true;
  const html = await response.clone().text();
  return html.includes(buildMeta) && !html.includes(build);
}
