/** On Apache servers that require a login. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import type { RunningZooKeeper } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { type ClientOptions, clientPresets, connect, type ZooKeeper } from '../client.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const name = 'SessionClosedRequireSaslAuth';
const digest = { scheme: 'digest', auth: 'ana:secret' };

const calls: ((zk: ZooKeeper, path: string) => Promise<unknown>)[] = [
  (zk, path) => zk.exists(path),
  (zk, path) => zk.lock(path),
  (zk, path) => zk.readLock(path),
  (zk, path) => zk.semaphore(path, 2),
  (zk, path) => zk.lead(path, () => 'led'),
  (zk, path) => zk.register(path),
  (zk, path) => zk.follow(path, () => {}),
];

async function expectAllToFail(zk: ZooKeeper): Promise<void> {
  const results = await Promise.allSettled(calls.map((call, at) => call(zk, `/login-${at}`)));
  const reason = { name, definite: true, message: expect.stringContaining('requires a login') as string };
  expect(results).toMatchObject(calls.map(() => ({ status: 'rejected', reason })));
}

describe.each(['sasl', 'digest'])('a server that requires %s', needs(javaZooKeeper), (scheme) => {
  let server: RunningZooKeeper;
  beforeAll(async () => {
    const provider = { 'authProvider.1': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' };
    const config: Record<string, string | boolean> =
      scheme === 'sasl'
        ? { ...provider, sessionRequireClientSASLAuth: true }
        : { 'enforce.auth.enabled': true, 'enforce.auth.schemes': scheme };
    server = await startZooKeeper({ settings: { config } });
  });
  afterAll(() => server.stop());

  async function client(options: ClientOptions): Promise<ZooKeeper> {
    const zk = await connect(server.hostPort, { connectWithinMs: 60_000, ...options });
    onTestFinished(() => zk.close());
    return zk;
  }

  test.each(['zooKeeper38', 'curator5'] as const)('fails the pending and the later calls of %s', async (preset) => {
    const zk = await client({ behaviour: clientPresets[preset] });
    await expectAllToFail(zk);
    expect(zk.state).toBe('authFailed');
    await expectAllToFail(zk);
  });

  test('ends the session of an idle client at its first ping', async () => {
    const zk = await client({ timeoutMs: 2000 });
    expect(await new Promise((resolve) => zk.on('authFailed', resolve))).toEqual({ error: name });
  });

  test.each([
    ['who', (at: string) => ['who', at, '/a']],
    ['run --on', (at: string) => ['run', 'two-holders', '--on', at]],
    ['run --on with a chroot', (at: string) => ['run', 'two-holders', '--on', `${at}/app`]],
  ])('is not assumed by %s to want one kind of login', async (_command, words) => {
    const { exit, stderr } = await callZootrope(...words(server.hostPort));
    expect(exit).toBe(3);
    expect(stderr).toMatch(
      /requires a login and doesn’t say which kind: for digest, use --auth.*SASL is not supported\n$/,
    );
  });

  test.runIf(scheme === 'digest')('serves a client with credentials', async () => {
    const zk = await client({ auth: [digest] });
    expect(await zk.lead('/leader', () => 'led')).toBe('led');
  });

  test.runIf(scheme === 'sasl')('is known to want something else once it has refused digest', async () => {
    const zk = await client({ auth: [digest] });
    await expect(zk.lock('/a')).rejects.toThrow('lock /a: the server requires a login other than digest, such as SASL');
  });
});
