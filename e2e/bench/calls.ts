import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Testing from '../../core/node/testing.ts';
import { built } from './built.ts';
import { compared } from './rounds.ts';

const samples = {
  'ten minutes of p-retry': ['down', 'p-retry'],
  'ten minutes of p-retry around openai': ['down', 'p-retry(openai)'],
  '50 callers with openai': ['burst', 'openai'],
  '50 callers with p-retry around openai': ['burst', 'p-retry(openai)'],
  '50 callers with stripe over node:http': ['burst', 'stripe over node:http'],
} as const;

/** What a whole `tryCalls` costs: two runs, and the verdict. */
export async function benchCalls(rounds: number, progress: (line: string) => void, against?: string) {
  const ours = await built<typeof Testing>('core/node/testing.js');
  const theirs =
    against && ((await import(pathToFileURL(join(against, 'dist/core/node/testing.js')).href)) as typeof Testing);
  const { clients } = await built<{ clients: Record<string, Parameters<typeof ours.tryCalls>[1]> }>(
    '../e2e/calls/clients.js',
  );
  const { texts } = await built<{ texts: Record<string, string> }>('../e2e/calls/texts.js');
  const costOf =
    ({ tryCalls }: typeof Testing, text: string, client: string) =>
    async () => {
      const began = process.cpuUsage();
      const { status, why } = await tryCalls(texts[text]!, clients[client]!);
      const { user, system } = process.cpuUsage(began);
      if (status === 'unknown') throw new Error(why);
      return (user + system) / 1000;
    };
  const results: Record<string, unknown> = { unit: 'ms of processor time' };
  for (const [name, [text, client]] of Object.entries(samples))
    results[name] = await compared(
      costOf(ours, text, client),
      theirs ? costOf(theirs, text, client) : undefined,
      rounds,
      progress,
    );
  return results;
}
