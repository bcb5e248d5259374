import { join } from 'node:path';
import { inlineStepper } from '../../../build-core.js';
import { guestScript } from '../plugins/guest.ts';
import type { Listing } from '../target.ts';
import { bundleForNode, codeHashes } from './bundle.ts';
import { hashOf, pruneSiblings, writeWhole } from './cache.ts';
import { type Pool, startPool } from './pool.ts';

/**
 * Makes the site's targets on worker threads, so that Vite can start at once. The dev server and the build both get them from here.
 * Each result is cached under a hash of its lesson, its inputs and the shared code, so editing a lesson reruns only that lesson.
 * Code counts as shared unless it is imported only through `lessons/index.ts`.
 */
export interface Generator {
  list(): Promise<ReadonlyMap<string, Listing>>;
  /** Makes a target after those that it needs, once. `T` is what `target.ts` gives for its kind. */
  make<T>(name: string): Promise<T>;
  /** Makes every target again when it is next asked for. Results whose inputs are the same come from the cache. */
  reset(): void;
  close(): Promise<void>;
}

/** Starts its workers at the first call. @param root the repository. */
export function createGenerator(
  root: string,
  cacheFolder = join(root, 'node_modules/.cache/zootrope/site'),
): Generator {
  let pool: Promise<Pool> | undefined;
  let listings: Promise<ReadonlyMap<string, Listing>> | undefined;
  const made = new Map<string, Promise<unknown>>();
  const started = (): Promise<Pool> => (pool ??= start(root, cacheFolder));

  function list(): Promise<ReadonlyMap<string, Listing>> {
    return (listings ??= started().then((workers) => workers.run({ type: 'list' }) as Promise<Map<string, Listing>>));
  }

  async function makeAfterNeeds(name: string): Promise<unknown> {
    const listing = (await list()).get(name);
    if (!listing) throw new RangeError(`the site has no target "${name}"`);
    await Promise.all(listing.needs.map((need) => make(need)));
    // The bundler waits for modules, and by now all pages may be in the queue.
    const isUrgent = listing.kind === 'module' && listing.needs.length > 0;
    return (await started()).run({ type: 'make', name, group: listing.group }, isUrgent);
  }

  function make<T>(name: string): Promise<T> {
    if (!made.has(name)) made.set(name, makeAfterNeeds(name));
    return made.get(name) as Promise<T>;
  }

  return {
    list,
    make,
    reset: () => made.clear(),
    close: async () => (await pool?.catch(() => undefined))?.close(),
  };
}

async function start(root: string, cacheFolder: string): Promise<Pool> {
  const plugins = [guestScript(root), inlineStepper(root)];
  const { code, graph } = await bundleForNode(root, 'web/build/generator/worker.ts', plugins);
  const { shared, lessons } = codeHashes(graph);
  // Node's version decides the format of the cache's files.
  const folder = join(cacheFolder, hashOf(shared + process.version));
  pruneSiblings(folder);
  const file = join(folder, 'worker.mjs');
  writeWhole(file, code);
  return startPool(file, { root, cache: { folder, lessons } });
}
