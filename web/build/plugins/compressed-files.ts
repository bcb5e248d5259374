import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

const query = /\?compressed$/;

/** Makes `import url from './run.ndjson?compressed'` give the address of a gzipped copy, a fifteenth of the size. */
export function compressedFiles(): Plugin {
  return {
    name: 'zootrope:compressed-files',
    enforce: 'pre',
    load: {
      filter: { id: query },
      handler(id) {
        const file = id.replace(query, '');
        // The dev server sends the file as it is.
        if (this.environment.mode === 'dev') return `export { default } from ${JSON.stringify(`${file}?url`)};`;
        const source = gzipSync(readFileSync(file), { level: 9 });
        const reference = this.emitFile({ type: 'asset', name: `${basename(file)}.gz`, source });
        return `export default import.meta.ROLLUP_FILE_URL_${reference};`;
      },
    },
  };
}
