/**
 * Carries a getter and its setter to another process. core/authoring/sandbox/accessor-copies.ts gives every process a
 * factory for the accessors of each object literal, so only the variables that they capture need packing.
 */

import { perProcess, running } from './process.ts';

type Getter = (this: unknown) => unknown;
type Setter = (this: unknown, value: unknown) => void;
type AccessorFactory = (...captured: unknown[]) => object;

interface CapturedVariables {
  /** The index of its factory. */
  literal: number;
  captured: unknown[];
  /** What the getter returns now, if copies of those variables would lack their methods. Claims read this instead. */
  result?: [unknown];
}

/** In order of preference: a factory's arguments, functions that every process has declared, or only its present value. */
export type AccessorContent = CapturedVariables | { get: Getter; set: Setter | undefined } | { value: unknown };

const factories = perProcess((): AccessorFactory[] => []);
const origins = new WeakMap<Getter, { literal: number; capture: () => unknown[] }>();
/** By the object that they were recreated for, since the accessors of one literal share their variables. */
const recreated = new WeakMap<object, Map<number, object>>();

// Unlike a descriptor, these allocate nothing.
const { __lookupGetter__: lookupGetter, __lookupSetter__: lookupSetter } = Object.prototype as unknown as {
  __lookupGetter__: (this: object, key: string) => Getter | undefined;
  __lookupSetter__: (this: object, key: string) => Setter | undefined;
};

export const getterOf = (owner: object, key: string): Getter | undefined => lookupGetter.call(owner, key);
export const setterOf = (owner: object, key: string): Setter | undefined => lookupSetter.call(owner, key);

export function declareAccessors(all: AccessorFactory[]): void {
  factories().push(...all);
}

export function withAccessors(literal: number, capture: () => unknown[], object: object): object {
  for (const key of Object.keys(object)) {
    const get = getterOf(object, key);
    if (get) origins.set(get, { literal, capture });
  }
  return object;
}

/** @returns undefined if the getter is from no literal, or captures code. */
export function capturedBy(get: Getter): CapturedVariables | undefined {
  const origin = origins.get(get);
  if (!origin) return undefined;
  try {
    const captured = origin.capture();
    const hasCode = captured.some((value) => typeof value === 'function' || value instanceof Promise);
    return hasCode ? undefined : { literal: origin.literal, captured };
  } catch {
    // A variable isn't initialized yet.
    return undefined;
  }
}

/** Adds no result if the getter throws, or reads the clock: that result would be out of date when a claim reads it. */
export function withResult(variables: CapturedVariables, owner: object, get: Getter): CapturedVariables {
  const process = running();
  const { points } = process.counts;
  const { line, mistake } = process;
  try {
    const result = get.call(owner);
    return process.counts.points === points ? { ...variables, result: [result] } : variables;
  } catch {
    return variables;
  } finally {
    Object.assign(process, { line, mistake });
  }
}

export function defineAccessor(owner: object, key: string, content: AccessorContent): void {
  const result = 'literal' in content && running().stage === 'judging' && content.result;
  if (result) return defineAccessor(owner, key, { value: result[0] });
  const accessor = 'literal' in content ? recreate(owner, key, content) : content;
  Object.defineProperty(owner, key, accessor as PropertyDescriptor);
}

function recreate(owner: object, key: string, { literal, captured }: CapturedVariables): object {
  const copies = recreated.get(owner) ?? new Map<number, object>();
  const copy = copies.get(literal) ?? factories()[literal]!(...captured);
  recreated.set(owner, copies.set(literal, copy));
  const get = withoutStack(getterOf(copy, key)!);
  const set = setterOf(copy, key);
  origins.set(get, origins.get(getterOf(copy, key)!)!);
  return { get, set: set && withoutStack(set) };
}

/** A factory's code comes after the design's last line. Without a stack, an error gets its line from the markers. */
function withoutStack(accessor: Setter): Getter {
  return function (value?: unknown): unknown {
    try {
      return accessor.call(this, value);
    } catch (error) {
      if (error instanceof Error) error.stack = '';
      throw error;
    }
  };
}
