import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';

/** Puts the recordings into the built site gzipped, at under a tenth of their size. `fetchRecording` unpacks them. */
export function compressedRecordings(): Plugin {
  return {
    name: 'zootrope:compressed-recordings',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: /\.ndjson\?url$/ },
      handler(id) {
        const file = id.replace(/\?url$/, '');
        const source = gzipSync(readFileSync(file), { level: 9 });
        const reference = this.emitFile({ type: 'asset', name: `${basename(file, '.ndjson')}.gz`, source });
        return `export default import.meta.ROLLUP_FILE_URL_${reference};`;
      },
    },
  };
}
