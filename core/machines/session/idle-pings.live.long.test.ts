/** How often an idle client says that it lives: Apache's Java client on a real server, and its preset in simulation. */
import { spawn } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { briefJvm } from '../../../e2e/servers/java.ts';
import { relay } from '../../../e2e/servers/relay.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { describeArms } from '../../../e2e/suite/describe-arms.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { simulate } from '../../simulator/sim/simulate.ts';
import { decodeRequest } from '../../zk/decode.ts';
import { header, sessions } from '../fixtures/sessions.ts';
import { clientPresets } from './behaviour.ts';

const timeoutMs = 6000;
const pings = 4;

/** @returns when it pinged. */
function simulated(): Promise<number[]> {
  const ana = { timeoutMs, servers: 1, behaviour: clientPresets.zooKeeper38 };
  const scenario = sessions({ ana }, { script: [], endMs: (pings + 1) * timeoutMs, tickTimeMs: 1000 });
  const { records } = simulate({ header: header('sim'), scenario });
  const sent = records.filter((record) => record.kind === 'send' && record.actor === 'ana/session');
  return Promise.resolve(sent.slice(1, 1 + pings).map(({ atMs }) => atMs));
}

/** Apache's command line, which waits for a command that never comes. */
async function java(): Promise<number[]> {
  const { found } = javaZooKeeper;
  if (found?.kind !== 'java') throw new Error('no Java to run the client with');
  const server = await startZooKeeper({ server: found, tickTimeMs: 1000 });
  const tap = await relay(server.hostPort);
  const main = ['org.apache.zookeeper.ZooKeeperMain', '-server', tap.hostPort, '-timeout', String(timeoutMs)];
  const client = spawn(found.java, [...briefJvm, '-cp', found.classPath, ...main], {
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const pinged = () =>
    (tap.connections[0] ?? [])
      .slice(1)
      .filter(({ from, frame }) => from === 'client' && decodeRequest(frame).request.op === 'ping')
      .map(({ atMs }) => atMs);
  await vi.waitUntil(() => pinged().length >= pings, { timeout: 60_000, interval: 100 });
  client.kill('SIGKILL');
  tap.close();
  await server.stop();
  return pinged();
}

describeArms({ simulated, java }, { java: needs(javaZooKeeper) }, (arm, run) => {
  test('it pings after a third of its timeout', async () => {
    await inTime(run, everyThird, arm === 'java');
  });
});

function everyThird(atMs: readonly number[]): void {
  const betweenMs = atMs.slice(1).map((instant, index) => instant - atMs[index]!);
  // A busy machine may delay one, which makes the next interval shorter: the longest and the shortest tell the rule.
  expect(Math.max(...betweenMs)).toBeGreaterThan(timeoutMs / 3 - 50);
  expect(Math.min(...betweenMs)).toBeLessThan(timeoutMs / 3 + 500);
}
