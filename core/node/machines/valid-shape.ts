/**
 * Validates nested options against a shape. A shape is written as an example, so a preset is its own shape: a number
 * stands for any number from 0 up, a list for any list of such items, and an object for one with such fields.
 * A function is a check of its own, and any other value stands for itself.
 *
 * Releases before 0.4.0 validated nothing, and their programs must keep working. So a wrong number or word only gets a
 * warning, and reaches the machine as it is. A value that would hang or crash a machine is refused: a missing object or
 * list, an unknown `kind`, and whatever a check refuses.
 */

import { likelyTypos } from '../client/likely-typos.ts';
import { ArgumentError, formatValue } from '../client/valid-options.ts';

type Fields = Record<string, unknown>;
export type OptionCheck = (value: unknown, what: string) => unknown;

/** Its field exists only as a type, through which shape-of.ts sees inside the check. */
export interface FieldsCheck<Shape> extends OptionCheck {
  readonly '~fields': Shape;
}

/** The shapes that a shape offers, as a union. */
export type Alternatives<Shape> =
  Shape extends Set<infer Each> ? Alternatives<Each> : Shape extends FieldsCheck<infer Inner> ? Inner : Shape;

export type Optional<Shape> = { [Name in keyof Shape]: Set<Shape[Name] | undefined> };

export function either<const Shapes extends unknown[]>(...shapes: Shapes): Set<Shapes[number]> {
  return new Set(shapes.flatMap(alternatives));
}

export function optional<const Shape extends Fields>(fields: Shape): Optional<Shape> {
  const entries = Object.entries(fields).map(([name, shape]) => [name, either(shape, undefined)]);
  return Object.fromEntries(entries) as Optional<Shape>;
}

/** @param otherwise what to do with any other value. */
export function numberThat(isValid: (value: number) => boolean, expected: string, otherwise = tolerate): OptionCheck {
  return (value, what) => (isValid(numberOf(value)) ? numberOf(value) : otherwise(value, what, expected));
}

/** An object that a machine only reads fields from, so that nothing but `null` crashes it. */
export function looseFields<const Shape extends Fields>(shape: Shape): FieldsCheck<Shape> {
  const check: OptionCheck = (value, what) =>
    isFields(value) || value === null ? validShape(value, shape, what) : tolerate(value, what, describe(shape));
  return check as FieldsCheck<Shape>;
}

const warned = new Set<string>();

/** @param key identifies the mistake. A program may repeat it in every request, or pass one object to several wrappers. */
export function warnOnce(message: string, key = message): void {
  if (warned.has(key)) return;
  warned.add(key);
  console.warn(`zootrope: ${message}`);
}

/** Warns of a value, and returns it unchanged. */
export function tolerate(value: unknown, what: string, expected: string): unknown {
  warnOnce(`${what} should be ${expected}, not ${formatValue(value)}`, what);
  return value;
}

export function refuse(value: unknown, what: string, expected: string): never {
  throw new ArgumentError(`${what} must be ${expected}, not ${formatValue(value)}`);
}

/**
 * Validates a function's whole options. Anything but an object counts as none, as in `isStrict && options`.
 * @param others the options of other functions, which may share the object.
 */
export function validSettings<T>(value: T, shape: Fields, what: string, others: readonly string[]): T {
  if (isFields(value)) return validFields(value, [shape], what, others) as T;
  if (value === null || value === undefined) refuse(value, what, describe(shape));
  const defaults = validFields({}, [shape], what);
  tolerate(value, what, describe(shape));
  return defaults as T;
}

/** @returns a copy without unknown fields. @throws {ArgumentError} that names the option by its path from `what`. */
export function validShape<T>(value: T, shape: unknown, what: string): T {
  const shapes = alternatives(shape);
  if (shapes.includes(value)) return value;
  const objects = shapes.filter(isFields);
  if (isFields(value) && objects.length > 0) return validFields(value, objects, what) as T;
  const check = shapes.find((shape): shape is OptionCheck => typeof shape === 'function');
  if (check) return check(value, what) as T;
  if (numberOf(value) >= 0 && shapes.some((shape) => typeof shape === 'number')) return numberOf(value) as T;
  const items: unknown[] = shapes.filter(Array.isArray).flat();
  if (Array.isArray(value) && items.length > 0)
    return value.map((item: unknown, index) => validShape(item, either(...items), `${what}[${index}]`)) as T;
  if (objects.length > 0 || items.length > 0) refuse(value, what, describeAll(shapes));
  return tolerate(value, what, describeAll(shapes)) as T;
}

function validFields(value: Fields, shapes: Fields[], what: string, others: readonly string[] = []): Fields {
  const ofKind = shapes.filter((shape) => typeof shape['kind'] !== 'string' || shape['kind'] === value['kind']);
  if (ofKind.length === 0) refuse(value['kind'], `${what}.kind`, describeAll(shapes.map((shape) => shape['kind'])));
  for (const { name, meant } of likelyTypos(value, namesIn(ofKind), [...namesIn(shapes), ...others]))
    warnOnce(`${what}.${name} is ignored; did you mean ${meant}?`, `${name} for ${meant}`);
  const candidates = candidatesFor(value, ofKind);
  warnOfOtherKinds(value, namesIn(candidates), namesIn(shapes), what);
  const valid: Fields = {};
  for (const name of namesIn(candidates)) {
    const field = validShape(value[name], either(...candidates.map((shape) => shape[name])), `${what}.${name}`);
    if (name in value || field !== undefined) valid[name] = field;
  }
  return valid;
}

function warnOfOtherKinds(value: Fields, used: string[], known: string[], what: string): void {
  // `{ ...backoff, kind: 'none' }` turns the other fields off on purpose.
  if (value['kind'] === 'none') return;
  const chosen = used.includes('kind') ? `kind ${formatValue(value['kind'])}` : used[0];
  for (const name of known)
    if (value[name] !== undefined && !used.includes(name))
      warnOnce(`${what}.${name} is ignored; it doesn't go with ${chosen}`);
}

/** Shapes with a common field are examples of one type. Any others are told apart by the name of their first field. */
function candidatesFor(value: Fields, shapes: Fields[]): Fields[] {
  if (namesIn(shapes).some((name) => shapes.every((shape) => name in shape))) return shapes;
  const matching = shapes.filter((shape) => value[Object.keys(shape)[0]!] !== undefined);
  return matching.length > 0 ? matching : shapes.slice(0, 1);
}

function namesIn(shapes: Fields[]): string[] {
  return [...new Set(shapes.flatMap(Object.keys))];
}

function describeAll(shapes: unknown[]): string {
  const expected = shapes.filter((shape) => shape !== undefined && shape !== null).map(describe);
  const objects = shapes.filter(isFields);
  const isTooMuchToList = objects.length > 3 || namesIn(objects.slice(0, 1)).length > 10;
  return isTooMuchToList ? `an object such as ${expected[0]}` : [...new Set(expected)].join(' or ');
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

/** Also reads text, as it comes from an environment variable, and objects that stand for a number, such as durations. */
function numberOf(given: unknown): number {
  const value: unknown = given instanceof Object ? given.valueOf() : given;
  if (typeof value === 'string') return value.trim() === '' ? NaN : Number(value);
  return typeof value === 'number' || typeof value === 'bigint' ? Number(value) : NaN;
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
