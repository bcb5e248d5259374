import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compared } from './rounds.ts';
import { root } from './site.ts';

const lineCount = 250_000;
const stackTrace = Array.from({ length: 20 }, (_, at) => `\n\tat com.shop.Billing.step${at}(Billing.java:${at + 10})`);

/** What a program logs before it loses its session. Each log has about 28 MB. */
const logs: Record<string, (at: number) => string> = {
  'a web server’s requests': (at) =>
    `INFO  [http-nio-8080-exec-${at % 17}] com.shop.OrderController - handled request ${at} in ${at % 311} ms`,
  'work and stack traces': (at) =>
    at % 200 === 0
      ? `ERROR [pool-2] com.shop.Billing - charge ${at} failed for Zoë\njava.io.IOException: reset${stackTrace.join('')}`
      : `INFO  [worker-${at % 9}] com.shop.Cart - ${at % 5 === 0 ? 'saved' : 'priced'} the basket of user ${at}, with item ${at % 977}`,
};

export async function benchOpen(rounds: number, progress: (line: string) => void, against?: string): Promise<object> {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-bench-'));
  const file = join(folder, 'app.log');
  const measureOf = (checkout: string) => () => Promise.resolve(timeToOpen(checkout, file));
  const found: Record<string, object> = {};
  try {
    for (const [name, messageAt] of Object.entries(logs)) {
      writeFileSync(file, logOf(messageAt));
      const times = await compared(measureOf(root), against ? measureOf(against) : undefined, rounds, progress);
      found[name] = { unit: 'ms for the whole command', ...times };
    }
    return found;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function logOf(messageAt: (at: number) => string): string {
  const incident = readFileSync(join(root, 'docs/examples/incident/two-jobs/ana.log'), 'utf8');
  const endMs = Date.parse(`${incident.slice(0, 19).replace(' ', 'T')}Z`);
  const lines = Array.from({ length: lineCount }, (_, at) => {
    const time = new Date(endMs - 20 * (lineCount - at)).toISOString();
    return `${time.replace('T', ' ').replace('.', ',').slice(0, -1)} ${messageAt(at)}\n`;
  });
  return lines.join('') + incident;
}

function timeToOpen(checkout: string, file: string): number {
  const beganMs = performance.now();
  const command = [join(checkout, 'dist/core/node/cli.js'), 'open', file, '--json'];
  const { stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (!stdout.includes('"expired":true')) throw new Error(`${checkout} did not find the lost session: ${stderr}`);
  return performance.now() - beganMs;
}
