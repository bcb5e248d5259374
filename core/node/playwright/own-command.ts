/** The shell command that runs this copy of Zootrope. `npx` would ask a registry for it wherever there is no node_modules/.bin. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { packageFile } from '../wire/version.ts';

export function ownCommand(): string {
  const program = fileURLToPath(new URL('dist/core/node/cli.js', packageFile('package.json')));
  return [process.execPath, ...plugAndPlayFlags(), program].map((word) => shellWord(word)).join(' ');
}

/** Yarn keeps the package in an archive, which Node reads only with Yarn's hooks. `yarn` itself passes them on in NODE_OPTIONS. */
function plugAndPlayFlags(): string[] {
  if (!process.versions['pnp'] || process.env['NODE_OPTIONS']?.includes('.pnp.')) return [];
  const hooks = createRequire(import.meta.url).resolve('pnpapi');
  const loader = new URL('.pnp.loader.mjs', pathToFileURL(hooks));
  return ['--require', hooks, ...(existsSync(loader) ? ['--experimental-loader', loader.href] : [])];
}

/** Quotes a path or a flag for the shell in which Node runs commands: `cmd` on Windows, and `sh` elsewhere. */
export function shellWord(word: string, platform: NodeJS.Platform = process.platform): string {
  if (platform !== 'win32') return /^[\w@+:./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
  if (/^[\w:.\\-]+$/.test(word)) return word;
  // cmd expands %NAME% even between quotes, and a program reads \" as a literal quote. Paths there have no quotes.
  return `"${word.replace(/(\\*)%/g, '$1$1"^%"')}"`;
}
