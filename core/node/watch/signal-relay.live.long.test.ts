import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { retryingProgram, startWatchWith } from './fixtures/watched.ts';
import { fatalSignals } from './signal-relay.ts';

type Target = 'watch' | 'group';

/** Signals are passed on in order, so once this one has arrived, no copy of an earlier one is on its way. */
const marker = 'SIGALRM';
const others = fatalSignals.filter((signal) => signal !== marker);

/** Sends each signal once the previous one has arrived, and expects the program to report exactly those. */
async function expectEachOnce(sends: [NodeJS.Signals, Target][], launcher: string[] = []): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const out = join(folder, 'run.ndjson');
  const program = retryingProgram(`
    let count = 0;
    for (const signal of ${JSON.stringify(others)}) process.on(signal, () => console.log('got', signal));
    process.on('${marker}', () => console.log('marker', String(count++)));
    process.stdin.resume();`);
  const watch = startWatchWith({ detached: true }, ['--out', out, '--', ...launcher, ...program]);
  onTestFinished(() => void watch.child.stdin.end());
  await watch.printed('stdout', /done/);
  for (const [at, [signal, target]] of sends.entries()) {
    process.kill(target === 'group' ? -watch.child.pid! : watch.child.pid!, signal);
    await watch.printed('stdout', new RegExp(`${at === 0 ? '' : `marker ${at - 1}\n`}got`));
    watch.child.kill(marker);
    await watch.printed('stdout', new RegExp(`marker ${at}\n`));
  }
  watch.child.stdin.end();
  const { exit, stdout } = await watch.done;
  expect(stdout.match(/(?<=got )\w+/g)).toEqual(sends.map(([signal]) => signal));
  expect(exit).toBe(0);
  expect(readTrace(readFileSync(out, 'utf8')).records).not.toEqual([]);
}

describe.skipIf(process.platform === 'win32')('the program gets each signal once', { timeout: 60_000 }, () => {
  // A signal to `watch` right after the same one to the group would count as a launcher's echo.
  const targets = fc.constantFrom<Target[]>(['watch'], ['group'], ['watch', 'watch'], ['watch', 'group', 'group']);
  const plans = fc
    .tuple(fc.shuffledSubarray(others, { minLength: others.length }), fc.infiniteStream(targets))
    .map(([signals, stream]) =>
      signals.flatMap((signal) => (stream.next().value as Target[]).map((target) => [signal, target])),
    );

  test.for(fc.sample(plans, { numRuns: sampled(5) }).map((sends) => ({ sends })))(
    'whether it is sent to watch or to the group: %#',
    ({ sends }) => expectEachOnce(sends as [NodeJS.Signals, Target][]),
  );

  test.skipIf(spawnSync('setsid', ['--version']).status !== 0)('even if it has left the group', () =>
    expectEachOnce(
      [
        ['SIGINT', 'group'],
        ['SIGTERM', 'watch'],
      ],
      ['setsid'],
    ),
  );
});
