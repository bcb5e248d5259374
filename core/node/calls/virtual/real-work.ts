/** Watches the work that the code under test gives Node, which takes real time and so would lose every race with a fake timer. */
import { AsyncResource } from 'node:async_hooks';
import { clearImmediate, clearTimeout } from 'node:timers';

/** The fields of Node's async resources that show whether they are under way. */
interface NodeResource {
  _destroyed?: boolean;
  ondone?: unknown;
  cb?: unknown;
}

export const realWork = (what: string): string =>
  `your code ${what}, which can't run in virtual time; stub it, or use startService`;

/** By the type of an async resource. Synchronous zlib and crypto calls create one too, but without a callback. */
const kinds: [type: RegExp, reason: string, isUnderWay?: (resource: NodeResource) => unknown][] = [
  [/^(FSREQ|FSEVENT|STATWATCHER)/, realWork('does file I/O')],
  [/^(GETADDRINFO|GETNAMEINFO|QUERYWRAP|HTTP2STREAM)/, realWork('uses the network')],
  [/^WORKER$/, realWork('uses a worker')],
  [/^ZLIB$|REQUEST$/, realWork('uses the thread pool (zlib or crypto)'), ({ ondone, cb }) => ondone ?? cb],
  [
    /^Timeout$/,
    'your code sets a real timer, through a function saved before the run; look setTimeout up when you call it',
    ({ _destroyed }) => !_destroyed,
  ],
];

export class RealWork {
  /** Whether a module was imported, which only a first run does. */
  hasImported = false;
  /** Whether the code itself read or wrote a file. */
  hasUsedFiles = false;
  /** Questions that a module loader in another thread or process has yet to answer. */
  loaderQuestions = 0;
  readonly fileRequests = new Set<object>();
  readonly #immediates = new Set<NodeResource>();
  readonly #suspects = new Map<NodeResource, (typeof kinds)[number]>();
  readonly #fail: (reason: string) => void;

  constructor(fail: (reason: string) => void) {
    this.#fail = fail;
  }

  started(type: string, resource: object): void {
    if (type === 'TickObject' || resource instanceof AsyncResource) return;
    const kind = kinds.find(([types]) => types.test(type));
    if (type === 'Immediate') this.#immediates.add(resource);
    else if (type === 'FILEHANDLECLOSEREQ' || (kind && isLoadingModule())) {
      this.hasImported = true;
      if (type !== 'Timeout') this.fileRequests.add(resource);
    } else if (type.startsWith('FSREQ')) {
      this.hasUsedFiles = true;
      this.fileRequests.add(resource);
    } else if (kind) this.#suspects.set(resource, kind);
  }

  /** Vitest and tsx load modules by sending messages. @returns whether this is one of those. */
  sentMessage(): boolean {
    if (!isLoadingModule()) return false;
    this.loaderQuestions++;
    return (this.hasImported = true);
  }

  resumed(resource: object): void {
    this.fileRequests.delete(resource);
    const [, reason] = this.#suspects.get(resource) ?? [];
    if (reason) this.#fail(reason);
  }

  hasImmediates(): boolean {
    for (const immediate of this.#immediates) if (immediate._destroyed) this.#immediates.delete(immediate);
    return this.#immediates.size > 0;
  }

  check(): void {
    if (this.fileRequests.size > 0) this.#fail(realWork('does file I/O'));
    for (const [resource, [, reason, isUnderWay]] of this.#suspects)
      if (!isUnderWay || isUnderWay(resource)) this.#fail(reason);
      else this.#suspects.delete(resource);
  }

  /** Clears real timers, which could keep the process alive. */
  cancel(): void {
    for (const immediate of this.#immediates) clearImmediate(immediate as NodeJS.Immediate);
    for (const resource of this.#suspects.keys()) clearTimeout(resource as NodeJS.Timeout);
  }
}

/** Nothing announces an `import()`, so this looks for a loader on the stack. */
function isLoadingModule(): boolean {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 30;
  const { stack = '' } = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return /node:internal\/modules\/esm\/(load|hooks):|\b(fetchModule|resolveId)\b.*vite/.test(stack);
}
