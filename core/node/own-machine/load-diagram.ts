import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Diagram, PlacedDiagram } from '../../frame/chart/diagram.ts';
import { withFileErrors } from '../wire/file-lines.ts';
import { writeErr } from '../wire/terminal.ts';
import { UsageError } from '../wire/usage-error.ts';
import { packageFile } from '../wire/version.ts';
import type { LoadRequest, LoadResult } from './read-machine.ts';

type MachineSource = Omit<LoadRequest, 'withLayout'>;

const loadWithinMs = 20_000;
/** These tell Node what to run or how, so they aren't for another process. Others, such as `--import tsx`, are. */
const ownFlags = /^(-e|-p|--eval|--print|--input-type|--inspect|--test|--watch)/;

/** @throws {UsageError} */
export function loadDiagram(source: MachineSource): Diagram {
  return load({ ...source, withLayout: false }).diagram;
}

/** ELK is asynchronous and markdown-it isn't, so the other process lays the diagram out too. @throws {UsageError} */
export function loadPlacedDiagram(source: MachineSource): PlacedDiagram {
  return load({ ...source, withLayout: true }) as PlacedDiagram;
}

/** Imports the file in another process, since it may print, exit, hang or leave handles open. That also reads it anew each time. */
function load(request: LoadRequest): Pick<PlacedDiagram, 'diagram'> {
  const { file, name } = request;
  if (!withFileErrors(name, () => statSync(file)).isFile())
    throw new UsageError(`${name} is not a file; name a module or a JSON file`);
  const flags = process.execArgv.some((flag) => ownFlags.test(flag)) ? [] : process.execArgv;
  const script = fileURLToPath(packageFile('dist/core/node/chunks/read-machine.js'));
  const { output, error } = spawnSync(process.execPath, [...flags, script, JSON.stringify(request)], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    timeout: loadWithinMs,
    killSignal: 'SIGKILL',
    maxBuffer: Infinity,
  });
  const isLate = error !== undefined && 'code' in error && error.code === 'ETIMEDOUT';
  if (error && !isLate) throw error;
  if (isLate || !output[3]?.length) {
    const problem = isLate ? `took over ${loadWithinMs / 1000} s to load` : 'exited before it had loaded';
    throw new UsageError(`${name} ${problem}; put the machine in a module of its own`);
  }
  const result = JSON.parse(String(output[3])) as LoadResult;
  if ('error' in result) throw new UsageError(result.error);
  if (result.warning) writeErr(`${name}: warning: ${result.warning}\n`);
  return result.drawn;
}
