/** Plays a plan with real processes, and records them as `zootrope watch --on` does. */
import { type ChildProcess, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { judgeLock } from '../../core/analysis/check/lock-findings.ts';
import { followRecordings, type Recordings } from '../../core/node/recording/recordings.ts';
import { observeServer } from '../../core/node/watch/observe-server.ts';
import { writeTrace } from '../../core/trace/ndjson.ts';
import { beatMs, type Line } from '../../core/trace/recording/line.ts';
import type { Observation } from '../../core/trace/recording/observation.ts';
import { type Plan, type Replica, type Strike, tryTimeoutMs } from './plan.ts';
import { type Bracket, type Life, type LogEntry, nowMs, type Truth } from './truth.ts';
import type { WitnessedServer } from './witnessed-server.ts';

/** A trace as `watch` would serve or save it. */
export interface Shot {
  path: string;
  ndjson: string;
  /** It was taken during the run, when the latest lines were still on their way. */
  isLive: boolean;
}

export interface Played {
  truth: Truth;
  shots: Shot[];
  /** The file of `watch --out`. */
  saved: string;
}

export interface Venue {
  /** It is stopped when the run ends. */
  server: WitnessedServer;
  /** The folder for `ZOOTROPE_RECORD`. */
  recordings: string;
  /** The URL of the service that takes the receipts, if it isn't the one that is called. */
  receipts?: string | undefined;
  /** Is called before the processes start. */
  onStart?: ((followed: Recordings) => Promise<void>) | undefined;
}

type Running = Omit<Life, 'log' | 'recordedUntilMs' | 'isPrompt'> & { child: ChildProcess; exited: Promise<unknown> };

export async function play(plan: Plan, { server, recordings, receipts, onStart }: Venue): Promise<Played> {
  const logs = mkdtempSync(join(tmpdir(), 'zootrope-logs-'));
  const service = await startService(plan, server);
  const followed = followRecordings(recordings, judgeLock);
  const observe = (line: Observation): void => {
    server.heard(line);
    followed.observe(line);
  };
  // On a starved machine, its first session can time out.
  const startObserver = () => observeServer(server.directConnectString, observe);
  const observer = plan.isObserved ? await startObserver().catch(startObserver) : undefined;
  const all: Running[] = [];
  const shots: Shot[] = [];
  const paths = plan.replicas.some(({ style }) => style === 'twoLocks') ? [plan.path, '/jobs/b'] : [plan.path];
  const shoot = (path: string, isLive: boolean) =>
    shots.push({ path, isLive, ndjson: writeTrace(followed.trace({ path })) });

  function start(replica: Replica): void {
    const { path: gate, permits, sessionTimeoutMs, pauseMs, isCareless } = plan;
    const urls = { service: service.url, receipts: isCareless ? (receipts ?? service.url) : undefined };
    const { connectString } = server;
    const settings = { ...replica, gate, permits, connectString, ...urls, sessionTimeoutMs, tryTimeoutMs, pauseMs };
    const child = spawn(
      process.execPath,
      ['--no-warnings', join(import.meta.dirname, 'replica.js'), JSON.stringify(settings)],
      {
        env: { ...process.env, ZOOTROPE_RECORD: recordings, LOGS: logs },
        stdio: ['pipe', 'inherit', 'inherit'],
      },
    );
    all.push({
      name: replica.name,
      style: replica.style,
      pid: child.pid!,
      child,
      freezes: [],
      exited: once(child, 'exit'),
    });
  }

  try {
    await onStart?.(followed);
    plan.replicas.forEach(start);
    await service.nextCall(() => all.every(({ pid }) => service.callers.has(pid)), 60_000);
    const lasting: Promise<void>[] = [];
    const struck = new Set<Running>();
    for (const strike of plan.strikes) {
      const isFit = (life: Running) =>
        !life.killed && !isFrozen(life) && !struck.has(life) && life.style !== 'wrappers';
      if (!all.some(isFit)) await Promise.all(lasting);
      if (!all.some(isFit)) break;
      const nextCaller = () => service.nextCall((pid) => all.some((life) => life.pid === pid && isFit(life)), 3000);
      const pid = await (strike.isAimed ? aim(nextCaller, logs) : nextCaller());
      const caller = all.find((life) => life.pid === pid) ?? all.find(isFit)!;
      const other = all.find((life) => life !== caller && !life.killed && !struck.has(life));
      const target = strike.target === 'other' && other && service.callers.has(other.pid) ? other : caller;
      struck.add(target);
      lasting.push(inflict(strike, target, { server, service, start }).then(() => void struck.delete(target)));
      await sleep(strike.thenMs);
      if (strike === plan.strikes[0]) shoot(paths[0]!, true);
    }
    await Promise.all(lasting);
    if (plan.leastCalls > 0) await service.nextCall(() => service.callCount() >= plan.leastCalls, 10_000);
    const awake = all.filter((life) => !isFrozen(life));
    for (const { child } of awake) child.stdin!.end();
    await Promise.all(awake.map(({ exited }) => exited));
    const crashed = awake.find(({ child, killed }) => !killed && child.exitCode !== 0);
    if (crashed) throw new Error(`seed ${plan.seed}: ${crashed.name} has exited with ${crashed.child.exitCode}`);
    await server.untilVacant();
    await observer?.close();
    const closingMs = nowMs();
    followed.close();
    const closed: Bracket = [closingMs, nowMs()];
    for (const path of paths) shoot(path, false);
    const lives = all.map((life) => lifeOf(life, logs, recordings));
    const saved = writeTrace(followed.trace({ everyLock: true }));
    return { truth: { lives, ...server.records(), closed }, shots, saved };
  } finally {
    for (const { child } of all) child.kill('SIGKILL');
    followed.close();
    await observer?.close();
    await Promise.all([server.stop(), service.close()]);
    rmSync(logs, { recursive: true });
  }
}

const isFrozen = ({ freezes, killed }: Running): boolean => !killed && freezes.at(-1)?.toMs === Infinity;

/** In this time, the recording's reader looks at every process at least once. */
const lookMs = 210;

interface Surroundings {
  server: WitnessedServer;
  service: Awaited<ReturnType<typeof startService>>;
  start: (replica: Replica) => void;
}

/** Resolves when the fault is over. */
async function inflict(
  { kind, forMs }: Strike,
  life: Running,
  { server, service, start }: Surroundings,
): Promise<void> {
  const session = server.liveSessionOf(life.name);
  if (kind === 'freeze' || kind === 'stutter') {
    const freeze = await freezeFor(forMs, life);
    freeze.toMs = nowMs();
    life.child.kill('SIGCONT');
  } else if (kind === 'endlessFreeze') await freezeFor(forMs, life);
  else if (kind === 'fatalFreeze') {
    await freezeFor(forMs - lookMs, life);
    const aliveMs = nowMs();
    await sleep(lookMs);
    await kill(life, aliveMs);
  } else if (kind === 'kill' || kind === 'restart') {
    await kill(life, nowMs());
    if (kind === 'restart') start(life);
  } else if (kind === 'outage') await service.failFor(forMs);
  else if (session === undefined) return;
  else if (kind === 'expire') server.expire!(session);
  else if (kind === 'lostReply') server.network.loseReply(session);
  else if (kind === 'cut') server.network.disconnect(session);
  else {
    server.network.hold(session);
    await sleep(forMs);
    server.network.release(session);
  }
}

/** On a busy machine, a caller may have given up before the service gets its call. @returns the last, if none is fit. */
async function aim(nextCaller: () => Promise<number | undefined>, logs: string): Promise<number | undefined> {
  for (let left = 5; ; left--) {
    const pid = await nextCaller();
    if (pid === undefined) return undefined;
    while (isBusy(pid)) await sleep(1);
    const last = linesIn<LogEntry>(logs, pid).findLast(({ type }) => type === 'tries' || type === 'tried');
    if (left === 0 || (last?.type === 'tries' && !isBusy(pid))) return pid;
  }
}

/** Limitation: only Linux tells. Source: proc_pid_wchan(5). */
function isBusy(pid: number): boolean {
  const [stat, wchan] = ['stat', 'wchan'].map((name) => {
    return existsSync(`/proc/${pid}/${name}`) ? readFileSync(`/proc/${pid}/${name}`, 'utf8') : '';
  });
  return /\) [RD] /.test(stat!) || wchan!.includes('futex');
}

/** Leaves the process frozen. */
async function freezeFor(forMs: number, { child, freezes }: Running): Promise<Life['freezes'][number]> {
  child.kill('SIGSTOP');
  const freeze = { fromMs: nowMs(), toMs: Infinity };
  freezes.push(freeze);
  await sleep(forMs);
  return freeze;
}

async function kill(life: Running, aliveMs: number): Promise<void> {
  life.killed = [aliveMs, Infinity];
  life.child.kill('SIGKILL');
  await life.exited;
  life.killed = [aliveMs, nowMs()];
}

/** A service that is sometimes slow and often fails. A caller puts its process id in the URL. Receipts go to the ensemble's checks. */
async function startService({ nextAnswer }: Plan, { ensemble }: WitnessedServer) {
  const calls = new EventEmitter();
  const callers = new Set<number>();
  let [outages, callCount] = [0, 0];
  const server = createServer(({ method, url, headers }, response) => {
    if (method === 'POST') {
      void ensemble?.called({ method, path: url!, client: String(headers['zootrope-client']) });
      return void response.end();
    }
    const { status, afterMs } = outages > 0 ? { status: 503, afterMs: 5 } : nextAnswer();
    setTimeout(() => response.writeHead(status).end(), afterMs);
    callCount++;
    callers.add(Number(url!.slice(1)));
    calls.emit('call', Number(url!.slice(1)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    callers,
    callCount: (): number => callCount,
    /**
     * Waits for a call that meets a condition. On a starved machine, sessions may expire before anybody gets to call. The run then goes
     * on without that call, since its picture has to be true all the same.
     *
     * @returns the caller's process id, or undefined after `withinMs`.
     */
    nextCall: (isFit: (pid: number) => boolean, withinMs: number) =>
      new Promise<number | undefined>((resolve) => {
        const timer = setTimeout(end, withinMs);
        const onCall = (pid: number): void => (isFit(pid) ? end(pid) : undefined);
        function end(pid?: number): void {
          clearTimeout(timer);
          calls.off('call', onCall);
          resolve(pid);
        }
        calls.on('call', onCall);
      }),
    async failFor(ms: number): Promise<void> {
      outages++;
      await sleep(ms);
      outages--;
    },
    async close(): Promise<void> {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}

function lifeOf({ child: _, exited: __, ...life }: Running, logs: string, recordings: string): Life {
  const noted = linesIn<Omit<LogEntry, 'at'> & { sinceMs: number }>(logs, life.pid);
  const log = noted.map(({ sinceMs, ...entry }, at): LogEntry => {
    const next = noted.slice(at).find(({ type }) => type === 'turn' || type === 'beat');
    return { ...entry, at: [sinceMs, next?.sinceMs ?? life.killed?.[1] ?? Infinity] };
  });
  const lines = linesIn<Line>(recordings, life.pid);
  const isPrompt = lines.some((line) => line.kind === 'process' && line.isPrompt);
  const sends = lines.filter((line) => line.kind === 'step' && line.effects.some(({ type }) => type === 'send'));
  const recordedUntilMs = Math.max(0, ...lines.map(({ at }) => at));
  const freezes = joinedFreezes(life.freezes, lines);
  return { ...life, log, freezes, isPrompt, recordedUntilMs, recordedSendsMs: sends.map(({ at }) => at) };
}

/** A process that is stopped again as soon as it is continued may not have run in between, and then the two stops are one freeze. */
function joinedFreezes(stops: Life['freezes'], lines: readonly Line[]): Life['freezes'] {
  const freezes: Life['freezes'] = [];
  for (const stop of stops) {
    const last = freezes.at(-1);
    const isAtOnce = last && stop.fromMs - last.toMs < beatMs;
    if (isAtOnce && !lines.some(({ at }) => last.toMs <= at && at < stop.toMs)) last.toMs = stop.toMs;
    else freezes.push({ ...stop });
  }
  return freezes;
}

/** @returns the whole lines of a process's files. */
function linesIn<Parsed>(folder: string, pid: number): Parsed[] {
  return readdirSync(folder)
    .filter((file) => parseInt(file) === pid)
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').split('\n').slice(0, -1))
    .map((line) => JSON.parse(line) as Parsed);
}
