/**
 * What becomes of sessions when servers fail: in the simulated ensemble, and in three of Apache ZooKeeper whose
 * processes are killed and stopped at the same moments. `server-3` is the one that leads at first.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startEnsemble, type Member, type RunningEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { asks, header, sessions, toldBy } from '../../machines/fixtures/sessions.ts';
import type { Fault } from '../../simulator/scenario/faults.ts';
import type { Cue, Scenario } from '../../simulator/scenario/scenario.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import type { Trace, Typed } from '../../trace/record.ts';
import type { Request } from '../../zk/messages.ts';
import { runLive } from './run-live.ts';
import { readConnectString } from '../wire/servers.ts';

/** Short, so that syncLimit, five of them, is a second. */
const tickTimeMs = 200;
/** Longer than the time between two writes, so that one is pending when a real server dies. */
const frozenBeforeKillMs = 60;
/** A server takes a second to start, but much longer on a busy machine. */
const restartLimitMs = 120_000;
let ensemble: RunningEnsemble;

function simulated(scenario: Scenario): Promise<Trace> {
  const settings = { ...scenario, ensemble: { servers: 3, tickTimeMs } } as const;
  return Promise.resolve(simulate({ header: header('sim'), scenario: settings }));
}

/** The faults are done to processes; the trace does not tell of them. */
async function live(scenario: Scenario): Promise<Trace> {
  const leader = await ensemble.leader();
  const members = [...ensemble.members.filter((member) => member !== leader), leader];
  const faults = scenario.faults.map(async (fault) => {
    const member = members[Number('process' in fault ? fault.process.slice(-1) : 0) - 1]!;
    await Promise.all([
      delay(fault.fromMs).then(() => begin(fault, member)),
      delay(fault.toMs).then(() => end(fault, member)),
    ]);
  });
  try {
    const servers = readConnectString(members.map(({ hostPort }) => hostPort).join(',')).servers;
    return await runLive({
      header: header('live'),
      scenario: { ...scenario, faults: [] },
      servers,
      giveUpAfterMs: restartLimitMs,
      until: (trace) => () => answerAfterRestart(trace) !== undefined,
    });
  } finally {
    // A run ends early if it fails, and the next one needs every server.
    await Promise.all(faults);
    await Promise.all(members.map((member) => member.serving()));
  }
}

async function begin({ type }: Fault, member: Member): Promise<void> {
  member.kill('SIGSTOP');
  if (type !== 'kill') return;
  await delay(frozenBeforeKillMs);
  member.kill('SIGKILL');
}

function end({ type }: Fault, member: Member): unknown {
  return type === 'kill' ? member.start() : member.kill('SIGCONT');
}

let made = 0;
const fresh = () => `/failover-${process.pid}-${++made}`;
const create = (path: string, mode: 'persistent' | 'ephemeral'): Request => ({ op: 'create2', path, data: '', mode });
const onFollower = { timeoutMs: 4000, servers: 3, order: [0, 1, 2] };
const onLeader = { timeoutMs: 4000, servers: 3, order: [2, 0, 1] };

const told = (trace: Trace, name: string) =>
  toldBy(trace, name).filter(({ effect }) => ['connected', 'suspended', 'expired'].includes(effect.type));
const types = (trace: Trace, name: string) => told(trace, name).map(({ effect }) => effect.type);

function replies(trace: Trace, name: string): Map<string, { atMs: number; effect: Typed }[]> {
  const byId = new Map<string, { atMs: number; effect: Typed }[]>();
  for (const effect of toldBy(trace, name)) {
    const id = String(effect.effect['id']);
    if (effect.effect.type === 'replied') byId.set(id, [...(byId.get(id) ?? []), effect]);
  }
  return byId;
}

/** The first reply that a server gave to Ana's repeated request. */
function answerAfterRestart(trace: Trace): Typed | undefined {
  return toldBy(trace, 'ana').find(
    ({ effect }) => String(effect['id']).startsWith('after restart') && effect['error'] !== 'ConnectionLoss',
  )?.effect;
}

const inOrder = (script: readonly Cue[]) => [...script].sort((a, b) => a.atMs - b.atMs);
const epochOf = (reply: Typed) => Math.floor((reply['body'] as { stat: { czxid: number } }).stat.czxid / 2 ** 32);

beforeAll(async () => {
  if (javaZooKeeper.found) ensemble = await startEnsemble({ tickTimeMs });
});
afterAll(async () => {
  if (javaZooKeeper.found) await ensemble.stop();
});

describeArms({ simulated, live }, { live: needs(javaZooKeeper) }, (name, arm) => {
  /**
   * @param scenario gets a new path for each repeat, because the last run's sessions still own their znodes.
   * @param check of a run in which each server fails when it should, and no other.
   */
  const run = (scenario: (path: string) => Scenario, check: (trace: Trace) => void) =>
    inTime(() => arm(scenario(fresh())), check, name === 'live');
  const frozenMs = name === 'live' ? frozenBeforeKillMs : 0;

  test('the leader is killed: sessions on it and on a follower are kept, and lose each pending request once', async () => {
    const clients = ['ana', 'bo'];
    const writes = Array.from({ length: 120 }, (_, at) => ({ id: `w${at}`, atMs: 1000 + 50 * at }));
    const script = (path: string) =>
      clients.flatMap((name) => [
        asks(500, name, 'own', create(`${path}-${name}`, 'ephemeral')),
        ...writes.map(({ id, atMs }) => asks(atMs, name, id, create(`${path}-${name}-${id}`, 'ephemeral'))),
        asks(8000, name, 'still own', { op: 'exists', path: `${path}-${name}`, watch: false }),
      ]);
    const faults = [{ type: 'kill', process: 'server-3', fromMs: 3000, toMs: 6000 }] as const;
    const scenario = (path: string) =>
      sessions({ ana: onFollower, bo: onLeader }, { script: inOrder(script(path)), faults, endMs: 8500 });
    const trace = await run(scenario, (trace) => clients.forEach((name) => goesOn(trace, name)));
    for (const name of clients)
      expect([...replies(trace, name).values()].filter(({ length }) => length !== 1)).toEqual([]);

    function goesOn(trace: Trace, name: string): void {
      expect(types(trace, name)).toEqual(['connected', 'suspended', 'connected']);
      const [first, suspended, again] = told(trace, name);
      expect(again!.effect['sessionId']).toBe(first!.effect['sessionId']);
      const given = replies(trace, name);
      expect(given.size).toBe(writes.length + 2);
      expect(given.get('still own')![0]!.effect['error']).toBeNull();
      const errors = new Set([...given.values()].map(([one]) => one!.effect['error']));
      expect([...errors].sort()).toEqual(['ConnectionLoss', null]);
      const done = writes.map(({ id }) => given.get(id)![0]!).filter(({ effect }) => effect['error'] === null);
      // A busy machine kills the leader late, so the scheduled time doesn't separate the epochs.
      const before = done.findLast(({ atMs }) => atMs <= suspended!.atMs)!;
      const after = done.find(({ atMs }) => atMs >= again!.atMs)!;
      expect(epochOf(after.effect)).toBe(epochOf(before.effect) + 1);
      // An election, and the wait of a client before it connects again, which is up to a second each time.
      expect(after.atMs - before.atMs).toBeGreaterThan(frozenMs + 200);
      expect(after.atMs - before.atMs).toBeLessThan(4000);
    }
  });

  test('the leader falls silent: its followers notice after syncLimit ticks, and no session expires', async () => {
    const scenario = (path: string) =>
      sessions(
        { ana: onFollower, bo: onLeader },
        {
          script: [
            asks(500, 'ana', 'own', create(path, 'ephemeral')),
            asks(500, 'bo', 'own', create(`${path}-bo`, 'ephemeral')),
            asks(7500, 'ana', 'still own', { op: 'exists', path, watch: false }),
            asks(7500, 'bo', 'still own', { op: 'exists', path: `${path}-bo`, watch: false }),
          ],
          faults: [{ type: 'pause', process: 'server-3', fromMs: 2000, toMs: 7000 }],
          endMs: 8500,
        },
      );
    await run(scenario, (trace) => {
      const suspendedMs = told(trace, 'ana').find(({ effect }) => effect.type === 'suspended')!.atMs;
      expect(suspendedMs - 2000).toBeGreaterThan(850);
      expect(suspendedMs - 2000).toBeLessThan(1500);
      for (const name of ['ana', 'bo']) {
        expect(types(trace, name)).not.toContain('expired');
        expect(replies(trace, name).get('still own')![0]!.effect['error']).toBeNull();
      }
    });
  });

  test('two of three are gone for longer than a session timeout: the session is still there afterwards', async () => {
    const gone = { type: 'kill', fromMs: 2000, toMs: 8000 } as const;
    const scenario = (path: string) =>
      sessions(
        { ana: onFollower },
        {
          script: [
            asks(500, 'ana', 'own', create(path, 'ephemeral')),
            ...Array.from({ length: restartLimitMs / 1000 }, (_, at) =>
              asks(13_000 + 1000 * at, 'ana', `after restart ${at}`, { op: 'exists', path, watch: false }),
            ),
          ],
          faults: [
            { ...gone, process: 'server-2' },
            { ...gone, process: 'server-3' },
          ],
          endMs: 13_000 + restartLimitMs,
        },
      );
    await run(scenario, (trace) => {
      expect(types(trace, 'ana')).toEqual(['connected', 'suspended', 'connected']);
      expect(told(trace, 'ana')[2]!.atMs).toBeGreaterThan(8000);
      if (name === 'simulated') expect(told(trace, 'ana')[2]!.atMs).toBeLessThan(14_000);
      expect(answerAfterRestart(trace)).toMatchObject({ error: null });
    });
  });
});
