import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { temporaryFolder } from '../../../core/node/recording/temporary-folder.ts';
import { interleaved, ratio, type Measure } from './rounds.ts';
import { root } from './site.ts';

const workloads = ['retry(circuitBreaker)', 'withRetry(withBreaker)', 'lock and release'];

/** Each measurement has a process of its own, because a process decides when it starts whether it records. */
export async function benchRecording(rounds: number, progress: (line: string) => void, against?: string) {
  const found: Record<string, object> = {};
  for (const workload of workloads) {
    const contestants: Record<string, Measure> = {
      off: () => costOf(root, workload, undefined),
      ...(against && { other: () => costOf(against, workload, undefined) }),
      'on, as watch records': () => costOf(root, workload, temporaryFolder()),
      'on, to a disk': () => costOf(root, workload, mkdtempSync(join(tmpdir(), 'zootrope-bench-'))),
    };
    const costs = await interleaved(contestants, rounds, progress);
    const ratios = {
      ...(against && { 'off / other': ratio(costs['off']!, costs['other']!) }),
      'on, as watch records / off': ratio(costs['on, as watch records']!, costs['off']!),
    };
    found[workload] = { unit: 'µs of CPU time a call', ...costs, ratios };
  }
  return found;
}

async function costOf(checkout: string, workload: string, folder: string | undefined): Promise<number> {
  const command = [`${root}/e2e/scripts/bench/recording-costs.js`, checkout, workload];
  const env = { ...process.env, ZOOTROPE_RECORD: folder };
  try {
    return Number((await promisify(execFile)(process.execPath, command, { env })).stdout);
  } finally {
    if (folder) rmSync(folder, { recursive: true });
  }
}
