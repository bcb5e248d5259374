/** How values and calls read in a diagram. */

import { idOf, notAwaited } from './pack.ts';

const maxLength = 300;
const maxItems = 12;
const maxDepth = 3;

/** @returns one line of limited length. An object's outer braces are left out. */
export function labelOf(value: unknown): string {
  if (value instanceof Promise) throw new TypeError(notAwaited);
  const whole = formatValue(value);
  const text = typeof value === 'object' ? whole.replace(/^\{(.+)\}$/, '$1') : whole;
  const short = text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
  // XML allows none of these.
  return /^[ -~]*$/.test(short) ? short : short.replace(/[\p{Cc}\p{Cs}\u2028\u2029\ufffe\uffff]+/gu, ' ');
}

export const optionalLabel = (value: unknown): string | undefined => (value === undefined ? undefined : labelOf(value));

export function formatValue(value: unknown, depth = 0): string {
  if (typeof value === 'function') return 'a function';
  if (value instanceof Promise) return 'a promise';
  if (value instanceof Error) return value.message || value.name;
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toJSON();
  if (typeof value !== 'object' || value === null || idOf(value) || value instanceof Uint8Array) return String(value);
  if (depth > maxDepth) return '…';
  const inner = (each: unknown): string => formatValue(each, depth + 1);
  if (Array.isArray(value) || value instanceof Set) return `[${listOf([...(value as unknown[])], inner)}]`;
  const entries: [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  const present = entries.filter(([, each]) => each !== undefined);
  return `{${listOf(present, ([key, each]) => `${inner(key)}: ${inner(each)}`)}}`;
}

function listOf<T>(items: T[], format: (item: T) => string): string {
  const rest = items.length > maxItems ? [`… (${items.length} in all)`] : [];
  return [...items.slice(0, maxItems).map(format), ...rest].join(', ');
}

/** Arguments fill the question marks of the name, and the others follow it. A mark that ends a word is no placeholder. */
export function callLabel(method: string, given: readonly unknown[]): string {
  const rest = [...given];
  const name = method.replace(/(?<![\w)])\?/g, () => (rest.length > 0 ? labelOf(rest.shift()) : '?'));
  const shown = rest.filter((each) => each !== undefined);
  if (shown.length === 0) return labelOf(name);
  const hasFields = shown.some((each) => typeof each === 'object' && formatValue(each).startsWith('{'));
  const list = shown.map(labelOf).join(', ');
  return labelOf(hasFields || name !== method ? `${name} (${list})` : `${name} ${list}`);
}
