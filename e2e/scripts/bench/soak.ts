/**
 * Whether `zootrope watch` stays bounded. It watches a program that makes 50 calls a second and takes turns at a lock, with the
 * page open in Chromium, and measures everything twice:
 *
 *   node e2e/run.js scripts/bench/soak.ts [--minutes 20] [--first 2]
 *
 * Memory is measured after a garbage collection. The CPU time of a redraw is the mean over the 30 s before each measurement,
 * and covers the page's whole process with its worker. It exits with 1 if any figure has grown more than 1.5 times.
 * It needs `npm run build`, and a system with signals.
 */
import { spawn } from 'node:child_process';
import { on, once, type EventEmitter } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import type { Browser, CDPSession } from 'playwright';
import type * as Testing from '../../../core/node/testing.ts';
import { tracePath } from '../../../core/trace/recording/watch-protocol.ts';
import { built } from './built.ts';
import { openMeter } from './meter.ts';
import { root, withBrowser } from './site.ts';

type Figures = Record<string, number>;
type Watcher = ReturnType<typeof startWatcher>;

const target = 1.5;
const longestWindowMs = 30_000;
const probed = ['--expose-gc', '--import', pathToFileURL(join(import.meta.dirname, 'soak-probe.js')).href];

function startWatcher(connectString: string) {
  const program = [process.execPath, ...probed, join(import.meta.dirname, 'soak-program.js'), connectString];
  const watch = [join(root, 'dist/core/node/cli.js'), 'watch', '--port', '0', '--on', connectString];
  const child = spawn(process.execPath, [...probed, ...watch, '--', ...program], { stdio: ['ignore', 'pipe', 'pipe'] });
  const outputs = [child.stdout, child.stderr].map((input) => createInterface({ input }));
  const errors: string[] = [];
  outputs[1]!.on('line', (line) => errors.push(line));
  const ended = once(child, 'close');

  /** Waits for a line that is still to come. */
  function printed(pattern: RegExp): Promise<RegExpExecArray> {
    return new Promise((resolve, reject) => {
      for (const output of outputs)
        output.on('line', (line) => {
          const found = pattern.exec(line);
          if (found) resolve(found);
        });
      void ended.then(() => reject(new Error(`zootrope watch has ended: ${errors.join('\n')}`)));
    });
  }

  async function memoryOf(pid: number): Promise<{ heapMb: number; residentMb: number }> {
    const usage = printed(new RegExp(`^usage of ${pid}: (.*)`));
    process.kill(pid, 'SIGUSR2');
    return JSON.parse((await usage)[1]!) as { heapMb: number; residentMb: number };
  }

  const started = Promise.all([printed(/http:\S+$/), printed(/^program (\d+) records in (.*)/)]).then(
    ([[url], [, pid, folder]]) => ({ url, programPid: Number(pid), folder: folder! }),
  );
  return { child, ended, started, memoryOf };
}

async function rendererCpuMs(browser: CDPSession): Promise<number> {
  const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
  return 1000 * processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? cpuTime : 0), 0);
}

/** Playwright has no session for a worker, so its commands go through the browser's. */
async function askWorker(browser: CDPSession, sessionId: string, method: string): Promise<{ usedSize?: number }> {
  const messages = on(browser as unknown as EventEmitter, 'Target.receivedMessageFromTarget');
  await browser.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) });
  for await (const [{ message }] of messages as AsyncIterable<[{ message: string }]>) {
    const { id, result } = JSON.parse(message) as { id?: number; result?: object };
    if (id === 1 && result) return result;
    if (id === 1) break;
  }
  throw new Error(`the page's worker has refused ${method}`);
}

async function workersHeapMb(browser: CDPSession): Promise<number> {
  const { targetInfos } = await browser.send('Target.getTargets');
  let bytes = 0;
  for (const { targetId } of targetInfos.filter(({ type }) => type === 'worker')) {
    const { sessionId } = await browser.send('Target.attachToTarget', { targetId });
    await askWorker(browser, sessionId, 'HeapProfiler.collectGarbage');
    bytes += (await askWorker(browser, sessionId, 'Runtime.getHeapUsage')).usedSize!;
    await browser.send('Target.detachFromTarget', { sessionId });
  }
  return bytes / 1e6;
}

function diskMb(folder: string): number {
  const sizes = readdirSync(folder).map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0);
  return sizes.reduce((sum, size) => sum + size, 0) / 1e6;
}

async function soak(browser: Browser, watcher: Watcher, minutes: readonly number[]): Promise<Figures[]> {
  const { url, programPid, folder } = await watcher.started;
  const beganMs = performance.now();
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: 'block' });
  let redraws = 0;
  page.on('response', (response) => void (redraws += Number(response.url().includes(tracePath))));
  // Both ends of a window are at the start of a redraw, so that it has only whole ones.
  const nextRedraw = () =>
    page
      .waitForResponse((response) => response.url().includes(tracePath), { timeout: 60_000 })
      .catch(async () => {
        throw new Error(`the page has stopped after ${redraws} redraws, and says: ${await page.innerText('body')}`);
      });
  await page.goto(url);
  await page.getByRole('slider', { name: 'Timeline' }).waitFor({ timeout: 60_000 });
  const meter = await openMeter(page);
  const session = await browser.newBrowserCDPSession();
  const windowMs = Math.min(longestWindowMs, minutes[0]! * 30_000);
  const results: Figures[] = [];
  for (const minute of minutes) {
    await sleep(Math.max(0, beganMs + minute * 60_000 - windowMs - performance.now()));
    await nextRedraw();
    const before = { redraws, cpuMs: await rendererCpuMs(session) };
    await sleep(windowMs);
    await nextRedraw();
    const redrawMs = ((await rendererCpuMs(session)) - before.cpuMs) / (redraws - before.redraws);
    const program = await watcher.memoryOf(programPid);
    const watch = await watcher.memoryOf(watcher.child.pid!);
    const trace = await (await fetch(new URL(tracePath, url))).text();
    results.push({
      'program, heap MB': program.heapMb,
      'program, resident MB': program.residentMb,
      'watcher, heap MB': watch.heapMb,
      'watcher, resident MB': watch.residentMb,
      'page and worker, heap MB': (await meter.heapMb()) + (await workersHeapMb(session)),
      'disk, MB': diskMb(folder),
      'records in the trace': trace.split('\n').length - 2,
      'redraw, ms of CPU': redrawMs,
    });
    console.error(`measured at ${minute} min`);
  }
  return results;
}

const { values } = parseArgs({
  options: { minutes: { type: 'string', default: '20' }, first: { type: 'string', default: '2' } },
});
const minutes = [Number(values.first), Number(values.minutes)] as const;
if (!(minutes[0] > 0 && minutes[1] > minutes[0]))
  throw new Error('--first must be above 0, and --minutes above --first');

const zoo = await (await built<typeof Testing>('core/node/testing.js')).startEnsemble();
const watcher = startWatcher(zoo.connectString);
try {
  const [early = {}, late = {}] = await withBrowser((browser) => soak(browser, watcher, minutes));
  const row = (name: string, ...cells: string[]) => name.padEnd(26) + cells.map((cell) => cell.padStart(10)).join('');
  console.log(row('', ...minutes.map((minute) => `${minute} min`), 'ratio'));
  for (const [name, first] of Object.entries(early)) {
    const ratio = late[name]! / first;
    console.log(row(name, first.toFixed(1), late[name]!.toFixed(1), ratio.toFixed(2)));
    if (ratio > target) process.exitCode = 1;
  }
} finally {
  watcher.child.kill('SIGTERM');
  await watcher.ended;
  await zoo.close();
}
