/** A Markdown plugin can't ask `astro dev` to render a page again, but the server restarts when its configuration is touched. */
import { existsSync, utimesSync, watchFile } from 'node:fs';
import { dirname, join } from 'node:path';

const configNames = ['mjs', 'js', 'ts', 'mts', 'cjs', 'cts'].map((extension) => `astro.config.${extension}`);

const watched = new Set<string>();

/** Limitation: a configuration with another name isn't found, so that server has to be restarted by hand. */
export function restartOnChange(file: string, page: string): void {
  const config = configAbove(dirname(page)) ?? configAbove(process.cwd());
  if (!config || watched.has(file)) return;
  watched.add(file);
  // Polling follows a file that an editor replaces when it saves.
  watchFile(file, { persistent: false, interval: 500 }, (now, before) => {
    // A missing file is reported once without having changed.
    if (now.ctimeMs === before.ctimeMs) return;
    try {
      utimesSync(config, new Date(), new Date());
    } catch {
      // The configuration is gone or read-only, which must not end the server.
    }
  });
}

function configAbove(folder: string): string | undefined {
  const found = configNames.map((name) => join(folder, name)).find((path) => existsSync(path));
  return found ?? (folder === dirname(folder) ? undefined : configAbove(dirname(folder)));
}
