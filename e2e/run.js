/**
 * Runs one of the scripts under e2e, which are TypeScript:
 *
 *   node e2e/run.js SCRIPT [ARGUMENT]…
 *
 * With --help, prints what the script says of itself above all else. What it throws becomes one line and exit code 1.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

// The root's Vite: e2e/node_modules has an older one, which VitePress brings along.
const vite = createRequire(new URL('../package.json', import.meta.url)).resolve('vite');
/** @type {typeof import('vite')} */
const { runnerImport } = await import(pathToFileURL(vite).href);

const [node = '', , name = '', ...args] = process.argv;
const script = join(import.meta.dirname, name);

/** @param {string} source */
function usageOf(source) {
  return (/^\/\*\*\r?\n(.*?) \*\/$/ms.exec(source)?.[1] ?? '').replace(/^ \* ?/gm, '');
}

/**
 * Vite sets NODE_ENV to development where it is unset. A script's children would inherit that, and a build among them would
 * make a development site.
 * @returns {import('vite').Plugin}
 */
function keepNodeEnv() {
  const wasUnset = process.env['NODE_ENV'] === undefined;
  return {
    name: 'keep-node-env',
    configResolved() {
      if (wasUnset) delete process.env['NODE_ENV'];
    },
  };
}

if (args.includes('--help') || args.includes('-h')) process.stdout.write(usageOf(readFileSync(script, 'utf8')));
else {
  process.argv = [node, script, ...args];
  try {
    await runnerImport(script, { plugins: [keepNodeEnv()] });
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
  }
}
