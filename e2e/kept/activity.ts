/** Tells when a page has finished its work, from what it is still waiting for: requests, timers and workers. */
import type { Page, Request } from 'playwright';

interface Tracked {
  activity: { timers: Set<unknown>; jobs: Map<Worker, number>; events: number };
}

/** Only a hang takes this long, however busy the machine is. */
export const hangMs = 180_000;

/** @returns a function that resolves once the page has waited for nothing during two frames, and rejects on a hang. */
export async function trackActivity(page: Page): Promise<() => Promise<void>> {
  await page.addInitScript(trackTimersAndWorkers);
  const requests = trackRequests(page);
  return async () => {
    const deadline = Date.now() + hangMs;
    while (Date.now() < deadline && !page.isClosed()) {
      const before = requests.open.size === 0 ? requests.started : undefined;
      // A redirect ends the evaluation.
      const isQuiet = await page.evaluate(staysQuiet).catch(() => false);
      if (isQuiet && requests.started === before) return;
    }
    const urls = [...requests.open].map((request) => request.url());
    throw new Error(`${page.url()} is still busy; open requests: ${urls.join(' ') || 'none'}`);
  };
}

function trackRequests(page: Page): { open: Set<Request>; started: number } {
  const requests = { open: new Set<Request>(), started: 0 };
  let isLeaving = false;
  page.on('request', (request) => {
    requests.started++;
    isLeaving ||= request.isNavigationRequest();
    // A worker's requests never finish if it is terminated first, and its job is tracked anyway. Workers share chunks
    // with embedded figures, which are waited for.
    const ofWorker = /elsewhere|embed/.test(page.url()) ? /\.worker/ : /\.worker|\/embed\/shared-/;
    if (!ofWorker.test(request.url())) requests.open.add(request);
  });
  page.on('requestfinished', (request) => requests.open.delete(request));
  page.on('requestfailed', (request) => requests.open.delete(request));
  // The requests of a document that was left may neither finish nor fail.
  page.on('framenavigated', () => {
    if (isLeaving) requests.open.clear();
    isLeaving = false;
  });
  return requests;
}

/** Runs in the page, before its own scripts. */
function trackTimersAndWorkers(): void {
  const activity: Tracked['activity'] = { timers: new Set(), jobs: new Map(), events: 0 };
  const { timers, jobs } = activity;
  const [set, clear] = [window.setTimeout.bind(window), window.clearTimeout.bind(window)];
  /** Longer timers only dismiss notices. */
  const longestMs = 500;

  function setTimeout(callback: (...args: unknown[]) => void, delayMs = 0, ...args: unknown[]): number {
    const timer = set(() => {
      if (timers.delete(timer)) activity.events++;
      callback(...args);
    }, delayMs);
    if (delayMs <= longestMs) timers.add(timer);
    return timer;
  }
  function clearTimeout(timer: number): void {
    timers.delete(timer);
    clear(timer);
  }
  class TrackedWorker extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      // A job counts until its first reply. A message that only ends it must not count for another job.
      this.addEventListener('message', ({ data }: MessageEvent<{ kind?: string; reply?: unknown }>) => {
        if (data.kind !== 'done' || data.reply !== undefined) this.count(-1);
      });
      this.addEventListener('error', () => jobs.delete(this));
    }
    count(change: number): void {
      const open = (jobs.get(this) ?? 0) + change;
      if (open > 0) jobs.set(this, open);
      else jobs.delete(this);
      activity.events++;
    }
    override postMessage(message: unknown, options?: Transferable[] | StructuredSerializeOptions): void {
      this.count(1);
      super.postMessage(message, options as StructuredSerializeOptions);
    }
    override terminate(): void {
      jobs.delete(this);
      super.terminate();
    }
  }
  Object.assign(window, { activity, setTimeout, clearTimeout, Worker: TrackedWorker, untrackedTimeout: set });
}

/** Runs in the page. A busy page is left alone for a moment, because drawing frames would take time from its work. */
async function staysQuiet(): Promise<boolean> {
  const { activity, untrackedTimeout } = window as unknown as Tracked & { untrackedTimeout: typeof setTimeout };
  const isBusy = () => document.readyState !== 'complete' || activity.timers.size + activity.jobs.size > 0;
  if (isBusy()) return new Promise((resolve) => untrackedTimeout(() => resolve(false), 100));
  const { events } = activity;
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  return !isBusy() && activity.events === events;
}
