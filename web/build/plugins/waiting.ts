/** How the dev server tells a reader that it is still running lessons for them. */
import type { IncomingMessage } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import type { DevEnvironment } from 'vite';

/** A shorter wait needs no explanation. */
const patienceMs = 1000;

/** @returns whether the work takes longer than `patienceMs`. */
function isSlow(work: Promise<unknown>): Promise<boolean> {
  const settled = work.then(
    () => false,
    () => false,
  );
  return Promise.race([settled, delay(patienceMs, true, { ref: false })]);
}

/** Only a browser that opens a page gets the waiting page. Programs, and that page's own request, wait for the real one. */
export async function isWorthAWaitingPage({ headers }: IncomingMessage, content: Promise<unknown>): Promise<boolean> {
  return headers.accept?.includes('text/html') === true && (await isSlow(content));
}

/** Reloads when the page is ready, or has failed: the address stays whole, and the back button skips the wait. */
export const waitingPage = `<!doctype html>
<html lang="en">
  <meta charset="utf-8" />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <title>Running the lessons… · Zootrope</title>
  <link rel="icon" href="data:," />
  <link rel="stylesheet" href="/style/tokens.css" />
  <style>
    body { margin: 0; background: var(--ground); color: var(--ink); font: 20px/1.5 var(--serif); }
    main { max-width: 28em; margin: 30vh auto 0; padding: 0 16px; }
    h1 { margin: 0; font-size: 1.4em; line-height: 1.2; }
    p { color: var(--soft); }
    progress { width: 100%; accent-color: var(--holds); }
  </style>
  <main>
    <h1>Running the lessons for this page…</h1>
    <p role="status">Every figure is drawn from a run. The first visit takes a few seconds, and the page opens by itself.</p>
    <progress aria-label="Running"></progress>
  </main>
  <script>
    try {
      document.documentElement.dataset.theme = localStorage.getItem('zootrope:theme') ?? '';
    } catch {}
    fetch(location.href).finally(() => location.reload());
  </script>
</html>`;

let awaited = 0;

/** Shows a notice on the open pages while a module that one of them needs is slow to make. See `waiting-notice.ts`. */
export async function withNotice<T>(hot: DevEnvironment['hot'], work: Promise<T>): Promise<T> {
  if (!(await isSlow(work))) return work;
  hot.send('zootrope:waiting', ++awaited);
  return work.finally(() => hot.send('zootrope:waiting', --awaited));
}
