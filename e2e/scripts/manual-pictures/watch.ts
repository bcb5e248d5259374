/** The timeline of `zootrope watch --example`, after a freeze and then an outage of the service. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { zootrope } from '../../../core/node/fixtures/zootrope.ts';
import { startWatch } from '../../../core/node/watch/fixtures/watched.ts';
import { tracePath } from '../../../core/trace/recording/watch-protocol.ts';

/** Each button, and how long the reader waits before pressing it. */
const presses = [
  ['freeze', 5000],
  ['wake', 6000],
  ['break', 1000],
] as const;

const folder = mkdtempSync(join(tmpdir(), 'zootrope-picture-'));
const recording = join(folder, 'example.ndjson');
const watch = startWatch('--example');
try {
  const { origin } = new URL(await watch.address());
  for (const [id, afterMs] of presses) {
    await delay(afterMs);
    await fetch(`${origin}/watch/example/${id}`, { method: 'POST', headers: { origin } });
  }
  await delay(8000);
  writeFileSync(recording, await (await fetch(origin + tracePath)).text());
} finally {
  watch.child.kill('SIGTERM');
  await watch.done;
}
const { exit, stderr } = await zootrope('figure', recording, '--view', 'timeline', '--out', 'docs/start/watch.svg');
rmSync(folder, { recursive: true });
if (exit !== 0) throw new Error(stderr);
