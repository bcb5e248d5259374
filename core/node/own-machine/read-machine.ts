/** The process that imports a user's module: `read-machine.js REQUEST`. It writes one `LoadResult` to file descriptor 3. */
import { writeFileSync } from 'node:fs';
import { parse } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createMachine, type AnyStateMachine } from 'xstate';
import type { Diagram, PlacedDiagram } from '../../frame/chart/diagram.ts';
import { isVersion4Machine } from '../../kernel/xstate-internals.ts';
import { fileBytes, fileText } from '../wire/file-lines.ts';
import { UsageError } from '../wire/usage-error.ts';
import { diagramOf } from './diagram.ts';
import { placeAndAdvice } from './import-failure.ts';
import type { MachineFile } from './machine-file.ts';
import { placeDiagram } from './place-diagram.ts';
import { sourceLabels } from './source-labels.ts';
import { upgradeConfig } from './upgrade-config.ts';

export interface LoadRequest extends MachineFile {
  /** The file as its user wrote it, for messages. */
  name: string;
  withLayout: boolean;
}

export type LoadResult =
  | { drawn: { diagram: Diagram } | PlacedDiagram; warning: string | undefined }
  | { error: string };

const { file, name: fileName, exportName: wanted, withLayout } = JSON.parse(process.argv.splice(2)[0]!) as LoadRequest;
const largestJsonMb = 2;

const has = (value: unknown, field: string) => typeof value === 'object' && value !== null && field in value;
const isMachine = (value: unknown): value is AnyStateMachine => has(value, 'root') && has(value, 'states');

async function exportsOfFile(): Promise<Record<string, unknown>> {
  if (/\.json$/i.test(file)) return { default: JSON.parse(fileText(fileName, fileBytes(file, largestJsonMb))) };
  const all = (await import(pathToFileURL(file).href).catch(refuseImport)) as { default?: object };
  // CommonJS has its exports in `default`.
  return has(all.default, 'states') ? all : { ...all, ...all.default };
}

function chooseExport(all: Record<string, unknown>): string {
  const drawable = Object.keys(all).filter((name) => has(all[name], 'states'));
  if (drawable.length === 0)
    throw new UsageError(
      `${fileName} has no machine; export the result of createMachine(…), or a config with "states"`,
    );
  const machines = drawable.filter((name) => isMachine(all[name]));
  const names = machines.length > 0 ? machines : drawable;
  const chosen = wanted ?? (new Set(names.map((name) => all[name])).size === 1 ? names[0]! : 'default');
  if (drawable.includes(chosen)) return chosen;
  const problem = wanted === undefined ? 'several machines' : `no machine "${wanted}"`;
  throw new UsageError(
    `${fileName} exports ${problem}; choose from ${names.join(', ')}, as in ${fileName}#${names[0]}`,
  );
}

async function read(): Promise<LoadResult> {
  const all = await exportsOfFile();
  const name = chooseExport(all);
  const value = all[name];
  if (isVersion4Machine(value))
    throw new UsageError(`${fileName} has a machine of XState 4; export its config (machine.config) instead`);
  if (has(value, 'transitions'))
    throw new UsageError(`${fileName} has a serialized machine; save machine.config instead`);
  const { machine, warning } = machineOf(value as object);
  const { root } = machine;
  const diagram = diagramOf(root, root.config.id ?? (name === 'default' ? parse(file).name : name), sourceLabels);
  return { drawn: withLayout ? await placeDiagram(diagram) : { diagram }, warning };
}

/** A config is drawn as its author meant it. A machine that XState 5 has already created is drawn as it runs. */
function machineOf(value: object): { machine: AnyStateMachine; warning?: string } {
  const { config, oldForms } = upgradeConfig(isMachine(value) ? (value.config as object) : value);
  if (oldForms.length === 0) return { machine: isMachine(value) ? value : createMachine(value as never) };
  const found = `it has the syntax of XState 4 (${oldForms.join(', ')})`;
  if (!isMachine(value))
    return { machine: createMachine(config as never), warning: `${found}, and is drawn as that version reads it` };
  const advice = 'export the config alone to draw what version 4 means';
  return { machine: value, warning: `${found}, which this XState 5 machine and its drawing ignore; ${advice}` };
}

const cannotLoad = (reason: string): string => `cannot load ${fileName}: ${reason.replace(/\s+/g, ' ').slice(0, 300)}`;

function refuseImport(thrown: unknown): never {
  if (!(thrown instanceof Error)) throw thrown;
  const { message, code = '' }: NodeJS.ErrnoException = thrown;
  const needsLoader = /\.[cm]?tsx?$/.test(file) && /^ERR_(UNKNOWN_FILE|UNSUPPORTED|MODULE_NOT_FOUND)/.test(code);
  if (!needsLoader) throw new UsageError(cannotLoad(message.replace(/\.$/, '')) + placeAndAdvice(thrown));
  const reason = code === 'ERR_UNKNOWN_FILE_EXTENSION' ? `Node ${process.versions.node} can't import it` : message;
  throw new UsageError(`${cannotLoad(reason)}; for TypeScript, install tsx and set NODE_OPTIONS=--import=tsx`);
}

function explain(thrown: unknown): LoadResult {
  if (thrown instanceof UsageError) return { error: thrown.message };
  return { error: cannotLoad(thrown instanceof Error ? thrown.message : String(thrown)) };
}

/** Ends at once, whatever the module has left running or would do on exit. */
function send(result: LoadResult): void {
  writeFileSync(3, JSON.stringify(result));
  process.kill(process.pid, 'SIGKILL');
}

// What the module starts may fail without making its machine any less drawable.
process.on('uncaughtException', () => {});
void read().catch(explain).then(send);
