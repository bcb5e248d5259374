/** Turns a user's file into a diagram. It runs in `module-process.ts` or `json-thread.ts`, where it can be stopped. */
import { readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { createMachine, type AnyStateMachine } from 'xstate';
import type { Diagram, PlacedDiagram } from '../../pictures/statechart/diagram.ts';
import { isVersion4Machine } from '../../kernel/xstate-internals.ts';
import { fileBytes, exactText } from '../wire/file-lines.ts';
import { UsageError } from '../../text/usage-error.ts';
import { diagramOf } from './diagram.ts';
import { placeAndAdvice } from './import-failure.ts';
import { importModule, type ImportedModule } from './import-module.ts';
import { isJson, type MachineFile } from '../../embedding/fence/machine-file.ts';
import { placeDiagram } from './place-diagram.ts';
import { sourceLabels } from './source-labels.ts';
import { upgradeConfig } from './upgrade-config.ts';
import { isVersion6 } from './version-6.ts';

export interface LoadRequest extends MachineFile {
  /** The file as its user wrote it, for messages. */
  name: string;
  withLayout: boolean;
}

export type LoadResult =
  | { drawn: { diagram: Diagram } | PlacedDiagram; warning: string | undefined }
  | { error: string };

const largestJsonMb = 2;

const has = (value: unknown, field: string) => typeof value === 'object' && value !== null && field in value;
const isMachine = (value: unknown): value is AnyStateMachine => has(value, 'root') && has(value, 'states');

/** @returns a `LoadResult` as JSON. Never rejects. */
export async function readMachine(request: LoadRequest): Promise<string> {
  return JSON.stringify(await read(request).catch((thrown: unknown) => explain(thrown, request)));
}

async function loadFile(request: LoadRequest): Promise<ImportedModule> {
  const { file, name } = request;
  if (isJson(file))
    return { exports: { default: JSON.parse(exactText(name, fileBytes(file, largestJsonMb))) as object } };
  const { usesDesignGlobals } = await import('./uses-design-globals.ts');
  if (usesDesignGlobals(readFileSync(file, 'utf8')))
    throw new UsageError(`${name} is a design, not a machine; use "zootrope figure ${name}", or a "js zootrope" fence`);
  const { exports, ...rest } = await importModule(file).catch((thrown: unknown) => refuseImport(thrown, name));
  // CommonJS has its exports in `default`.
  return { ...rest, exports: has(exports.default, 'states') ? exports : { ...exports, ...exports.default } };
}

function chooseExport(all: Record<string, unknown>, { name: fileName, exportName: wanted }: LoadRequest): string {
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

async function read(request: LoadRequest): Promise<LoadResult> {
  const { file, name: fileName, withLayout } = request;
  const { exports: all, asWritten } = await loadFile(request);
  const name = chooseExport(all, request);
  const value = all[name];
  if (isVersion4Machine(value))
    throw new UsageError(`${fileName} has a machine of XState 4; export its config (machine.config) instead`);
  if (isVersion6(value as object))
    throw new UsageError(`${fileName} has a machine of XState 6, which Zootrope can't draw; it needs XState 5`);
  if (has(value, 'transitions'))
    throw new UsageError(`${fileName} has a serialized machine; save machine.config instead`);
  const { machine, warning } = machineOf(value as object);
  const { root } = machine;
  const diagram = diagramOf(
    root,
    root.config.id ?? (name === 'default' ? parse(file).name : name),
    sourceLabels(asWritten),
  );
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

const cannotLoad = (name: string, reason: string): string =>
  `cannot load ${name}: ${reason.replace(/\s+/g, ' ').slice(0, 300)}`;

function refuseImport(thrown: unknown, name: string): never {
  if (!(thrown instanceof Error)) throw thrown;
  throw new UsageError(cannotLoad(name, thrown.message.replace(/\.$/, '')) + placeAndAdvice(thrown));
}

function explain(thrown: unknown, { name }: LoadRequest): LoadResult {
  if (thrown instanceof UsageError) return { error: thrown.message };
  return { error: cannotLoad(name, thrown instanceof Error ? thrown.message : String(thrown)) };
}
