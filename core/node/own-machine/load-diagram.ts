import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import type { Diagram, PlacedDiagram } from '../../pictures/statechart/diagram.ts';
import { withFileErrors } from '../wire/file-lines.ts';
import { writeErr } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { chunk, hasOwnFlags, startThread } from '../wire/chunks.ts';
import { blockingThread } from '../wire/blocking-thread.ts';
import { isJson } from '../../embedding/fence/machine-file.ts';
import type { LoadRequest, LoadResult } from './read-machine.ts';

type MachineSource = Omit<LoadRequest, 'withLayout'>;

const loadWithinMs = 20_000;

/** JSON runs no code, so all files share one thread, which loads XState and ELK once. */
const callJsonThread = blockingThread(() =>
  // As small as a process's stack, so that absurd nesting fails at once.
  startThread('json-thread', { stackSizeMb: 1 }),
);

/** @throws {UsageError} */
export function loadDiagram(source: MachineSource): Diagram {
  return load({ ...source, withLayout: false }).diagram;
}

/** ELK is asynchronous and markdown-it isn't, so the other process or thread lays the diagram out too. @throws {UsageError} */
export function loadPlacedDiagram(source: MachineSource): PlacedDiagram {
  return load({ ...source, withLayout: true }) as PlacedDiagram;
}

/** Reads the file anew each time. */
function load(request: LoadRequest): Pick<PlacedDiagram, 'diagram'> {
  const { file, name } = request;
  if (!withFileErrors(name, () => statSync(file)).isFile())
    throw new UsageError(`${name} is not a file; name a module or a JSON file`);
  const answer = isJson(file) ? callJsonThread(JSON.stringify(request), loadWithinMs) : callModuleProcess(request);
  if (!answer) {
    const problem = answer === undefined ? `took over ${loadWithinMs / 1000} s to load` : 'exited before it had loaded';
    throw new UsageError(`${name} ${problem}; put the machine in a module of its own`);
  }
  const result = JSON.parse(answer) as LoadResult;
  if ('error' in result) throw new UsageError(result.error);
  if (result.warning) writeErr(`${name}: warning: ${result.warning}\n`);
  return result.drawn;
}

/**
 * A module gets its own process, since it may print, exit, hang or leave handles open.
 * @returns its answer, which is empty if it exited early, or undefined if it timed out.
 */
function callModuleProcess(request: LoadRequest): string | undefined {
  const flags = hasOwnFlags ? [] : process.execArgv;
  const { output, error } = spawnSync(process.execPath, [...flags, chunk('module-process'), JSON.stringify(request)], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    timeout: loadWithinMs,
    killSignal: 'SIGKILL',
    maxBuffer: Infinity,
  });
  if (!error) return String(output[3] ?? '');
  if ('code' in error && error.code === 'ETIMEDOUT') return undefined;
  throw error;
}
