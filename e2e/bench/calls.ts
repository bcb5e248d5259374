import type * as Testing from '../../core/node/testing.ts';
import { built } from './built.ts';
import { interleaved } from './rounds.ts';

/** What a whole `tryCalls` costs: two runs, and the verdict. */
export async function benchCalls(rounds: number, progress: (line: string) => void) {
  const { tryCalls } = await built<typeof Testing>('core/node/testing.js');
  const { clients } = await built<{ clients: Record<string, Parameters<typeof tryCalls>[1]> }>(
    '../e2e/calls/clients.js',
  );
  const { texts } = await built<{ texts: Record<string, string> }>('../e2e/calls/texts.js');
  const costOf = (text: string, client: string) => async () => {
    const began = process.cpuUsage();
    const { status, why } = await tryCalls(texts[text]!, clients[client]!);
    const { user, system } = process.cpuUsage(began);
    if (status === 'unknown') throw new Error(why);
    return (user + system) / 1000;
  };
  const contestants = {
    'ten minutes of p-retry': costOf('down', 'p-retry'),
    'ten minutes of p-retry around openai': costOf('down', 'p-retry(openai)'),
    '50 callers with openai': costOf('burst', 'openai'),
    '50 callers with p-retry around openai': costOf('burst', 'p-retry(openai)'),
  };
  return { unit: 'ms of processor time', ...(await interleaved(contestants, rounds, progress)) };
}
