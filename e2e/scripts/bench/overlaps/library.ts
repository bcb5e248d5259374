/**
 * Each library holds its locks in a process of its own, which ends with its input:
 *
 *   hold SERVER PATH TIMEOUT_MS READ_EVERY_MS   takes a lock in a new session; with 0, it then stays idle
 *   close                                       closes every session
 *
 * It prints `PATH holds TIME` and `PATH doubts TIME`, in milliseconds since 1970.
 */
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { curatorCommand, kazooCommand, type Command } from '../../../contenders/commands.ts';
import { announce } from '../../../servers/finding.ts';
import type { Belief } from './beliefs.ts';

export interface Habit {
  timeoutMs: number;
  readEveryMs: number;
}

export interface Holder extends Habit {
  library: string;
  path: string;
  /** Grows as the holder reports. */
  beliefs: readonly Belief[];
}

export interface Library {
  /** @throws if the process has ended. */
  hold: (server: string, habit: Habit) => Promise<Holder>;
  /** @throws if the process has ended, since its silence would count as belief. */
  closeSessions: () => void;
  stop: () => void;
}

const script = (name: string): string => join(import.meta.dirname, name);

/** Ours, and the others that are installed. */
export function findLibraries(): Map<string, Command> {
  const commands = new Map<string, Command>([['ours', { command: process.execPath, args: [script('holders.js')] }]]);
  const others = { kazoo: kazooCommand(script('holders.py')), Curator: curatorCommand(script('Holders.java')) };
  for (const [name, { found, missing }] of Object.entries(others))
    if (found) commands.set(name, found);
    else announce(missing);
  return commands;
}

export function startLibrary(library: string, { command, args }: Command): Library {
  const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const reports = new EventEmitter();
  const ended = new AbortController();
  const onEnd = () => ended.abort(new Error(`the process that holds the locks of ${library} has ended`));
  let locks = 0;
  child.on('exit', onEnd).stdin.on('error', onEnd);
  createInterface(child.stdout).on('line', (line) => {
    const [path = '', belief, atMs] = line.split(' ');
    reports.emit(path, { holds: belief === 'holds', atMs: Number(atMs) });
  });
  return {
    async hold(server, habit) {
      const path = `/${library}-${++locks}`;
      const beliefs: Belief[] = [];
      reports.on(path, (belief: Belief) => beliefs.push(belief));
      child.stdin.write(`hold ${server} ${path} ${habit.timeoutMs} ${habit.readEveryMs}\n`);
      await once(reports, path, { signal: ended.signal }).catch(() => ended.signal.throwIfAborted());
      return { ...habit, library, path, beliefs };
    },
    closeSessions() {
      ended.signal.throwIfAborted();
      reports.removeAllListeners();
      child.stdin.write('close\n');
    },
    stop: () => void child.kill('SIGKILL'),
  };
}
