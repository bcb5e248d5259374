/** Blocks the ways out of the process, and catches errors that would end it. Each spoils the run, whatever the code catches. */
import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import http2 from 'node:http2';
import net from 'node:net';
import { isPromise } from 'node:util/types';
import { runInThisContext } from 'node:vm';
import threads from 'node:worker_threads';
import { realWork } from './real-work.ts';
import { divert, serviceUrl, type Diverted, type CodeSandbox } from './sandbox.ts';
import { scopeOf, within, wrap, type GlobalPatch } from './scope.ts';
import { globalDispatchers } from './supported-options.ts';
import { describeThrown } from './thrown.ts';

function forbid(owner: object, names: readonly string[], reason: string): GlobalPatch[] {
  return names.map((name) =>
    divert(owner, name, ({ sandbox }) => {
      sandbox.fail(reason);
      throw new Error(reason);
    }),
  );
}

const methods = (owner: object, pattern: RegExp): string[] =>
  Object.getOwnPropertyNames(owner).filter((name) => pattern.test(name));

/** Logging is harmless, whatever I/O and timers the test runner needs for it. */
const outside = ({ real }: Diverted): unknown => within(undefined, real);

function useSocket({ sandbox, self, real }: Diverted): unknown {
  if (self === process.stdout || self === process.stderr) return real();
  sandbox.fail(
    'your code uses a socket, which was blocked; only the global fetch, node:http and node:https reach the service, so use startService',
  );
  return (self as net.Socket).destroy();
}

function postMessage({ sandbox, self, real }: Diverted): unknown {
  const isHarmless = sandbox.work.sentMessage() || self === process || self === threads.parentPort;
  return isHarmless ? real() : sandbox.fail(realWork('uses a worker or a message port'));
}

/** They may have open connections. */
function guardDispatchers(): GlobalPatch[] {
  const reason =
    'your code uses undici or a fetch saved before the run, which was blocked; create the client inside the function that you give tryCalls, with the global fetch and no dispatcher, or use startService';
  return globalDispatchers().map((dispatcher) => divert(dispatcher, 'dispatch', ({ sandbox }) => sandbox.fail(reason)));
}

/** A queue's loop that began before the run is on the real clock, and shows only by using our address. */
function guardStrayFetch(sandbox: CodeSandbox): GlobalPatch {
  return wrap<typeof fetch>(globalThis, 'fetch', {
    apply(real, _, [input, init]: Parameters<typeof fetch>) {
      const url = input instanceof Request ? input.url : String(input);
      if (scopeOf() || !URL.canParse(url) || new URL(url).host !== serviceUrl.host) return real(input, init);
      sandbox.fail(
        'a request comes from work that began before the run; start it inside the function that you give tryCalls',
      );
      return new Promise(() => {});
    },
  });
}

const uncaughtEvents = new Map([
  ['uncaughtException', 'throws in a callback'],
  ['unhandledRejection', 'leaves a rejection unhandled'],
]);

/** Jest gives tests a copy of `process`, on which Node emits nothing. */
const realProcess = runInThisContext('process') as NodeJS.Process;

const catchUncaught = wrap<(...args: unknown[]) => boolean>(realProcess, 'emit', {
  apply(emit, self, args: [string, unknown, unknown]) {
    const [event, error, promise] = args;
    const what = uncaughtEvents.get(event);
    const scope = what && scopeOf(isPromise(promise) ? promise : undefined);
    if (!scope) return emit.apply(self, args);
    scope.sandbox.fail(`your code ${what}: ${describeThrown(error)}`);
    return true;
  },
});

export function guardPatches(sandbox: CodeSandbox): GlobalPatch[] {
  const subtle = Object.getPrototypeOf(crypto.subtle) as object;
  return [
    ...['connect', 'write', '_write', '_writev'].map((name) => divert(net.Socket.prototype, name, useSocket)),
    ...guardDispatchers(),
    ...forbid(
      http2,
      ['connect'],
      'your code uses HTTP/2, which the service doesn’t speak; switch the client to HTTP/1.1',
    ),
    ...forbid(net.Server.prototype, ['listen'], realWork('starts a server')),
    ...forbid(dgram.Socket.prototype, ['bind', 'connect', 'send'], realWork('uses UDP')),
    ...[dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype].flatMap((owner) =>
      forbid(owner, methods(owner, /^(lookup|resolve|reverse)/), realWork('uses DNS')),
    ),
    ...forbid(childProcess.ChildProcess.prototype, ['spawn'], realWork('starts a process')),
    ...forbid(childProcess, methods(childProcess, /Sync$/), realWork('starts a process')),
    ...forbid(threads, ['Worker'], realWork('uses a worker')),
    ...forbid(subtle, methods(subtle, /^(?!constructor)/), realWork('uses the thread pool (crypto.subtle)')),
    ...forbid(process, ['exit'], 'your code calls process.exit'),
    divert(threads.MessagePort.prototype, 'postMessage', postMessage),
    divert(process, '_send', postMessage),
    ...['log', 'info', 'debug', 'warn', 'error'].map((name) => divert(console, name, outside)),
    ...[process.stdout, process.stderr].map((stream) => divert(stream, 'write', outside)),
    divert(fs, 'write', (use, fd: number) => (fd === 1 || fd === 2 ? outside(use) : use.real())),
    guardStrayFetch(sandbox),
    catchUncaught,
    // Node would report a microtask's error after leaving its scope.
    divert(globalThis, 'queueMicrotask', (_, task: () => void) => void Promise.resolve().then(task)),
  ];
}
