import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

/** Puts the recordings and QuickJS into the built site gzipped. `gunzip` unpacks them. */
export function gzippedFiles(): Plugin {
  return {
    name: 'zootrope:gzipped-files',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: /\.(ndjson|wasm)\?url$/ },
      handler(id) {
        const file = id.replace(/\?url$/, '');
        const source = gzipSync(readFileSync(file), { level: 9 });
        const reference = this.emitFile({ type: 'asset', name: `${basename(file, '.ndjson')}.gz`, source });
        const url = `import.meta.ROLLUP_FILE_URL_${reference}`;
        if (this.environment.name === 'client') return `export default ${url};`;
        // Workers are bundled like server code, for which Vite gives a path from the site's root.
        return `export default new URL('../' + ${url}, import.meta.url).href;`;
      },
    },
  };
}
