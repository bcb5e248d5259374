/**
 * Validates nested options against a shape. A shape is written as an example, so a preset is its own shape: a number
 * stands for any number from 0 up, a list for any list of such items, and an object for one with such fields.
 * A function is a check of its own, and any other value stands for itself.
 */

import { didYouMean } from '../../text/did-you-mean.ts';
import { ArgumentError, formatValue, nearest, validOptions } from '../client/valid-options.ts';

type Fields = Record<string, unknown>;
export type OptionCheck = (value: unknown, what: string) => unknown;

export const either = (...shapes: unknown[]): Set<unknown> => new Set(shapes.flatMap(alternatives));

export function optional(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).map(([name, shape]) => [name, either(shape, undefined)]));
}

/** Also takes a number as text, as it comes from an environment variable. */
export function numberThat(isValid: (value: number) => boolean, expected: string): OptionCheck {
  return (value, what) => (isValid(numberOf(value)) ? numberOf(value) : refuse(value, what, expected));
}

export function refuse(value: unknown, what: string, expected: string): never {
  throw new ArgumentError(`${what} must be ${expected}, not ${formatValue(value)}`);
}

/** @returns a copy. @throws {ArgumentError} that names the option by its path from `what`. */
export function validShape<T>(value: T, shape: unknown, what: string): T {
  const shapes = alternatives(shape);
  if (shapes.includes(value)) return value;
  const check = shapes.find((shape): shape is OptionCheck => typeof shape === 'function');
  if (check) return check(value, what) as T;
  if (numberOf(value) >= 0 && shapes.some((shape) => typeof shape === 'number')) return numberOf(value) as T;
  if (isFields(value) && shapes.some(isFields)) return validFields(value, shapes.filter(isFields), what) as T;
  const items: unknown[] = shapes.filter(Array.isArray).flat();
  if (Array.isArray(value) && items.length > 0)
    return value.map((item: unknown, index) => validShape(item, either(...items), `${what}[${index}]`)) as T;
  const expected = shapes.filter((shape) => shape !== undefined && shape !== null).map(describe);
  if (shapes.filter(isFields).length > 3) refuse(value, what, `an object such as ${expected[0]}`);
  return refuse(value, what, [...new Set(expected)].join(' or '));
}

/** Alternatives are told apart by their `kind`, or else by the name of their first field. */
function validFields(value: Fields, shapes: Fields[], what: string): Fields {
  const namesIn = (shapes: Fields[]): string[] => [...new Set(shapes.flatMap(Object.keys))];
  const ofKind = shapes.filter((shape) => shape['kind'] === value['kind']);
  // The fields of other kinds may stay, as in `{ ...backoff, kind: 'none' }`.
  validOptions(value, namesIn(shapes), what, (wrong, all) => meantName(wrong, ofKind[0] ? namesIn(ofKind) : all));
  validShape(value['kind'], either(...shapes.map((shape) => shape['kind'])), `${what}.kind`);
  const matching = ofKind.filter((shape) => value[Object.keys(shape)[0]!] !== undefined);
  const candidates = matching.length > 0 ? matching : shapes.slice(0, 1);
  const valid: Fields = {};
  for (const name of namesIn(candidates)) {
    const field = validShape(value[name], either(...candidates.map((shape) => shape[name])), `${what}.${name}`);
    if (name in value || field !== undefined) valid[name] = field;
  }
  return valid;
}

/** What other libraries call our options. The first match that the object can have wins. */
const otherNames: Record<string, RegExp> = {
  totalCalls: /tries|attempts$|^(times|limit|retry(count|limit)?)$/i,
  backoff: /delay|interval|wait|factor|jitter|random|^(min|max)timeout|^basems/i,
  tryTimeoutMs: /^(attempt|pertry)?timeout/i,
  deadlineMs: /^max(retrytime|elapsed|duration)|^total(ms|time)/i,
  retryOn: /^(shouldretry|retryif|retrycondition|statuscodes)/i,
  openForMs: /reset|halfopenafter|cooldown|recovery|(wait|break)duration/i,
  minimumCalls: /volume|throughput/i,
  failureShare: /^(error|failure(rate)?)?threshold/i,
  windowMs: /rolling|sampling|period|interval/i,
  ignored: /errorfilter/i,
  totalMs: /^(timeout|ms$|milliseconds|duration|deadline)/i,
  maxConcurrent: /^(limit|max|capacity|concurrency)$/i,
  queueLength: /queue/i,
  quota: /^(limit|max$|rate|points|interval|tokens|capacity)/i,
  kind: /^(type|strategy)$/i,
  capMs: /^max/i,
  baseMs: /^(initial|starting|min|delay(ms)?$)/i,
  factor: /multipl|exponent/i,
};

function meantName(wrong: string, names: readonly string[]): string | undefined {
  const translated = Object.keys(otherNames).find((name) => names.includes(name) && otherNames[name]!.test(wrong));
  return translated ?? didYouMean(wrong, names) ?? nearest(wrong, names);
}

function describe(shape: unknown): string {
  if (typeof shape === 'number') return 'a number from 0 up';
  if (Array.isArray(shape)) return 'a list';
  if (!isFields(shape)) return formatValue(shape);
  const fields = Object.keys(shape).map((name) => (name === 'kind' ? `kind: ${formatValue(shape[name])}` : name));
  return `{ ${fields.slice(0, 3).join(', ')}${fields.length > 3 ? ', …' : ''} }`;
}

function alternatives(shape: unknown): unknown[] {
  if (typeof shape === 'boolean') return [true, false];
  return shape instanceof Set ? [...(shape as Set<unknown>)] : [shape];
}

function numberOf(value: unknown): number {
  return typeof value === 'number' || (typeof value === 'string' && value.trim() !== '') ? Number(value) : NaN;
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
