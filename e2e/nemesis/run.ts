/**
 * Clients contend for locks, semaphores, elections and registrations on a real ensemble of three servers, while leaders are
 * killed, processes are stopped and go on, connections are cut and delayed, links between servers are cut and slowed, servers
 * restart in turn, and an operator deletes the znodes of those who hold or are registered:
 *
 *   npm run nemesis [-- --minutes M] [--seed N] [--unfenced]
 *
 *   --minutes M   how long there are faults; 1 unless given
 *   --seed N      chooses the faults, a whole number; by chance unless given
 *   --unfenced    the resources behind the locks take every write, whatever its fencing token; this has to fail
 *
 * kazoo and Curator contend beside zootrope/client if they are installed. Exit status: 0 every promise was kept, 1 one was
 * broken, and a figure and all logs are kept; 2 bad usage.
 */
import { parseArgs } from 'node:util';
import { announce } from '../servers/finding.ts';
import { keepIfViolated } from './keep-run.ts';
import { nemesis } from './nemesis.ts';
import { allPrograms } from './programs.ts';
import { summaryOf } from './summary.ts';

async function main(args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: { minutes: { type: 'string' }, seed: { type: 'string' }, unfenced: { type: 'boolean' } },
  });
  const minutes = Number(values.minutes ?? 1);
  const seed = Number(values.seed ?? Math.floor(1e6 * Math.random()));
  if (!(minutes > 0 && minutes <= 1440))
    return complain(`--minutes takes a number up to 1440, not "${values.minutes}"`);
  if (!Number.isSafeInteger(seed)) return complain(`--seed takes a whole number, not "${values.seed}"`);
  const { programs, missing } = allPrograms();
  for (const reason of missing) announce(reason);
  const stopped = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const)
    process.once(signal, () => stopped.abort(new Error('stopped; everything has been ended')));
  const began = performance.now();
  console.error(`seed ${seed}: ${programs.map(({ who }) => who).join(', ')}`);
  const outcome = await nemesis({
    programs,
    seed,
    forMs: 60_000 * minutes,
    fenced: !values.unfenced,
    signal: stopped.signal,
    tell: (what) => console.error(`${((performance.now() - began) / 1000).toFixed(1).padStart(6)} s  ${what}`),
    keep: keepIfViolated(seed),
  });
  console.log(summaryOf(outcome, seed));
  return outcome.violations.length === 0 ? 0 : 1;
}

function complain(what: string): number {
  console.error(what);
  return 2;
}

process.exitCode = await main(process.argv.slice(2));
