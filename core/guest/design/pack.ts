/** Values as JSON text, for messages and for the snapshots that claims and restarts read. */

import { intended } from '../errors.ts';
import { perProcess, running } from './process.ts';

export const notAwaited = 'This uses the result of a call before it has arrived. Put await before the call';

/** The key under which a participant has its id. */
export const idKey = Symbol('id');

export const idOf = (value: unknown): string | undefined => (value as { [idKey]?: string } | null | undefined)?.[idKey];

/** The prototypes of the author's classes, by name. */
export const prototypes = perProcess(() => new Map<string, object>());

export const packedPromises = perProcess(() => new Set<unknown>());

/** The functions in the first values of fields. Every process has the same ones, so an index identifies them. */
const declaredFunctions = perProcess((): unknown[] => []);

/** Stands for any other function. */
function lostFunction(): never {
  throw new TypeError('A claim can’t call this function. Read the fields themselves, or make it a method');
}

/** What JSON lacks is written as `{ $$: kind, of: content }`. */
interface Tagged {
  $$: keyof typeof revivers;
  of?: unknown;
}

const revivers = {
  undefined: (): undefined => undefined,
  number: Number,
  bigint: BigInt,
  function: () => lostFunction,
  declared: (index: number) => declaredFunctions()[index],
  promise: () => new Promise(() => {}),
  participant: (id: string) => running().handles.get(id),
  map: (entries: [unknown, unknown][]) => new Map(entries),
  set: (values: unknown[]) => new Set(values),
  date: (ms: number) => new Date(ms),
  bytes: (bytes: number[]) => Buffer.from(bytes),
  regExp: ([source, flags]: [string, string]) => new RegExp(source, flags),
  object: (entries: [string, unknown][]) => Object.fromEntries(entries),
  error: ([name, fields]: [string, object]) => instanceOf(name, Object.assign(intended(new Error()), fields)),
  instance: ([name, fields]: [string, object]) => instanceOf(name, fields),
};

function instanceOf(name: string, fields: object): unknown {
  const prototype = prototypes().get(name);
  return prototype ? Object.setPrototypeOf(fields, prototype) : fields;
}

const maxDepth = 24;

function encode(value: unknown, depth: number): unknown {
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return value;
    case 'number':
      return Number.isFinite(value) ? value : { $$: 'number', of: String(value) };
    case 'bigint':
      return { $$: 'bigint', of: String(value) };
    case 'symbol':
      throw new TypeError('A symbol can’t be stored or sent. Use a string');
    case 'object':
      return value && encodeObject(value, depth + 1);
    case 'function':
      return encodeFunction(value);
    default:
      return { $$: 'undefined' };
  }
}

function encodeFunction(value: unknown): Tagged {
  const declared = declaredFunctions();
  if (running().stage === 'declaring' && value !== lostFunction && !declared.includes(value)) declared.push(value);
  return declared.includes(value) ? { $$: 'declared', of: declared.indexOf(value) } : { $$: 'function' };
}

function encodeObject(value: object, depth: number): unknown {
  if (depth > maxDepth)
    throw new TypeError('A value contains itself, or is nested too deeply. Refer to other objects by an id');
  if (Array.isArray(value)) {
    const items = [...(value as unknown[])];
    if (items.every(Number.isFinite)) return items;
    for (let index = 0; index < items.length; index++)
      if (typeof items[index] !== 'string') items[index] = encode(items[index], depth);
    return items;
  }
  const tagged = tagOf(value);
  if (tagged) return { $$: tagged.$$, of: encode(tagged.of ?? null, depth) };
  const fields = Object.create(null) as Record<string, unknown>;
  for (const key of Object.keys(value)) fields[key] = encode((value as typeof fields)[key], depth);
  return fields;
}

function tagOf(value: object): Tagged | undefined {
  if (idOf(value)) return { $$: 'participant', of: idOf(value) };
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === Object.prototype || prototype === null)
    return '$$' in value ? { $$: 'object', of: Object.entries(value) } : undefined;
  if (value instanceof Promise) {
    packedPromises().add(value);
    return { $$: 'promise' };
  }
  if (value instanceof Map) return { $$: 'map', of: [...value] };
  if (value instanceof Set) return { $$: 'set', of: [...value] };
  if (value instanceof Date) return { $$: 'date', of: value.getTime() };
  if (value instanceof Uint8Array) return { $$: 'bytes', of: [...value] };
  if (value instanceof RegExp) return { $$: 'regExp', of: [value.source, value.flags] };
  if (value instanceof WeakMap || value instanceof WeakSet || ('next' in value && Symbol.toStringTag in value))
    throw new TypeError(
      'Claims can’t see inside a generator or a weak collection. Use a counter, a Map or a Set in a field',
    );
  const name = (value.constructor as { name: string } | undefined)?.name ?? '';
  const fields: Record<string, unknown> = { ...value };
  // Such a function is usually bound to this instance, and would ignore a copy.
  for (const key in fields) if (typeof fields[key] === 'function') fields[key] = lostFunction;
  prototypes().set(name, prototype);
  if (value instanceof Error)
    return { $$: 'error', of: [name, { ...fields, name: value.name, message: value.message }] };
  return { $$: 'instance', of: [name, fields] };
}

export function pack(value: unknown): string {
  const json = JSON.stringify(encode(value, 0));
  running().turn.packed += json.length;
  return json;
}

const has = (json: string, kind: Tagged['$$']): boolean => json.includes(`{"$$":"${kind}"`);

/** Functions and promises belong to one process, so only their places are packed. */
export const hasCode = (json: string): boolean => has(json, 'function') || has(json, 'promise');

export function packMessage(value: unknown): string {
  const json = pack(value);
  if (has(json, 'promise')) throw new TypeError(notAwaited);
  if (has(json, 'function') || has(json, 'declared'))
    throw new TypeError(
      'A function can’t be sent in a message. Send plain values, or a participant whose method can be called',
    );
  return json;
}

export function unpack(json: string): unknown {
  if (!json.includes('"$$"')) return JSON.parse(json);
  return JSON.parse(json, (_, value: Partial<Tagged> | null) =>
    value?.$$ ? (revivers[value.$$] as (content: unknown) => unknown)(value.of) : value,
  );
}

/** A value with code in it can't be copied, and is returned as it is. */
export function copyOf(value: unknown): unknown {
  const json = pack(value);
  return hasCode(json) ? value : unpack(json);
}
