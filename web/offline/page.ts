/** A page's side of the offline cache. */
import { buildMeta, cachePrefix, isEmbedUrl, type SaveStatus, type Visit, workerFile } from './protocol.ts';

/** Empty on the dev server, which has no service worker. */
const build = document.querySelector<HTMLMetaElement>(`meta[name=${buildMeta}]`)?.content ?? '';
const site = new URL('./', document.baseURI).href;
const workerUrl = site + workerFile;
const cacheName = cachePrefix(site) + build;
const isEmbedded = top !== self || isEmbedUrl(location.href);
/** A new worker normally takes over within about a second. */
const stuckAfterMs = 3000;

/** Tells the worker which build this tab needs and, unless the page is embedded, saves the site for offline visits. */
export function startOfflineCache(): void {
  if (!build || !hasServiceWorkers()) return;
  let shouldSave = false;
  const announce = (worker = ownController()): void => worker?.postMessage({ build, shouldSave } satisfies Visit);

  async function save(): Promise<void> {
    shouldSave = true;
    try {
      const registration = await navigator.serviceWorker.register(workerUrl);
      announce(registration.active);
      if (!registration.installing) await registration.update();
      whenStuckWaiting(registration.installing ?? registration.waiting, announce);
    } catch {
      // There is no network, or the browser refuses, as some do in private windows. The page works without it.
    }
  }

  /** The worker can't see a page in the back/forward cache, and may have deleted its build. */
  async function resume(): Promise<void> {
    if (ownController() && !(await caches.has(cacheName))) location.reload();
    else announce();
  }

  announce();
  navigator.serviceWorker.addEventListener('controllerchange', () => announce());
  if (isEmbedded) return;
  addEventListener('load', () => whenNotBusy(() => void save()));
  addEventListener('online', () => void save());
  addEventListener('pageshow', ({ persisted }) => persisted && void resume());
}

export function watchSaveStatus(onStatus: (status: SaveStatus) => void): void {
  if (isEmbedded) return;
  new BroadcastChannel(cacheName).addEventListener('message', ({ data }: MessageEvent<SaveStatus>) => onStatus(data));
}

function hasServiceWorkers(): boolean {
  try {
    return Boolean(navigator.serviceWorker);
  } catch {
    // A sandboxed frame may not even read the property.
    return false;
  }
}

/** On a first visit, the page may be controlled by the worker of a parent folder. */
function ownController(): ServiceWorker | null {
  const { controller } = navigator.serviceWorker;
  return controller?.scriptURL === workerUrl ? controller : null;
}

/** Chromium stops the old worker before a new one takes over. If a request restarts it just then, the new one is left waiting. */
function whenStuckWaiting(worker: ServiceWorker | null, remind: (worker: ServiceWorker) => void): void {
  if (worker?.state === 'installing')
    worker.addEventListener('statechange', () => whenStuckWaiting(worker, remind), { once: true });
  else setTimeout(() => worker?.state === 'installed' && remind(worker), stuckAfterMs);
}

/** A page's simulator is still loading after `load`, and goes first. */
function whenNotBusy(start: () => void): void {
  const observer = new MutationObserver(startIfReady);
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['aria-busy', 'data-preloading'],
  });
  startIfReady();

  function startIfReady(): void {
    if (document.querySelector('[aria-busy=true], [data-preloading=true]')) return;
    observer.disconnect();
    start();
  }
}
