/** The bundles that run as a process, a thread or a bundler's loader. build-core.js lists them. */
import { fileURLToPath } from 'node:url';
import { type ResourceLimits, Worker } from 'node:worker_threads';
import { packageFile } from './version.ts';

/** These tell Node what to run or how, so they aren't for another process or thread. Others, such as `--import tsx`, are. */
const ownFlags = /^(-e|-p|--eval|--print|--input-type|--inspect|--test|--watch)/;
export const hasOwnFlags = process.execArgv.some((flag) => ownFlags.test(flag));

export function chunk(name: string): string {
  return fileURLToPath(packageFile(`dist/core/node/chunks/${name}.js`));
}

export function startThread(name: string, resourceLimits?: ResourceLimits): Worker {
  return new Worker(chunk(name), {
    ...(hasOwnFlags && { execArgv: [] }),
    resourceLimits,
    // Keeps its output out of ours.
    stdout: true,
    stderr: true,
  });
}
