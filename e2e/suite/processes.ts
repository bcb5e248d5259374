/** Starts a command, lowers its priority and stops it, always together with the processes that it starts. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

/**
 * At 5, a process gets a third of the processor time of a normal one. That lets the waiting lane go first. At 10 it would get a tenth,
 * and any other busy program on the machine would starve the computing lane until its tests time out.
 */
const niceness = 5;
const lookForSessionsMs = 2000;

export interface Launch {
  env: Readonly<Record<string, string>>;
  yields: boolean;
  /** Interrupts it, as Ctrl-C would. */
  signal: AbortSignal;
  /** Receives standard output and standard error. */
  onLine: (line: string) => void;
}

/** @returns whether the shell command exited with 0. */
export async function runCommand(command: string, { env, yields, signal, onLine }: Launch): Promise<boolean> {
  const stdio: ['ignore', 'pipe', 'pipe'] = ['ignore', 'pipe', 'pipe'];
  const options = { env: { ...process.env, ...env }, stdio };
  // Not detached: in a session of its own, its priority would mean nothing to the other lane (see `lowerSessions`).
  // Through `nice`, since a shell may start its first child before `setPriority` reaches it.
  const child =
    yields && process.platform !== 'win32'
      ? spawn('nice', ['-n', String(niceness), 'sh', '-c', command], options)
      : spawn(command, { ...options, shell: true });
  await once(child, 'spawn');
  const pid = child.pid!;
  for (const stream of [child.stdout, child.stderr]) createInterface(stream).on('line', onLine);
  const lowering =
    yields && process.platform === 'linux' ? setInterval(lowerSessions, lookForSessionsMs, pid) : undefined;
  const stop = () => interrupt(pid);
  signal.addEventListener('abort', stop);
  const [exit] = (await once(child, 'close')) as [number | null];
  signal.removeEventListener('abort', stop);
  clearInterval(lowering);
  return exit === 0;
}

/**
 * With autogroups, Linux shares the processors equally among sessions and applies `nice` only within each. Playwright starts every
 * browser in a new session, so that session's own weight has to be lowered. Source: sched(7), "The autogroup feature".
 */
function lowerSessions(root: number): void {
  const autogroupOf = (pid: number) => readFileSync(`/proc/${pid}/autogroup`, 'utf8');
  for (const { pid } of familyOf(root).filter(({ pid, group }) => pid === group))
    unlessGone(() => {
      const autogroup = autogroupOf(pid);
      if (autogroup !== autogroupOf(process.pid) && autogroup.endsWith(' nice 0\n'))
        writeFileSync(`/proc/${pid}/autogroup`, String(niceness));
    });
}

/** Spares the detached processes: Playwright closes its browsers itself, and a leash has to outlive its owner. */
function interrupt(root: number): void {
  const family = familyOf(root);
  const attached = family.filter(({ group }) => group === family[0]?.group);
  for (const { pid } of attached) unlessGone(() => process.kill(pid, 'SIGINT'));
}

interface Process {
  pid: number;
  parent?: number;
  group?: number;
}

/** @returns a process and then its descendants; without `ps`, only the process. */
function familyOf(root: number): Process[] {
  const { stdout, error } = spawnSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'pgid='], { encoding: 'utf8' });
  if (error) return [{ pid: root }];
  const all = [...stdout.matchAll(/(\d+) +(\d+) +(\d+)/g)].map(([, pid, parent, group]) => ({
    pid: Number(pid),
    parent: Number(parent),
    group: Number(group),
  }));
  const family = all.filter(({ pid }) => pid === root);
  for (const { pid } of family) family.push(...all.filter(({ parent }) => parent === pid));
  return family;
}

/** A process can end at any moment. Also, some kernels have no autogroups, and Linux limits how often their weights may change. */
export function unlessGone(act: () => void): void {
  try {
    act();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
  }
}
