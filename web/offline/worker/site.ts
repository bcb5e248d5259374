/** The copy of the site that this worker serves. Its scope may also hold other copies, and the host's own pages. */
import type { Manifest } from '../protocol.ts';

declare const self: ServiceWorkerGlobalScope;
/** Defined by `web/build/offline.ts`. */
declare const MANIFEST: Manifest;

export const { build, files } = MANIFEST;
export const site = self.registration.scope;

const topFolderOf = (file: string): string => file.slice(0, file.indexOf('/') + 1);
const folders = new Set(files.map(topFolderOf));

/** @returns the path from the site's folder, if the URL could be a file of this build or of another one. */
export function fileAt(url: string): string | undefined {
  if (!url.startsWith(site)) return undefined;
  const file = url.slice(site.length).replace(/[?#].*/, '') || 'index.html';
  return folders.has(topFolderOf(file)) ? file : undefined;
}

/** @returns the file of this build that an address opens. Some hosts, such as Cloudflare Pages, drop `.html`. */
export function pageAt(url: string): string | undefined {
  const file = fileAt(url);
  return file && [file, `${file}.html`].find((name) => files.includes(name));
}

/** Such a name means the same content in every build. */
export function hasHashedName(file: string): boolean {
  return /^(assets\/|embed\/shared-)/.test(file);
}
