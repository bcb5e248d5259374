import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { markdownTable } from './markdown-table.ts';
import { medianOf } from './rounds.ts';
import { root } from './site.ts';

const sizes = ['200', '2000', '20000'] as const;

/** Microseconds of CPU time for a call, by the number of pending calls. */
type Costs = Record<(typeof sizes)[number], number>;

const comparisons = [
  ['circuitBreaker', 'opossum'],
  ['circuitBreaker', 'cockatiel, breaker'],
  ['retry', 'cockatiel, retry'],
  ['timeout', 'cockatiel, timeout'],
  ['bulkhead', 'cockatiel, bulkhead'],
] as const;

/**
 * Each contestant has a process of its own, so that none pays for another's garbage or compiled code.
 * @param rows the contestants and groups to measure; all by default.
 */
export async function benchWrappers(
  rounds: number,
  progress: (line: string) => void,
  _against?: string,
  rows?: string[],
) {
  const groups = await outputOf<Record<string, string[]>>();
  const names = chosen({ ...groups, compared: ['no wrapper', ...comparisons.flat()] }, rows);
  const costs: Record<string, Costs[]> = {};
  for (let round = 1; round <= rounds; round++)
    for (const name of names) {
      const found = await outputOf<Costs>(name);
      (costs[name] ??= []).push(found);
      progress(`  round ${round} of ${rounds}, ${name}: ${sizes.map((size) => found[size].toFixed(1)).join(', ')} µs`);
    }
  const median = (name: string, read: (found: Costs, round: number) => number) => medianOf(costs[name]!.map(read));
  const measured = names.map((name) => [
    name,
    ...sizes.map((size) => median(name, (found) => found[size]).toFixed(1)),
    median(name, (found) => found[20000] / found[200]).toFixed(2),
  ]);
  const compared = comparisons
    .filter((pair) => pair.every((name) => names.includes(name)))
    .map(([ours, theirs]) => [
      `${ours} / ${theirs}`,
      ...sizes.map(
        (size) => `× ${median(ours, (found, round) => found[size] / costs[theirs]![round]![size]).toFixed(1)}`,
      ),
      '',
    ]);
  const heading = ['µs of CPU time a call', '200 pending', '2,000', '20,000', '20,000 / 200'];
  return { costs, summary: markdownTable(heading, [...measured, ...compared]) };
}

function chosen(groups: Record<string, string[]>, rows = Object.keys(groups)): string[] {
  const all = [...new Set(Object.values(groups).flat())];
  const names = rows.flatMap((row) => (Object.hasOwn(groups, row) ? groups[row]! : [row]));
  const unknown = names.find((name) => !all.includes(name));
  if (unknown !== undefined)
    throw new Error(`there is no row "${unknown}"; there are ${[...Object.keys(groups), ...all].join('; ')}`);
  return all.filter((name) => names.includes(name));
}

async function outputOf<Output>(...contestant: string[]): Promise<Output> {
  const command = [`${root}/e2e/scripts/bench/wrapper-costs.js`, root, ...contestant];
  return JSON.parse((await promisify(execFile)(process.execPath, command)).stdout) as Output;
}
