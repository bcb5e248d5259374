/** The validation that the client shares with the wrappers. Those run in browsers, so it imports nothing from Node. */

import { likelyTypos } from './likely-typos.ts';

/**
 * A caller passed an invalid argument. JavaScript lets callers pass anything, and a bad value in a request would fail
 * inside a socket callback, where no caller can catch it.
 */
export class ArgumentError extends TypeError {}

export function validFunction<F>(given: F, what: string): F {
  if (typeof given !== 'function') throw new ArgumentError(`${what} must be a function, not ${formatValue(given)}`);
  return given;
}

/** @throws {ArgumentError} for anything but an object with these fields: an ignored option would only be noticed much later. */
export function validOptions(given: unknown, names: readonly string[], what = 'options', meant = nearest): void {
  if (!isRecord(given, names))
    throw new ArgumentError(`${what} must be { ${names.join(', ')} }, not ${formatValue(given)}`);
  for (const name of Object.keys(given)) {
    if (names.includes(name) || given[name] === undefined) continue;
    throw new ArgumentError(`${what} can have ${meant(name, names) ?? names.join(', ')}, but not ${formatValue(name)}`);
  }
}

let allowsOwnFields = true;

/** For exercises. A reader's code has no configuration of its own, so any unknown field is a mistake to point out. */
export function refuseOwnFields(): void {
  allowsOwnFields = false;
}

/**
 * Like `validOptions`, but ignores an application's own fields beside our options, as the client did before 0.2.0.
 * @throws {ArgumentError} for a likely typo, or an object that has only unknown fields.
 */
export function validClientOptions(given: unknown, names: readonly string[], what = 'options'): void {
  const hasOption = isRecord(given, names) && names.some((name) => name in given);
  if (!hasOption || !allowsOwnFields) return validOptions(given, names, what);
  const [typo] = likelyTypos(given, names);
  if (typo) throw new ArgumentError(`${what} can have ${typo.meant}, but not ${formatValue(typo.name)}`);
}

/** An AbortSignal, array or date is not a record, even with no fields of its own; an AbortController has a `signal`. */
function isRecord(given: unknown, names: readonly string[]): given is Record<string, unknown> {
  if (typeof given !== 'object' || given === null) return false;
  return Object.prototype.toString.call(given) === '[object Object]' || names.some((name) => name in given);
}

/** The valid name closest to a wrong one, such as `timeoutMs` for `sessionTimeout`. */
function nearest(wrong: string, names: readonly string[]): string | undefined {
  const likely = names.map((name) => ({ name, likeness: likeness(plain(wrong), plain(name)) }));
  const best = likely.reduce((best, candidate) => (candidate.likeness > best.likeness ? candidate : best));
  return best.likeness > 2 ? best.name : undefined;
}

const plain = (name: string) => name.toLowerCase().replace(/[^a-z]/g, '');

/** The length of the longest common substring; a common prefix counts twice. */
function likeness(a: string, b: string): number {
  let [piece, beginning] = [0, 0];
  for (let from = 0; from < a.length; from++)
    while (from + piece < a.length && b.includes(a.slice(from, from + piece + 1))) piece++;
  while (beginning < a.length && a[beginning] === b[beginning]) beginning++;
  return Math.max(piece, 2 * beginning);
}

/** A value for an error message: `42`, `'/a'`, `[Array]`. An object's contents may be secret. */
export function formatValue(value: unknown): string {
  if (typeof value === 'string')
    return `'${JSON.stringify(value.slice(0, 100)).slice(1, -1)}${value.length > 100 ? '…' : ''}'`;
  if (typeof value === 'bigint') return `${value}n`;
  return Object(value) === value ? Object.prototype.toString.call(value).replace('object ', '') : String(value);
}
