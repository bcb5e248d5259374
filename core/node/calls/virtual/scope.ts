/**
 * Tells the code under test from everything else in the process, by following its promises and callbacks. Patched globals
 * change only for that code, so the test runner and concurrent tests keep the real clock and network.
 */
import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';

/** What the clocks show at one instant. */
export interface ClockReading {
  dateMs: number;
  /** Of `performance.now()`. */
  uptimeMs: number;
  /** Of `process.hrtime()`. */
  monotonicMs: number;
}

export interface ScopeOwner {
  patches: readonly GlobalPatch[];
  started(type: string, resource: object): void;
  resumed(resource: object): void;
  fail(reason: string): void;
  readClocks(): ClockReading;
}

export interface CodeScope {
  sandbox: ScopeOwner;
  /** The call that this work descends from. There is none during setup. */
  call?: string;
}

/** Changes one global. @returns what restores it. */
export type GlobalPatch = () => () => void;

const scopeKey = Symbol('zootrope');
type Scoped = { [scopeKey]?: CodeScope | undefined };

export function scopeOf(resource: object = executionAsyncResource()): CodeScope | undefined {
  return (resource as Scoped)[scopeKey];
}

export function within<T>(scope: CodeScope | undefined, work: () => T): T {
  return Object.assign(new AsyncResource('zootrope'), { [scopeKey]: scope }).runInAsyncScope(work);
}

let isPatched = false;
let leftover: { id: number; restore: () => void } | undefined;

/** Stays enabled after a run: if its code ever wakes again, the patches return for the length of that callback. */
const hook = createHook({
  init(_id, type, _trigger, resource: Scoped) {
    const scope = scopeOf();
    // Node reuses some resources, such as a timer that is refreshed.
    if (scope ?? resource[scopeKey]) resource[scopeKey] = scope;
    if (type !== 'PROMISE') scope?.sandbox.started(type, resource);
  },
  before(id) {
    const sandbox = scopeOf()?.sandbox;
    sandbox?.resumed(executionAsyncResource());
    if (sandbox && !isPatched) leftover = { id, restore: applyPatches(sandbox.patches) };
  },
  after(id) {
    if (leftover?.id === id) leftover.restore();
  },
});

/** @returns what restores the globals. */
export function applyPatches(patches: readonly GlobalPatch[]): () => void {
  hook.enable();
  const restores = patches.map((patch) => patch()).reverse();
  isPatched = true;
  syncBuiltinESMExports();
  return () => {
    for (const restore of restores) restore();
    [isPatched, leftover] = [false, undefined];
    syncBuiltinESMExports();
  };
}

/** @returns what restores the property. */
export function redefine(owner: object, name: string, descriptor: PropertyDescriptor): () => void {
  const before = Object.getOwnPropertyDescriptor(owner, name);
  Reflect.defineProperty(owner, name, { configurable: true, ...descriptor });
  return () => (before ? Reflect.defineProperty(owner, name, before) : Reflect.deleteProperty(owner, name));
}

export function wrap<T extends object>(owner: object, name: string, handler: ProxyHandler<T>): GlobalPatch {
  return () => {
    const real = Reflect.get(owner, name) as T | undefined;
    return real ? redefine(owner, name, { value: new Proxy(real, handler), writable: true }) : () => {};
  };
}
