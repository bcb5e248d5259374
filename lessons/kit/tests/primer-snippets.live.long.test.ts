/** The closing code of the two primers about ZooKeeper, with a second worker and a session that ends. */
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { type ClientOptions, connect, type ZooKeeper } from '../../../core/node/client.ts';
import { faultProxy } from '../../../core/node/live/fault-proxy.ts';
import { readConnectString } from '../../../core/node/wire/servers.ts';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import locks from '../../how-locks-work/primer.ts';
import sessions from '../../how-sessions-work/primer.ts';
import { runSnippet } from '../fixtures/run-snippet.ts';

interface Worker {
  addLine: (report: object, line: string) => Promise<void>;
}

/** A worker's way to the server, which the test can cut. Its `connect` replaces the snippet's. */
async function linkUnder(chroot: string) {
  const proxy = await faultProxy(readConnectString(zookeeper!).servers[0]!);
  const clients: ZooKeeper[] = [];
  onTestFinished(async () => {
    proxy.thaw();
    await Promise.all(clients.map((zk) => zk.close()));
    await proxy.close();
  });
  return {
    proxy,
    async connect(_hosts: string, options: ClientOptions) {
      clients.push(await connect(`127.0.0.1:${proxy.address.port}${chroot}`, { ...options, timeoutMs: 4000 }));
      return clients.at(-1)!;
    },
  };
}

const twoLinks = (chroot = `/primer-${randomUUID()}`) => Promise.all([linkUnder(chroot), linkUnder(chroot)]);

describe('on a real ZooKeeper', needs(anyZooKeeper), () => {
  test('Ana pauses before her standby bills, and doesn’t resume once her session has ended', async () => {
    const [ana, standby] = await twoLinks();
    const turns: string[] = [];
    const bill = (who: string, link: typeof ana) =>
      runSnippet(sessions, {
        connect: link.connect,
        billNextCustomer() {
          if (turns.at(-1) !== who) turns.push(who);
          return new Promise((resolve) => setTimeout(resolve, 10));
        },
      }).catch((error: unknown) => (error as Error).name);
    const anasEnd = bill('Ana', ana);
    await expect.poll(() => turns).toEqual(['Ana']);
    void bill('the standby', standby);
    ana.proxy.freeze();
    await expect.poll(() => turns).toContain('the standby');
    ana.proxy.thaw();
    expect([await anasEnd, turns]).toEqual(['SessionExpired', ['Ana', 'the standby']]);
  });

  function versionedReport() {
    let stored = { lines: [] as string[], version: 0 };
    return {
      read: () => setImmediate(structuredClone(stored)),
      async save({ lines }: typeof stored, { ifVersion = stored.version } = {}) {
        await setImmediate();
        if (ifVersion !== stored.version) throw new Error('refused');
        stored = { lines, version: ifVersion + 1 };
      },
    };
  }

  test('two workers that add lines at once lose none, and none is refused', async () => {
    const report = versionedReport();
    const workers = await Promise.all((await twoLinks()).map(({ connect }) => runSnippet<Worker>(locks, { connect })));
    await Promise.all(workers.flatMap(({ addLine }, at) => [addLine(report, `${at}a`), addLine(report, `${at}b`)]));
    expect((await report.read()).lines.sort()).toEqual(['0a', '0b', '1a', '1b']);
  });

  test('a holder that has lost the lock erases nothing, and can add her line in a new session', async () => {
    const report = versionedReport();
    const links = await twoLinks();
    const start = async (at: number) => (await runSnippet<Worker>(locks, { connect: links[at]!.connect })).addLine;
    const [ana, bo] = [await start(0), await start(1)];
    async function readAndStall() {
      const copy = await report.read();
      links[0].proxy.freeze();
      await bo(report, 'Bo');
      links[0].proxy.thaw();
      return copy;
    }
    await expect(ana({ ...report, read: readAndStall }, 'Ana')).rejects.toThrow('refused');
    await (
      await start(0)
    )(report, 'Ana');
    expect((await report.read()).lines).toEqual(['Bo', 'Ana']);
  });
});
