import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { servePage, type ServedPage } from '../../servers/serve-page.ts';

/** WebDriver can't read the console, so each page collects its own errors. */
const watcher = `<script>
  window.pageErrors = [];
  addEventListener('error', ({ message, target }) => pageErrors.push(message ?? 'not loaded: ' + target.outerHTML), true);
  addEventListener('unhandledrejection', ({ reason }) => pageErrors.push(String(reason)));
  console.error = (...parts) => pageErrors.push(parts.join(' '));
</script>`;

/** Serves the built site and `pages`, each with a global `pageErrors`. The service worker is left out: it would download everything. */
export function serveWatchedSite(pages: Readonly<Record<string, string>>): Promise<ServedPage> {
  const files: Record<string, string | Buffer> = { ...pages };
  for (const name of globSync('**', { cwd: 'dist/site', ignore: 'offline.js' }))
    files[`/${name}`] = readFileSync(`dist/site/${name}`);
  for (const [path, content] of Object.entries(files))
    if (path.endsWith('.html')) files[path] = String(content).replace('<head>', `<head>${watcher}`);
  return servePage(files, '');
}
