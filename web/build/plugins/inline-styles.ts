import { posix } from 'node:path';
import type { Plugin } from 'vite';

/**
 * Writes the styles of every page into it, so that it can paint without waiting for another file. The file stays: parts that are
 * loaded later ask for the styles of those that load them.
 */
export function inlineStyles(): Plugin {
  return {
    name: 'zootrope:inline-styles',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (html, { bundle = {} }) =>
        html.replace(/<link rel="stylesheet"[^>]*href="\.\/([^"]+)"[^>]*>/g, (link, file: string) => {
          const output = bundle[file];
          if (output?.type !== 'asset') return link;
          // Fonts stand beside the file, which is no longer where their names are read.
          const styles = String(output.source).replaceAll('url(./', `url(./${posix.dirname(file)}/`);
          return `<style>${styles.trim()}</style>`;
        }),
    },
  };
}
