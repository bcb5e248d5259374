/**
 * Servers and disks that stand still for a while, and what their clients notice: of Apache ZooKeeper, and of the simulated
 * ensemble. A disk that stalls is imitated by stopping the server's thread that writes the log.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { javaThreads } from '../../../e2e/servers/java-threads.ts';
import { startEnsemble, type Member } from '../../../e2e/servers/start-ensemble.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect, type ZooKeeper } from '../../node/client.ts';
import type { Fault } from '../scenario/faults.ts';
import { asks, create, run, toldBy } from './fixtures/ensemble-runs.ts';

// Long enough for a busy machine not to look like one that stands still.
const [timeoutMs, tickTimeMs, syncLimit] = [5000, 500, 6];
const longerThanSession = timeoutMs + 3 * tickTimeMs;
const longerThanSync = 2 * syncLimit * tickTimeMs;

interface Stall {
  servers: 1 | 3;
  /** Which server: one that is alone counts as the leader. */
  of: 'leader' | 'follower';
  what: 'process' | 'disk';
  forMs: number;
}

/**
 * Ana writes once through another server, if there is one, when the stall has begun; the others are with the one that stalls and
 * say nothing.
 *
 * @returns what became of the sessions of the others.
 */
type Run = (stall: Stall) => Promise<('unaware' | 'suspended' | 'expired')[]>;

const others = ['bo', 'cy', 'di'];

function outcome(told: readonly string[]): 'unaware' | 'suspended' | 'expired' {
  return told.includes('expired') ? 'expired' : told.includes('suspended') ? 'suspended' : 'unaware';
}

const simulated: Run = ({ servers, of, what, forMs }) => {
  // The one with the greatest id leads.
  const at = of === 'leader' ? servers - 1 : 0;
  const order = (first: number) => Array.from({ length: servers }, (_, index) => (first + index) % servers);
  const [process, fromMs, toMs] = [`server-${at + 1}`, 5000, 5000 + forMs];
  const fault: Fault =
    what === 'process'
      ? { type: 'pause', process, fromMs, toMs }
      : { type: 'slowDisk', process, fsyncMs: forMs, fromMs, toMs };
  const trace = run({
    ensemble: { servers, tickTimeMs, syncLimit },
    clients: {
      ana: { timeoutMs, order: order((at + 1) % servers) },
      ...Object.fromEntries(others.map((name) => [name, { timeoutMs, order: order(at) }])),
    },
    script: [asks(fromMs + 1, 'ana', 'write', create('/stall'))],
    faults: [fault],
    endMs: toMs + 5000,
  });
  return Promise.resolve(others.map((name) => outcome(toldBy(trace, name).map(({ effect }) => effect.type))));
};

async function stall(member: Member, { what, forMs }: Stall, meanwhile: () => void): Promise<void> {
  const threads = await javaThreads(member.debugPort!);
  const writer = `SyncThread:${(await member.mode()) === 'standalone' ? 0 : member.id}`;
  const late = what === 'process' ? 'NIOServerCxnFactory.SelectorThread-0' : writer;
  await threads.suspend(late);
  if (what === 'process') member.kill('SIGSTOP');
  meanwhile();
  await delay(forMs - tickTimeMs);
  // Which thread runs first after a freeze is up to the scheduler. Here it is the one that expires sessions, not the one that reads.
  if (what === 'process') member.kill('SIGCONT');
  await delay(tickTimeMs);
  await threads.resume(late);
  threads.close();
}

const real: Run = async (wanted) => {
  const { servers, of } = wanted;
  const ensemble = await startEnsemble({ servers, tickTimeMs, config: { syncLimit }, debug: true });
  const leader = await ensemble.leader();
  const follower = ensemble.members.find((member) => member !== leader);
  const [member, other = member] = of === 'leader' ? [leader, follower] : [follower!, leader];
  const ana = await connect(other.hostPort, { timeoutMs });
  const clients = await Promise.all(others.map(() => connect(member.hostPort, { timeoutMs })));
  const told = clients.map(listen);
  await stall(member, wanted, () => void ana.create('/stall').catch(() => {}));
  // A failure says whether it was the server that did not come back, or a client.
  const undecided = async () => {
    const states = clients.map(({ state }) => state).filter((state) => state !== 'connected' && state !== 'expired');
    return states.length > 0 ? { states, server: await member.mode() } : null;
  };
  await expect.poll(undecided).toBeNull();
  // A connected client still has its session: only the server can confirm that.
  await Promise.all(clients.map((client) => client.exists('/').catch(() => {})));
  await Promise.all([ana, ...clients].map((client) => client.close()));
  await ensemble.stop();
  return told.map(outcome);
};

function listen(client: ZooKeeper): string[] {
  const told: string[] = [];
  for (const type of ['suspended', 'expired'] as const) client.on(type, () => told.push(type));
  return told;
}

describeArms({ simulated, real }, { real: needs(javaZooKeeper) }, (arm, run) => {
  /** All others. */
  const become = (stall: Stall, what: string) =>
    inTime(
      () => run(stall),
      (found) => expect(found).toEqual(others.map(() => what)),
      arm === 'real',
    );

  test('a server that stood still for longer than the timeout ends living sessions before it reads what they said', async () => {
    const stood = { servers: 1, of: 'leader', what: 'process' } as const;
    await become({ ...stood, forMs: longerThanSession }, 'expired');
    await become({ ...stood, forMs: timeoutMs / 6 }, 'unaware');
  });

  test('the disk of a lone server: one write suspends everyone, and everyone keeps their session', async () => {
    const stalled = { servers: 1, of: 'leader', what: 'disk', forMs: longerThanSession } as const;
    await become(stalled, 'suspended');
  });

  test('the disk of a follower: its leader drops it, and its clients are suspended', async () => {
    const stalled = { servers: 3, of: 'follower', what: 'disk', forMs: longerThanSync } as const;
    await become(stalled, 'suspended');
  });

  test('the disk of a leader: nobody notices, for the two others are a majority', async () => {
    const stalled = { servers: 3, of: 'leader', what: 'disk', forMs: longerThanSync } as const;
    await become(stalled, 'unaware');
  });
});
