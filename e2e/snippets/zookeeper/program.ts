/**
 * A snippet's process. What its application does, it says in a line on standard output. A line that ends in " ?" waits for
 * an answer on standard input, so the test decides how long the work takes.
 */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { vi } from 'vitest';
import { fourLetterWord } from '../../servers/four-letter-word.ts';
import { leash } from '../../servers/leash.ts';
import { network, type Network } from './network.ts';

export interface Program {
  network: Network;
  /** Without the question marks. */
  said: string[];
  /** Its standard error. */
  complaints: string[];
  /** Waits until it has said something that begins so. @returns the rest of that line. */
  says: (words: string) => Promise<string>;
  /** Does nothing unless it is waiting for an answer. */
  answer: (words?: string) => void;
  /** Answers whatever it asks until it says this. */
  goesOnUntil: (words: string) => Promise<string>;
  kill: (signal: NodeJS.Signals) => void;
  /** Its latest. */
  session: () => string;
  /** Whether the server still knows that session. */
  hasSession: () => Promise<boolean>;
  stop: () => void;
}

/** @returns the first result that is truthy. */
export function until<T>(look: () => T | Promise<T>): ReturnType<typeof vi.waitUntil<T>> {
  return vi.waitUntil(look, { timeout: 60_000, interval: 50 });
}

export async function startProgram(
  [command = '', ...args]: readonly string[],
  server: string,
  chroot: string,
  sessionMs: number,
): Promise<Program> {
  const between = await network(server);
  const env = { ...process.env, HOSTS: between.hostPort + chroot, SESSION_MS: String(sessionMs) };
  const child = spawn(command, args, { env });
  // One that is stopped would outlive us.
  const letGo = leash('kill -9 "$1"', String(child.pid));
  const [said, complaints]: [string[], string[]] = [[], []];
  let isAsking = false;
  child.stdin.on('error', () => undefined);
  createInterface(child.stderr).on('line', (line) => complaints.push(line));
  createInterface(child.stdout).on('line', (line) => {
    isAsking ||= line.endsWith(' ?');
    said.push(line.replace(/ \?$/, ''));
  });

  function answer(words = ''): void {
    if (isAsking) child.stdin.write(`${words}\n`);
    isAsking = false;
  }
  async function says(words: string, meanwhile?: () => void): Promise<string> {
    const line = await until(() => said.find((line) => line.startsWith(words)) ?? meanwhile?.());
    return String(line).slice(words.length).trim();
  }
  const session = () => [...between.sessions].at(-1) ?? 'none';

  return {
    network: between,
    said,
    complaints,
    says,
    answer,
    goesOnUntil: (words) => says(words, answer),
    kill: (signal) => void child.kill(signal),
    session,
    async hasSession() {
      // What follows the sessions still names one that has just ended.
      const [sessions = ''] = (await fourLetterWord(server, 'dump')).split('ephemeral nodes dump');
      return sessions.includes(session());
    },
    stop() {
      child.kill('SIGKILL');
      letGo();
      between.close();
    },
  };
}
