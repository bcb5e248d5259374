import module from 'node:module';
import { load as loadWithoutTypes } from '../native/strip-types.js';

const sources = ['core', 'lessons', 'web'].map((folder) => new URL(`../../${folder}/`, import.meta.url).href);

/** @type {import('node:module').LoadHook} */
export const load = (url, context, nextLoad) =>
  sources.some((folder) => url.startsWith(folder)) ? loadWithoutTypes(url, context, nextLoad) : nextLoad(url, context);

/**
 * Keeps the product's sources away from Playwright's Babel. The journeys import over a thousand of them, which takes Babel most of
 * a minute in a fresh checkout. In a stack trace, their line numbers are those of the file without its types.
 *
 * Call it in Playwright's configuration, which every worker reads.
 */
export function skipBabel() {
  // Playwright uses the synchronous hooks where Node has them, and those run before all others.
  if ('registerHooks' in module) module.registerHooks({ load });
  else module.register(import.meta.url);
}
