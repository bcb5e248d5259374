/** Servers whose settings or ACLs get in a run's way. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { startableZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import type { Settings } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { connect } from '../client.ts';
import { refusingRelay } from '../fixtures/refusing-relay.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-settings-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function serverWith(settings: Settings): Promise<string> {
  const server = await startZooKeeper({ server: startableZooKeeper.found!, settings });
  onTestFinished(server.stop);
  return server.hostPort;
}

describe('on a server of its own', needs(startableZooKeeper), () => {
  test.each([
    [
      'writers.js',
      `const zk = zookeeper('ZK');
const all = ['A', 'B', 'C'].map((name) => participant(name));
all.forEach((one, index) => at(index * 500, one, async (me) => { await zk.create('/' + index); me.wrote = true; }));
runUntil('5s');
claim('C writes only after A.', () => !all[2].wrote || all[0].wrote);`,
    ],
    // The server miscounts connections that come at once, so one client has to connect again.
    [
      'lock.txt',
      'ana, bo and cy take /lock, work 5 s, write the report\nsession timeout 4 s\n1.5 s: cut cy\nexpect no late write',
    ],
  ])('a run is not tested if a participant is kept out, nor is its trace: %s', async (name, content) => {
    const server = await serverWith({ config: { maxClientCnxns: 3 } });
    const out = join(folder, `${name}.ndjson`);
    const run = await zootrope('run', saved(name, content), '--on', server, '--out', out);
    for (const { exit, stdout, stderr } of [run, await zootrope('check', out)]) {
      expect(stderr).toMatch(/not tested\. The server refused the connections of .*maxClientCnxns/);
      expect(stdout).not.toMatch(/✓|^True/m);
      expect(exit).toBe(3);
    }
  });

  test('connect names the connection limit', async () => {
    const server = await serverWith({ config: { maxClientCnxns: 1 } });
    const first = await connect(server);
    await expect(connect(server, { connectWithinMs: 1000 })).rejects.toThrow('maxClientCnxns');
    await first.close();
  });

  test('a server that refuses recursive watches isn’t called old, and check agrees with the run', async () => {
    const watchManagerName = 'org.apache.zookeeper.server.watch.WatchManagerOptimized';
    const server = await serverWith({ config: { watchManagerName } });
    const text = saved('holds.txt', 'ana takes /lock, works 1 s\nsession timeout 4 s\nexpect ana holds the lock');
    const out = join(folder, 'holds.ndjson');
    for (const args of [
      ['run', text, '--on', server, '--out', out],
      ['check', out],
    ]) {
      const { exit, stdout, stderr } = await zootrope(...args);
      expect(stdout + stderr).toMatch(/Not tested.*WatchManagerOptimized/);
      expect(exit).toBe(1);
    }
  });

  test('only the first probe checks a root that its client may not read', async () => {
    const server = await serverWith({});
    const admin = await connect(server, { auth: [{ scheme: 'digest', auth: 'admin:example' }] });
    await admin.create('/team');
    await admin.setAcl('/', [{ perms: 31, scheme: 'auth', id: '' }]);
    const relay = await refusingRelay(server);
    const probed: string[] = [];
    relay.refuse = (request) => {
      if (request.op === 'multi') probed.push(request.ops[0]!.path);
      return undefined;
    };
    const zk = await connect(`${relay.hostPort}/team`, { timeoutMs: 4000 });
    const lock = await zk.lock('/report');
    await expect.poll(() => probed.slice(0, 3)).toEqual(['/', '/zookeeper/config', '/zookeeper/config']);
    await expect.poll(() => lock.state).toBe('held');
    await Promise.all([zk.close(), admin.close()]).then(relay.close);
  });

  test('a design’s ACL doesn’t keep its chroot from being deleted', async () => {
    const server = await serverWith({});
    const design = `const zk = zookeeper('ZK');
at(0, participant('A'), async () => {
  await zk.create('/a', '', { acl: [{ perms: 5, scheme: 'world', id: 'anyone' }] });
  await zk.create('/a/b');
});`;
    expect(await zootrope('run', saved('acl.js', design), '--on', server)).toMatchObject({ exit: 0 });
    const zk = await connect(server);
    expect(await zk.getChildren('/')).toEqual(['zookeeper']);
    await zk.close();
  });
});
