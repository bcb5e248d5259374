/** What the build, the pages and the service worker share. A tab may be older or newer than its worker, so keep it compatible. */

export const workerFile = 'offline.js';

/** The name of the `<meta>` that says which build a page belongs to. */
export const buildMeta = 'zootrope-build';

export interface Manifest {
  /** A hash of all the files. */
  build: string;
  /** Paths from the site's folder. */
  files: string[];
}

/** A page's message to the worker. */
export interface Visit {
  build: string;
  /** Whether to download what the cache lacks. */
  shouldSave: boolean;
}

/** Sent on a `BroadcastChannel` that has the name of the build's cache. */
export type SaveStatus = { is: 'saving'; percent: number } | { is: 'ready' } | { is: 'failed' };

/**
 * All copies of the site on a host share one cache storage. The space, which no URL contains, keeps a folder's prefix from
 * matching its subfolders.
 *
 * @param site the URL of the site's folder.
 */
export function cachePrefix(site: string): string {
  return `zootrope:${site} `;
}

export function isEmbedUrl(url: string): boolean {
  return new URL(url).searchParams.has('embed');
}
