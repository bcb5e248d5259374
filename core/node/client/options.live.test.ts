/** Against a real server: some of these options fail only once a connection has been made. */
import { describe, expect, test } from 'vitest';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { clientPresets, connect, type ClientOptions } from '../client.ts';

const server = zookeeper?.split(',')[0] ?? '';

describe('connect() refuses', needs(anyZooKeeper), () => {
  const numbers = [0, -1, 2 ** 31, NaN, Infinity, null];
  const wrongFor = (name: string) => (name === 'connectWithinMs' ? numbers : [...numbers, 3333.33, '4000']);
  const names = ['timeoutMs', 'connectWithinMs', 'closeWithinMs', 'maxRequestBytes'];
  test.each(names.flatMap((name) => wrongFor(name).map((value) => ({ name, value }))))(
    '$name: $value',
    async ({ name, value }) => {
      const unit = name.endsWith('Ms') ? 'milliseconds' : 'bytes';
      const message = `${name} must be a whole number of ${unit} from 1 to 2147483647, not ${String(value)}`;
      await expect(connect(server, { [name]: value })).rejects.toThrow(new TypeError(message));
    },
  );

  test.each([
    { auth: 'digest:ana:secret' },
    { auth: [{ auth: 'ana:secret' }] },
    { auth: [{ scheme: 'digest' }] },
    { auth: [null] },
  ])('%j, without repeating the secret', async (options) => {
    const refused = connect(server, options as unknown as ClientOptions);
    await expect(refused).rejects.toThrow(
      new TypeError('auth must be a list such as [{ scheme: "digest", auth: "name:password" }]'),
    );
  });

  test.each([
    ['sessionTimeout', 'timeoutMs'],
    ['session_timeout_ms', 'timeoutMs'],
    ['connectTimeout', 'connectWithinMs'],
    ['closeTimeoutMs', 'closeWithinMs'],
    ['authInfo', 'auth'],
    ['behavior', 'behaviour'],
    ['maxBuffer', 'maxRequestBytes'],
    [
      'retries',
      'timeoutMs, connectWithinMs, closeWithinMs, auth, maxRequestBytes, behaviour, trace, name, tls, probeQuorum',
    ],
  ])('%s, and says %s', async (name, right) => {
    const refused = connect(server, { [name]: 4000 });
    await expect(refused).rejects.toThrow(new TypeError(`options can have ${right}, but not '${name}'`));
  });

  test.each([
    ['ssl', 'tls'],
    ['behavior', 'behaviour'],
  ])('%s among an application’s own fields', async (name, right) => {
    const config = { region: 'eu', timeoutMs: 4000, [name]: true };
    await expect(connect(server, config)).rejects.toThrow(`options can have ${right}, but not '${name}'`);
  });

  test.each([4000, null, 'trace.ndjson'])('%j for options', async (options) => {
    await expect(connect(server, options as unknown as ClientOptions)).rejects.toThrow('options must be { timeoutMs, ');
  });

  test('a trace that is not a file name', async () => {
    const refused = connect(server, { trace: true as unknown as string });
    await expect(refused).rejects.toThrow('trace must be the name of a file, not true');
  });

  test('credentials that would end every connection', async () => {
    const refused = connect(server, { auth: [{ scheme: 'digest', auth: 'x'.repeat(2 ** 20) }] });
    await expect(refused).rejects.toThrow(/^auth: the request has 1048602 bytes, and a server takes 1048575/);
  });

  const { zooKeeper38 } = clientPresets;
  const ping = { ...zooKeeper38.ping, share: 'third' };
  test.each([
    { behaviour: 'kazoo28' },
    { behaviour: {} },
    { behaviour: null },
    { behaviour: { ...zooKeeper38, ping } },
    { behaviour: { ...zooKeeper38, afterExpiry: 'opens' } },
  ])('%j', async (options) => {
    const refused = connect(server, options as unknown as ClientOptions);
    await expect(refused).rejects.toThrow(
      new TypeError('behaviour must be one of clientPresets, or have all its fields'),
    );
  });
});

test('an option may be undefined, and a behaviour one of your own', needs(anyZooKeeper), async () => {
  const { timeoutMs, auth, trace } = {} as ClientOptions;
  const behaviour = { ...clientPresets.curator5, givesUp: { share: 0.5, since: 'suspended' } } as const;
  const options = { timeoutMs, auth, trace, behaviour, connectWithinMs: undefined } as ClientOptions;
  const zk = await connect(server, options);
  expect(zk.state).toBe('connected');
  await zk.close();
});
