import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createContext, Script } from 'node:vm';
import { ProgramError } from '../authoring/sandbox/program-error.ts';
import { openSandbox, type Sandbox } from '../authoring/sandbox/sandbox.ts';
import { packageFile } from './wire/version.ts';

declare const WebAssembly: { Module: new (bytes: Uint8Array) => object };

let wasmModule: object | undefined;

/** Opens a sandbox for one program. @param guest by default, the one that `npm run build:core` bundles. */
export function openNodeSandbox(guest = readFileSync(packageFile('dist/core/guest.js'), 'utf8')): Promise<Sandbox> {
  return openSandbox({ wasmModule: quickJs(), guest });
}

export function openDesignSandbox(
  guest = readFileSync(packageFile('dist/core/design-guest.js'), 'utf8'),
): Promise<Sandbox> {
  return openSandbox({ wasmModule: quickJs(), guest }, 'design');
}

function quickJs(): object {
  wasmModule ??= new WebAssembly.Module(
    readFileSync(createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm')),
  );
  return wasmModule;
}

const callWork = new Script('work()');
const scope = createContext({});

/**
 * QuickJS can't interrupt a loop inside one of its built-in functions, so this one limit is timed.
 *
 * @throws {ProgramError}
 */
export function withinTime<T>(work: () => T, timeoutMs = 20_000): T {
  try {
    return callWork.runInContext(Object.assign(scope, { work }), { timeout: timeoutMs, displayErrors: false }) as T;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw new ProgramError(`The code was stopped after computing for ${timeoutMs / 1000} s.`, 'code');
  }
}
