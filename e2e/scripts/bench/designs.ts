import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { repeated } from './rounds.ts';
import { root } from './site.ts';

/** Each round has a process of its own, as `zootrope break` does. */
export function benchDesigns(rounds: number, progress: (line: string) => void, against?: string) {
  async function measure(): Promise<Record<string, number>> {
    const ours = await costsOf(root);
    const theirs = Object.entries(against ? await costsOf(against) : {});
    return { ...ours, ...Object.fromEntries(theirs.map(([name, value]) => [`other: ${name}`, value])) };
  }
  return repeated(measure, rounds, progress);
}

async function costsOf(checkout: string): Promise<Record<string, number>> {
  const command = ['--expose-gc', `${root}/e2e/scripts/bench/design-costs.js`, checkout];
  return JSON.parse((await promisify(execFile)(process.execPath, command)).stdout) as Record<string, number>;
}
