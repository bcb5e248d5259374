/**
 * What our code costs, as ratios between contestants that are measured in the same run:
 *
 *   npm run bench [-- kernel|locks|trace|scrub|write|live|calls …] [--rounds N] [--json]
 *
 *   kernel   events a second through the kernel, stepped by XState and compiled
 *   locks    zootrope/client on a real ZooKeeper, beside node-zookeeper-client and kazoo: lock cycles with 1, 10 and 50
 *            contending, and reading 900 kB
 *   trace    reading and checking a trace, beside JSON.parse
 *   scrub    the browser's CPU time for a step on the stage and for a drag of its timeline, in Explore and in a lesson
 *   write    the time from a keystroke or a drag on write.html to the painted figure
 *   live     a running primer with fifty clients: CPU time a frame (target 6 ms), from a press to its paint (50 ms), the heap
 *            (50 MB), and CPU time in a hidden tab and off screen (none)
 *   calls    CPU time of tryCalls: ten virtual minutes with one caller (target 100 ms), and a burst of 50 callers (1,000 ms)
 *
 * Every contestant takes part in every round; what is told is the median. Progress goes to standard error; --json prints one
 * value on standard output.
 */
import { parseArgs } from 'node:util';
import { benchCalls } from './calls.ts';
import { benchKernel } from './kernel.ts';
import { benchLive } from './live.ts';
import { benchLocks } from './locks.ts';
import { benchScrub } from './scrub.ts';
import { benchTrace } from './trace.ts';
import { benchWrite } from './write.ts';
import type { Measured } from './rounds.ts';

const benches = {
  kernel: benchKernel,
  locks: benchLocks,
  trace: benchTrace,
  scrub: benchScrub,
  write: benchWrite,
  live: benchLive,
  calls: benchCalls,
};
type Bench = keyof typeof benches;

async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    options: { json: { type: 'boolean' }, rounds: { type: 'string', default: '5' } },
    allowPositionals: true,
  });
  const rounds = Number(values.rounds);
  const unknown = positionals.find((name) => !Object.hasOwn(benches, name));
  if (unknown !== undefined)
    return complain(`there is no bench "${unknown}"; there are ${Object.keys(benches).join(', ')}`);
  if (!Number.isInteger(rounds) || rounds < 1) return complain('--rounds wants a whole number, at least 1');
  const results: Record<string, unknown> = {};
  for (const name of (positionals.length > 0 ? positionals : Object.keys(benches)) as Bench[]) {
    console.error(name);
    const found = await benches[name](rounds, (line) => console.error(line));
    results[name] = found;
    if (!values.json) show(name, found);
  }
  if (values.json) console.log(JSON.stringify({ rounds, node: process.version, ...results }));
  return 0;
}

function complain(what: string): number {
  console.error(what);
  return 2;
}

/** Medians and ratios, one a line. */
function show(title: string, found: object): void {
  const fields = Object.entries(found as Record<string, unknown>);
  const unit = fields.find(([name]) => name === 'unit')?.[1];
  console.log(title + (typeof unit === 'string' ? `, ${unit}` : ''));
  for (const [name, value] of fields) {
    if (typeof value !== 'object' || value === null) continue;
    if (name === 'ratios')
      for (const [which, times] of Object.entries(value as Record<string, number>))
        console.log(`  ${which.padEnd(44)} × ${times.toFixed(2)}`);
    else if ('median' in value) console.log(`  ${name.padEnd(44)} ${(value as Measured).median.toPrecision(4)}`);
    else show(`  ${name}`, value);
  }
}

process.exitCode = await main(process.argv.slice(2));
