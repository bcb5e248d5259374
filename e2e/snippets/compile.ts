import { join } from 'node:path';
// The root's Vite: e2e/node_modules has an older one, which VitePress brings along.
import { build } from '../../node_modules/vite/dist/node/index.js';

/** Writes NAME.mjs for each file, with all that it imports but `external`. `zootrope/client` is taken from its source. */
export async function compileTypeScript(
  files: readonly string[],
  folder: string,
  external: string[] = [],
): Promise<void> {
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    resolve: { alias: { 'zootrope/client': join(import.meta.dirname, '../../core/node/client.ts') } },
    ssr: { noExternal: true, external },
    build: {
      ssr: true,
      target: 'node20',
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: { input: [...files], output: { entryFileNames: '[name].mjs', chunkFileNames: '[hash].mjs' } },
    },
  });
}
