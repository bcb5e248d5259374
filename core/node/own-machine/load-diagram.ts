import { fork } from 'node:child_process';
import { statSync } from 'node:fs';
import type { Diagram } from '../../frame/chart/diagram.ts';
import { withFileErrors } from '../wire/file-lines.ts';
import { writeErr } from '../wire/terminal.ts';
import { UsageError } from '../wire/usage-error.ts';
import { packageFile } from '../wire/version.ts';
import type { LoadResult } from './read-machine.ts';

const loadWithinMs = 20_000;

/** Imports the file in another process, since it may print, exit, hang or leave handles open. @throws {UsageError} */
export async function loadDiagram(file: string, exportName: string | undefined): Promise<Diagram> {
  if (!withFileErrors(file, () => statSync(file)).isFile())
    throw new UsageError(`${file} is not a file; --machine takes a module or a JSON file`);
  const child = fork(packageFile('dist/core/node/chunks/read-machine.js'), exportName ? [file, exportName] : [file], {
    stdio: 'ignore',
    timeout: loadWithinMs,
    killSignal: 'SIGKILL',
  });
  const reading = await new Promise<LoadResult>((resolve, reject) => {
    child.on('message', resolve).on('error', reject);
    child.on('close', () => {
      const problem = child.killed ? `took over ${loadWithinMs / 1000} s to load` : 'exited before it had loaded';
      resolve({ error: `${file} ${problem}; put the machine in a module of its own` });
    });
  });
  child.kill('SIGKILL');
  if ('error' in reading) throw new UsageError(reading.error);
  if (reading.warning) writeErr(`${file}: warning: ${reading.warning}\n`);
  return reading.diagram;
}
