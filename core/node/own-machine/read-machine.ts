/** The process that imports a user's module: `read-machine.js FILE [EXPORT]`. It sends its parent one `LoadResult`. */
import { parse } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createMachine, type AnyStateMachine } from 'xstate';
import type { Diagram } from '../../frame/chart/diagram.ts';
import { isVersion4Machine } from '../../kernel/xstate-internals.ts';
import { fileBytes, fileText } from '../wire/file-lines.ts';
import { UsageError } from '../wire/usage-error.ts';
import { diagramOf } from './diagram.ts';
import { sourceLabels } from './source-labels.ts';
import { upgradeConfig } from './upgrade-config.ts';

export type LoadResult = { diagram: Diagram; warning: string | undefined } | { error: string };

const [file = '', wanted] = process.argv.splice(2);
const largestJsonMb = 2;

const has = (value: unknown, field: string) => typeof value === 'object' && value !== null && field in value;
const isMachine = (value: unknown): value is AnyStateMachine => has(value, 'root') && has(value, 'states');

async function exportsOfFile(): Promise<Record<string, unknown>> {
  if (/\.json$/i.test(file)) return { default: JSON.parse(fileText(file, fileBytes(file, largestJsonMb))) };
  const all = (await import(pathToFileURL(file).href)) as { default?: object };
  // CommonJS has its exports in `default`.
  return has(all.default, 'states') ? all : { ...all, ...all.default };
}

function chooseExport(all: Record<string, unknown>): string {
  const drawable = Object.keys(all).filter((name) => has(all[name], 'states'));
  if (drawable.length === 0)
    throw new UsageError(`${file} has no machine; export the result of createMachine(…), or a config with "states"`);
  const machines = drawable.filter((name) => isMachine(all[name]));
  const names = machines.length > 0 ? machines : drawable;
  const chosen = wanted ?? (new Set(names.map((name) => all[name])).size === 1 ? names[0]! : 'default');
  if (drawable.includes(chosen)) return chosen;
  const problem = wanted === undefined ? 'several machines' : `no machine "${wanted}"`;
  throw new UsageError(`${file} exports ${problem}; choose from ${names.join(', ')}, as in ${file}#${names[0]}`);
}

async function read(): Promise<LoadResult> {
  const all = await exportsOfFile();
  const name = chooseExport(all);
  const value = all[name];
  if (isVersion4Machine(value))
    throw new UsageError(`${file} has a machine of XState 4; export its config (machine.config) instead`);
  if (has(value, 'transitions')) throw new UsageError(`${file} has a serialized machine; save machine.config instead`);
  const { machine, warning } = machineOf(value as object);
  const { root } = machine;
  return {
    diagram: diagramOf(root, root.config.id ?? (name === 'default' ? parse(file).name : name), sourceLabels),
    warning,
  };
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

function explain(thrown: unknown): LoadResult {
  if (thrown instanceof UsageError) return { error: thrown.message };
  const { message, code = '' }: NodeJS.ErrnoException = thrown instanceof Error ? thrown : new Error(String(thrown));
  const needsLoader = /\.[cm]?tsx?$/.test(file) && /^ERR_(UNKNOWN_FILE|UNSUPPORTED|MODULE_NOT_FOUND)/.test(code);
  const isUnknown = needsLoader && code === 'ERR_UNKNOWN_FILE_EXTENSION';
  const reason = isUnknown ? `Node ${process.versions.node} can't import it` : message.replace(/\s+/g, ' ');
  const hint = needsLoader ? '; for TypeScript, install tsx and set NODE_OPTIONS=--import=tsx' : '';
  return { error: `cannot load ${file}: ${reason.slice(0, 300)}${hint}` };
}

// The module must not take our parent for its own process manager.
const send = process.send!.bind(process);
delete process.send;
// What the module starts may fail without making its machine any less drawable.
process.on('uncaughtException', () => {});
void read().catch(explain).then(send);
