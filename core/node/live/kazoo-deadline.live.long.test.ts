/** What the lesson `kazoo-retry` says of kazoo, asked of kazoo itself: its network goes silent, and it makes one call. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, test } from 'vitest';
import { findKazooPython } from '../../../e2e/contenders/find-contender.ts';
import { inTime } from '../../../e2e/servers/in-time.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { readConnectString } from '../wire/servers.ts';
import { faultProxy } from './fault-proxy.ts';

const kazoo = findKazooPython();
const script = join(import.meta.dirname, '../fixtures/kazoo-deadline.py');
const sessionTimeoutMs = 4000;

interface Ending {
  error: string | null;
  tries: number;
  tookMs: number;
}

async function call(...options: string[]): Promise<Ending> {
  const proxy = await faultProxy(readConnectString(zookeeper!).servers[0]!);
  const { host, port } = proxy.address;
  const child = spawn(kazoo.found!.python, [script, `${host}:${port}`, ...options], {
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  try {
    for await (const line of createInterface(child.stdout)) {
      if (line !== 'connected') return JSON.parse(line) as Ending;
      proxy.freeze();
      child.stdin.write('\n');
    }
    throw new Error('kazoo ended without a result');
  } finally {
    child.kill('SIGKILL');
    await proxy.close();
  }
}

describe('with a retry deadline of 0.5 s', needs(anyZooKeeper, kazoo), () => {
  test('the call ends with the connection, and the error names the deadline', async () => {
    const ending = await inTime(call, ({ tookMs }) => {
      // kazoo sends each of its two pings up to 0.4 s early.
      expect(tookMs).toBeGreaterThan((2 / 3) * sessionTimeoutMs - 900);
      expect(tookMs).toBeLessThan((2 / 3) * sessionTimeoutMs + 200);
    });
    expect(ending).toMatchObject({ error: expect.stringContaining('Exceeded retry deadline'), tries: 1 });
  });

  test('a timeout on the call ends it, and the retry lets that error through', async () => {
    const ending = await inTime(
      () => call('0.1'),
      ({ tookMs }) => expect(tookMs).toBeLessThan(300),
    );
    expect(ending).toMatchObject({ error: expect.stringContaining('KazooTimeoutError'), tries: 1 });
  });
});
