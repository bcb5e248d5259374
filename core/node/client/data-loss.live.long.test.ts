import { expect, onTestFinished, test } from 'vitest';
import { startableZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { clientPresets, connect } from '../client.ts';
import { collectWarnings } from '../fixtures/warnings.ts';
import { faultProxy } from '../live/fault-proxy.ts';
import { readConnectString } from '../wire/servers.ts';

const warnings = collectWarnings();

const presets = ['zooKeeper38', 'kazoo28'] as const;

test.for(presets)(
  'when a server comes back empty, %s says why its session is over',
  needs(startableZooKeeper),
  async (preset) => {
    warnings.length = 0;
    const empty = await startZooKeeper();
    onTestFinished(empty.stop);
    const target = readConnectString(zookeeper!).servers[0]!;
    const proxy = await faultProxy(target);
    onTestFinished(proxy.close);
    const zk = await connect(`127.0.0.1:${proxy.address.port}`, { behaviour: clientPresets[preset] });
    onTestFinished(zk.close);
    const lock = await zk.lock(`/data-loss-${zk.sessionId}`);

    Object.assign(target, readConnectString(empty.hostPort).servers[0]);
    proxy.cut();
    await Promise.all([lock.release(), new Promise((resolve) => zk.on('expired', resolve))]);
    await expect.poll(() => warnings).toEqual([expect.stringMatching(/seems to have lost data.*Fencing tokens/)]);
  },
);
