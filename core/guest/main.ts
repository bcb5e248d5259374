/**
 * This folder runs inside QuickJS, beside a reader's code. build-core.js bundles it, and core/sandbox calls these exports.
 * The guest is given no function of the host: events come in as JSON text, and effects go out as JSON text.
 */

import { programLimits, type ProcessSetup, type ProgramEvent } from '../machines/program/protocol.ts';
import { HeldLock, warnedPaths } from '../node/client/lock.ts';
import { ArgumentError, refuseOwnFields } from '../node/client/valid-options.ts';
import { omitReasons } from '../node/client/zookeeper-error.ts';
import { guestClient, type GuestClient } from './client.ts';
import { crash, discard, logMistake, noteCaught, noteThrown, runCallback, textOf, watched } from './errors.ts';
import { installGlobals } from './globals.ts';
import { harden } from './harden.ts';
import { services } from './services.ts';
import {
  act,
  beginTurn,
  current,
  emit,
  endTurn,
  enterLine,
  exit,
  noteCondition,
  resumeLine,
  type GuestProcess,
} from './turn.ts';

/** What core/sandbox/instrument.ts makes the code call. */
const markers = {
  line: enterLine,
  resume<T>(line: number, value: T): T {
    resumeLine(line);
    return value;
  },
  call<T>(line: number, name: string, lastArgument: T): T {
    resumeLine(line);
    current.call = name;
    return lastArgument;
  },
  condition: noteCondition,
  caught: noteCaught,
  thrown: noteThrown,
  discard,
  discarding(callback: unknown): unknown {
    if (typeof callback !== 'function') return callback;
    return function (this: unknown, ...given: unknown[]): unknown {
      return discard(watched(() => callback.apply(this, given) as unknown));
    };
  },
};

type Compiled<Result> = (marks: typeof markers, variables: object) => Result;

interface RunningProcess extends GuestProcess {
  client?: GuestClient | undefined;
  stage: 'idle' | 'due' | 'started';
  /** The store's variable of that name. */
  memory: { highest: unknown };
}

const processes = new Map<number, RunningProcess>();
let program: { code: Compiled<Promise<unknown>>; store: Compiled<unknown> };

installGlobals();
refuseOwnFields();
omitReasons();
harden([markers, ArgumentError, HeldLock]);

export function load(code: typeof program.code, store: typeof program.store): void {
  program = { code, store };
}

/** Begins a turn. @param json the event; in a process's first turn, with its `setup`. */
export function deliver(id: number, json: string): void {
  const { setup, event } = JSON.parse(json) as { setup?: ProcessSetup; event: ProgramEvent };
  if (setup) processes.set(id, newProcess(setup, event.nowMs));
  const process = processes.get(id)!;
  beginTurn(process, event.nowMs);
  // All processes and runs share it, so a warning would depend on what ran before.
  warnedPaths.clear();
  if (setup?.zk) process.client = guestClient(setup.zk);
  if (process.isAlive) dispatch(process, event);
  if (process.isAlive && process.stage === 'due' && process.client?.isConnected() !== false) start(process);
}

/** Ends the turn, after the host has run the promise callbacks. */
export function finish(): string {
  logMistake();
  const json = JSON.stringify({ ...endTurn(), hasMistake: current.mistake && true });
  if (json.length <= programLimits.outputPerTurn) return json;
  return JSON.stringify({ exceeded: { line: current.line, message: 'This sends too much data at once.' } });
}

export function currentLine(): string {
  return String(current.line);
}

export function forgetProcesses(): void {
  processes.clear();
}

function newProcess(setup: ProcessSetup, nowMs: number): RunningProcess {
  return {
    setup,
    bornMs: nowMs,
    nowMs,
    line: 1,
    call: '',
    isAlive: true,
    counts: { points: 0, ids: 0, jobs: 0, logs: 0, mistakes: 0, turnsAtOnce: 0 },
    pending: new Map(),
    timers: new Map(),
    labels: new Map(),
    stage: 'idle',
    memory: { highest: 0 },
  };
}

function dispatch(process: RunningProcess, event: ProgramEvent): void {
  switch (event.type) {
    case 'start':
      if (process.stage === 'idle') process.stage = 'due';
      return;
    case 'giveUp':
      emit({ type: 'gaveUp' });
      return exit();
    case 'write':
      return runCallback(() => decide(process, event));
  }
  const id = (event.type === 'worked' ? event['id'] : (event['call'] ?? event['write'])) as string | undefined;
  if (id === undefined) return process.client?.receive(event);
  const callback = process.pending.get(id);
  process.pending.delete(id);
  callback?.(event);
}

function start(process: RunningProcess): void {
  process.stage = 'started';
  const { values, services: names = [] } = process.setup;
  const variables = {
    ...values,
    ...Object.fromEntries(names.map((name) => [name, services[name](process.client?.zk)])),
    zk: process.client?.zk,
  };
  program.code(markers, variables).then((value) => {
    process.call = 'return';
    act({ type: 'returned', value: value === undefined ? null : textOf(value) });
  }, crash);
}

function decide({ memory }: RunningProcess, { token }: ProgramEvent): void {
  const isAccepted = program.store(markers, { token, memory }) !== false;
  emit({ type: 'decided', isAccepted, highest: Number(memory.highest) || 0 });
}
