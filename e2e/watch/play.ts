/** Plays a plan with real processes on the embedded ensemble, and records them as `zootrope watch --on` does. */
import { type ChildProcess, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { followRecordings } from '../../core/node/recording/recordings.ts';
import { observeServer } from '../../core/node/watch/observe-server.ts';
import { writeTrace } from '../../core/trace/ndjson.ts';
import { beatMs, type Line } from '../../core/trace/recording/line.ts';
import type { Observation } from '../../core/trace/recording/observation.ts';
import { type Plan, type Replica, sessionTimeoutMs, type Strike, tryTimeoutMs } from './plan.ts';
import { type Life, type LogEntry, nowMs, type Truth } from './truth.ts';
import { type WitnessedServer, witnessedServer } from './witnessed-server.ts';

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
}

type Running = Omit<Life, 'log' | 'recordedUntilMs' | 'isPrompt'> & { child: ChildProcess; exited: Promise<unknown> };

/** @param recordings the folder for `ZOOTROPE_RECORD`. */
export async function play(plan: Plan, recordings: string): Promise<Played> {
  const logs = mkdtempSync(join(tmpdir(), 'zootrope-logs-'));
  const [server, service] = [await witnessedServer(), await startService(plan)];
  const followed = followRecordings(recordings);
  const observe = (line: Observation): void => {
    server.heard(line);
    followed.observe(line);
  };
  // On a starved machine, its first session can time out.
  const observer = await observeServer(server.connectString, observe).catch(() =>
    observeServer(server.connectString, observe),
  );
  const all: Running[] = [];
  const shots: Shot[] = [];
  const paths = plan.replicas.some(({ style }) => style === 'twoLocks') ? ['/jobs/a', '/jobs/b'] : ['/jobs/a'];
  const shoot = (path: string, isLive: boolean) =>
    shots.push({ path, isLive, ndjson: writeTrace(followed.trace({ path })) });

  function start(replica: Replica): void {
    const times = [sessionTimeoutMs, tryTimeoutMs, plan.pauseMs].map(String);
    const args = [replica.style, replica.name, server.connectString, service.url, ...times];
    const child = spawn(process.execPath, ['--no-warnings', join(import.meta.dirname, 'replica.js'), ...args], {
      env: { ...process.env, ZOOTROPE_RECORD: recordings, LOGS: logs },
      stdio: ['pipe', 'inherit', 'inherit'],
    });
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
    plan.replicas.forEach(start);
    await service.nextCall(() => all.every(({ pid }) => service.callers.has(pid)), 20_000);
    const lasting: Promise<void>[] = [];
    const struck = new Set<Running>();
    for (const strike of plan.strikes) {
      const isFit = (life: Running) => !life.killed && !struck.has(life) && life.style !== 'wrappers';
      if (!all.some(isFit)) await Promise.all(lasting);
      if (!all.some(isFit)) break;
      const pid = await service.nextCall((caller) => all.some((life) => life.pid === caller && isFit(life)), 3000);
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
    for (const { child } of all) child.stdin!.end();
    await Promise.all(all.map(({ exited }) => exited));
    const crashed = all.find(({ child, killed }) => !killed && child.exitCode !== 0);
    if (crashed) throw new Error(`seed ${plan.seed}: ${crashed.name} has exited with ${crashed.child.exitCode}`);
    await server.untilVacant();
    await observer.close();
    for (const path of paths) shoot(path, false);
    const lives = all.map((life) => lifeOf(life, logs, recordings));
    return { truth: { lives, ...server.records() }, shots };
  } finally {
    for (const { child } of all) child.kill('SIGKILL');
    followed.close();
    await observer.close();
    await Promise.all([server.stop(), service.close()]);
    rmSync(logs, { recursive: true });
  }
}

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
    life.child.kill('SIGSTOP');
    const fromMs = nowMs();
    await sleep(forMs);
    life.freezes.push({ fromMs, toMs: nowMs() });
    life.child.kill('SIGCONT');
  } else if (kind === 'kill' || kind === 'restart') {
    const sentMs = nowMs();
    life.killed = [sentMs, Infinity];
    life.child.kill('SIGKILL');
    await life.exited;
    life.killed = [sentMs, nowMs()];
    if (kind === 'restart') start(life);
  } else if (kind === 'outage') await service.failFor(forMs);
  else if (session === undefined) return;
  else if (kind === 'expire') server.expire(session);
  else if (kind === 'lostReply') server.network.loseReply(session);
  else if (kind === 'cut') server.network.disconnect(session);
  else {
    server.network.hold(session);
    await sleep(forMs);
    server.network.release(session);
  }
}

/** A service that is sometimes slow and often fails. A caller puts its process id in the URL. */
async function startService({ nextAnswer }: Plan) {
  const calls = new EventEmitter();
  const callers = new Set<number>();
  let [outages, callCount] = [0, 0];
  const server = createServer(({ url }, response) => {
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
