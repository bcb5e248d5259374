/**
 * What our code costs, as ratios between contestants that are measured in the same run:
 *
 *   npm run bench [-- NAME…] [--rounds N] [--against CHECKOUT] [--row ROW]… [--no-build] [--json]
 *
 *   kernel   events a second through the kernel, stepped by XState and compiled
 *   locks    zootrope/client on a real ZooKeeper, beside node-zookeeper-client and kazoo: lock cycles with 1, 10 and 50
 *            contending, and reading 900 kB
 *   trace    reading and checking a trace, beside JSON.parse
 *   open     `zootrope open` on two client logs of about 28 MB
 *   scrub    the browser's CPU time for a step on the stage and for a drag of its timeline, in Explore and in a lesson
 *   write    the time from a keystroke or a drag on write.html to the painted figure
 *   live     a running primer with fifty clients: CPU time a frame (target 6 ms), from a press to its paint (50 ms), the heap
 *            (50 MB), and CPU time in a hidden tab and off screen (none)
 *   frame    only that primer's CPU time a frame
 *   take     CPU time to simulate a lesson's run and build its stage, timeline and verdict
 *   press    time until a press in a lesson is acknowledged (100 ms); fails if one is lost on a processor slowed four times
 *   drag     pictures a second while a fault is dragged, and how long a heavy lesson works without saying so
 *   calls    CPU time of tryCalls: ten virtual minutes with one caller (target 100 ms), and a burst of 50 callers (1,000 ms)
 *   wrappers CPU time of a call through each wrapper and machine, with 20,000 calls pending beside 200 (target: twice as
 *            much), and of the breaker beside opossum (twice as much) and cockatiel
 *   imports  the gzipped bundle of one export, and the CPU time to import its package unbundled, beside other libraries
 *   recording CPU time of a call and of a lock, with recording off (no more than without a recorder) and on
 *   embeds   what each kind of <zootrope-figure> downloads, gzipped
 *   designs  a design's search, in runs a second and memory, and the CPU time to run and draw ten times the messages (12 times);
 *            once, the CPU time to break 28 classic bugs (no more than 0.6.0) and to search their fixes (0.7 of 0.6.0)
 *   fixtures an empty Playwright test that shares a backend through zooServer, beside one that starts its own (no slower)
 *   overlaps only when named, since it takes 15 minutes: whether two clients hold one lock when links between three real
 *            servers fail, beside kazoo and Curator, and whether holders doubt when nothing fails
 *
 * --against compares `locks`, `open`, `frame`, `take`, `scrub`, `press`, `drag`, `calls`, `recording`, `embeds` and `designs` with
 * another checkout, which must be built. --no-build uses dist/site as it is.
 * --row limits `wrappers` to a row, such as `retry`, or to a group of rows: `functions`, `actors`, `failures`, or
 * `compared` for the wrappers that opossum and cockatiel also have.
 *
 * Every contestant takes part in every round; what is told is the median. Progress goes to standard error; --json prints one
 * value on standard output.
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { benchCalls } from './calls.ts';
import { benchDesigns } from './designs.ts';
import { benchDrag } from './drag.ts';
import { benchEmbeds } from './embeds.ts';
import { benchFixtures } from './fixtures.ts';
import { benchImports } from './imports.ts';
import { benchKernel } from './kernel.ts';
import { benchFrame, benchLive } from './live.ts';
import { benchLocks } from './locks.ts';
import { benchOpen } from './open.ts';
import { benchOverlaps } from './overlaps/overlaps.ts';
import { benchPress } from './press.ts';
import { benchRecording } from './recording.ts';
import { benchScrub } from './scrub.ts';
import { buildSite } from './site.ts';
import { benchTake } from './take.ts';
import { benchTrace } from './trace.ts';
import { benchWrappers } from './wrappers.ts';
import { benchWrite } from './write.ts';
import type { Measured } from './rounds.ts';

const benches = {
  kernel: benchKernel,
  locks: benchLocks,
  trace: benchTrace,
  open: benchOpen,
  scrub: benchScrub,
  write: benchWrite,
  live: benchLive,
  frame: benchFrame,
  take: benchTake,
  press: benchPress,
  drag: benchDrag,
  calls: benchCalls,
  wrappers: benchWrappers,
  imports: benchImports,
  recording: benchRecording,
  embeds: benchEmbeds,
  designs: benchDesigns,
  fixtures: benchFixtures,
  overlaps: benchOverlaps,
};
type Bench = keyof typeof benches;
const byDefault = Object.keys(benches).filter((name) => name !== 'overlaps');
const onSite: Bench[] = ['scrub', 'write', 'live', 'frame', 'press', 'drag', 'embeds'];

async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    options: {
      json: { type: 'boolean' },
      rounds: { type: 'string', default: '5' },
      against: { type: 'string' },
      row: { type: 'string', multiple: true },
      'no-build': { type: 'boolean' },
    },
    allowPositionals: true,
  });
  const rounds = Number(values.rounds);
  const unknown = positionals.find((name) => !Object.hasOwn(benches, name));
  if (unknown !== undefined)
    return complain(`there is no bench "${unknown}"; there are ${Object.keys(benches).join(', ')}`);
  if (!Number.isInteger(rounds) || rounds < 1) return complain('--rounds wants a whole number, at least 1');
  const names = (positionals.length > 0 ? positionals : byDefault) as Bench[];
  const against = values.against && resolve(values.against);
  if (!values['no-build'] && names.some((name) => onSite.includes(name))) buildSite();
  const results: Record<string, unknown> = {};
  for (const name of names) {
    console.error(name);
    const found = await benches[name](rounds, (line) => console.error(line), against, values.row);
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

/** A bench's own summary, or else its medians and ratios, one a line. */
function show(title: string, found: object): void {
  if ('summary' in found) return console.log([title, ...(found.summary as string[])].join('\n  '));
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
