import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { compared, type Measure } from './rounds.ts';
import { root } from './site.ts';

const samples = {
  'ten minutes of p-retry': ['down', 'p-retry'],
  'ten minutes of p-retry around openai': ['down', 'p-retry(openai)'],
  '50 callers with openai': ['burst', 'openai'],
  '50 callers with p-retry around openai': ['burst', 'p-retry(openai)'],
  '50 callers with stripe over node:http': ['burst', 'stripe over node:http'],
} as const;

/** What a whole `tryCalls` costs: two runs, and the verdict. */
export async function benchCalls(rounds: number, progress: (line: string) => void, against?: string) {
  const results: Record<string, unknown> = { unit: 'ms of processor time' };
  for (const [name, [text, client]] of Object.entries(samples))
    results[name] = await compared(
      costOf(root, text, client),
      against ? costOf(against, text, client) : undefined,
      rounds,
      progress,
    );
  return results;
}

/** Each version has a process of its own, since its hooks would slow the other down. */
function costOf(checkout: string, text: string, client: string): Measure {
  const command = [`${root}/e2e/calls/cpu-time.js`, checkout, text, client];
  return async () => Number((await promisify(execFile)(process.execPath, command)).stdout);
}
