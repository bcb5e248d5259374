import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { toColumns } from '../../number-columns.ts';

/** Puts the recordings and QuickJS into the built site gzipped. `gunzip` unpacks them, and `fetchRecording` restores a recording's text. */
export function gzippedFiles(): Plugin {
  return {
    name: 'zootrope:gzipped-files',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: /\.(ndjson|json\.gz|wasm)\?url\b/ },
      handler(id) {
        const file = id.replace(/\?url.*$/, '');
        const source = gzipSync(contentOf(file), { level: 9 });
        const name = `${basename(file).replace(/\.(ndjson|gz)$/, '')}.gz`;
        const reference = this.emitFile({ type: 'asset', name, source });
        const url = `import.meta.ROLLUP_FILE_URL_${reference}`;
        if (this.environment.name === 'client') return `export default ${url};`;
        // Workers are bundled like server code, for which Vite gives a path from the site's root.
        return `export default new URL('../' + ${url}, import.meta.url).href;`;
      },
    },
  };
}

function contentOf(file: string): Uint8Array | string {
  const bytes = readFileSync(file);
  if (file.endsWith('.wasm')) return bytes;
  return toColumns(String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes));
}
