import { describe, expect, onTestFinished, test } from 'vitest';
import { connect } from '../../core/node/client.ts';
import { refusingRelay } from '../../core/node/fixtures/refusing-relay.ts';
import { startEnsemble } from '../../core/node/testing.ts';
import { diagnose } from '../../core/node/wire/no-session.ts';
import { readConnectString } from '../../core/node/wire/servers.ts';
import { network } from '../snippets/zookeeper/network.ts';
import { editingRelay } from './editing-relay.ts';
import { relay } from './relay.ts';

const relays = {
  relay,
  refusingRelay,
  network,
  editingRelay: (server: string) => editingRelay(server, (frame) => ({ pass: frame })),
};

describe.each(Object.entries(relays))('%s', (_name, start) => {
  test('hangs up on the four-letter word and TLS hello of a diagnosis, and still carries sessions', async () => {
    const zoo = await startEnsemble();
    onTestFinished(() => zoo.close());
    const { hostPort, close } = await start(zoo.connectString);
    onTestFinished(close);

    const attempt = { kind: 'hungUp', why: 'it closed the connection' } as const;
    expect(await diagnose(readConnectString(hostPort).servers[0]!, attempt)).toEqual(attempt);

    const zk = await connect(hostPort);
    onTestFinished(() => zk.close());
    expect(await zk.getChildren('/')).toEqual(['zookeeper']);
  });
});
