/** Each process has its own copy of the top level's variables. If one changed, neither claims nor others would see it. */

import { declaredClasses, idOf, packConstant, packGraph, prototypes } from './pack.ts';
import { perProcess, running } from './process.ts';

interface Variable {
  name: string;
  line: number;
  read: () => unknown;
  isConstant: boolean;
  value?: unknown;
  json?: string | undefined;
}

const watched = perProcess(() => ({ variables: [] as Variable[], firstValues: new Set<unknown>() }));

/** A function's content is its properties, such as the static fields of a class. */
function contentOf(value: unknown, pack = packGraph): string | undefined {
  if (typeof value === 'function') return Object.keys(value).length > 0 ? pack(Object.entries(value)) : undefined;
  return typeof value === 'object' && !idOf(value) ? pack(value) : undefined;
}

export function noteVariable(line: number, name: string, isConstant: boolean, read: () => unknown): void {
  if (running().stage === 'declaring') watched().variables.push({ name, line, read, isConstant });
}

/** Notes the objects that a participant copies into its fields. */
export function noteFirstValues(value: unknown): void {
  const { firstValues } = watched();
  if (typeof value !== 'object' || value === null || idOf(value) || firstValues.has(value)) return;
  firstValues.add(value);
  for (const member of Object.values(Object.getOwnPropertyDescriptors(value))) noteFirstValues(member.value);
}

/** For a claim that has read no field. If it reads a field's first value instead, it holds whatever happens. */
export function assertReadsNoFirstValue(test: unknown): void {
  // With a branch, it may only have skipped the fields this time.
  if (/\|\||&&|\?|\bif\b/.test(String(test))) return;
  const { variables, firstValues } = watched();
  const names: readonly string[] = String(test).match(/(?<![\w$.'])[\w$]+/g) ?? [];
  const used = variables.find(({ name, value }) => firstValues.has(value) && names.includes(name));
  if (used)
    throw new TypeError(
      `"${used.name}" is only a first value, which a participant has copied. Read that participant’s field`,
    );
}

export function sealVariables(): void {
  for (const variable of watched().variables) {
    running().line = variable.line;
    const value = variable.read();
    Object.assign(variable, { value, json: contentOf(value, packConstant) });
    if (typeof value !== 'function' || !value.prototype) continue;
    prototypes().set(value.name, value.prototype as object);
    declaredClasses().add(value);
  }
  watched().variables = watched().variables.filter(({ isConstant, json }) => !isConstant || json !== undefined);
}

export function assertVariablesUnchanged(): void {
  const changed = watched().variables.find(
    ({ read, value, json }) => !Object.is(read(), value) || contentOf(value) !== json,
  );
  if (!changed) return;
  running().line = changed.line;
  throw new TypeError(
    `"${changed.name}" changes during the run, but participants share no memory. Make it a field: participant('DB', { ${changed.name}: … })`,
  );
}
