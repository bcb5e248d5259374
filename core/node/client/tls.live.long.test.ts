/** On one Apache server, with a plain port and a TLS port that requires a client certificate. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createActor } from 'xstate';
import { readPage } from '../../../e2e/manual/read-page.ts';
import { findOpenSsl, makeCertificates } from '../../../e2e/servers/certificates.ts';
import { lastingPort } from '../../../e2e/servers/free-port.ts';
import { javaZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import type { RunningZooKeeper } from '../../../e2e/servers/running-zookeeper.ts';
import { startZooKeeper } from '../../../e2e/servers/start-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { type ClientOptions, connect, type TlsOptions, type ZooKeeper } from '../client.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { faultProxy } from '../live/fault-proxy.ts';
import { sessionOn } from '../machines/zookeeper.ts';
import { checkReachable } from '../wire/reach.ts';
import { readConnectString } from '../wire/servers.ts';
import { withTls } from '../wire/tls.ts';

/** By option, the name of its file. */
type Files = Record<string, string>;
const trusted: Files = { ca: 'ca.pem', cert: 'client.pem', key: 'client.key' };

let folder: string;
let server: RunningZooKeeper;
let secure: string;

const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const flags = (files: Files) => Object.entries(files).flatMap(([name, file]) => [`--${name}`, join(folder, file)]);
const contents = (files: Files): TlsOptions =>
  Object.fromEntries(Object.entries(files).map(([name, file]) => [name, read(file)]));
const byAddress = () => secure.replace('localhost', '127.0.0.1');

/** Would wait longer than a test may take, so a rejection shows that it gave up by itself. */
async function client(at: string, options: ClientOptions): Promise<ZooKeeper> {
  const zk = await connect(at, { connectWithinMs: 3_600_000, ...options });
  onTestFinished(() => zk.close());
  return zk;
}

describe('TLS', needs(javaZooKeeper, findOpenSsl()), () => {
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
    const port = await lastingPort();
    const config = { ...(await makeCertificates(folder, port)), maxSessionTimeout: 40_000 };
    server = await startZooKeeper({ settings: { config } });
    secure = `localhost:${port}`;
    writeFileSync(join(folder, 'windows.pem'), `\ufeff${read('ca.pem').replaceAll('\n', '\r\n')}`);
  });
  afterAll(async () => {
    await server.stop();
    rmSync(folder, { recursive: true });
  });

  test('checkServerIdentity runs in the context of connect, whoever causes the connection', () => {
    const storage = new AsyncLocalStorage<string>();
    const checkServerIdentity = () => new Error(storage.getStore());
    const servers = storage.run('connect', () => withTls(readConnectString(secure).servers, { checkServerIdentity }));
    const check = servers[0]!.tls!.connection.checkServerIdentity!;
    const error = storage.run('stranger', () => check('', {} as never));
    expect(error?.message).toBe('connect');
  });

  test('a client is known by its certificate, and reads what spans many records', async () => {
    const zk = await client(secure, { tls: contents(trusted) });
    expect(JSON.stringify(await zk.whoAmI())).toContain('CN=client');
    const data = Buffer.alloc(500_000, 'abcdefg');
    expect((await zk.getData(await zk.create('/large', data))).data!.equals(data)).toBe(true);
  });

  test('the manual’s example connects with the built client', async () => {
    const { code } = readPage('docs/client/connect.md').blocks.find(({ marks }) => marks['title'] === 'secure.js')!;
    const built = new URL('../../../dist/core/node/client.js', import.meta.url).href;
    writeFileSync(join(folder, 'secure.mjs'), code.replace('zootrope/client', built).replace('localhost:2281', secure));
    const { stdout } = await promisify(execFile)(process.execPath, ['secure.mjs'], { cwd: folder });
    expect(stdout).toBe('connected\n');
  });

  test('sessionOn connects with the same option', async () => {
    const session = createActor(sessionOn(secure, { tls: contents(trusted) })).start();
    onTestFinished(() => void session.stop());
    await expect.poll(() => session.getSnapshot().matches('connected')).toBe(true);
  });

  test('who reads a lock and asks for the connections', async () => {
    const zk = await client(`${byAddress()}/app`, {
      name: 'ana',
      tls: { ...contents(trusted), servername: 'localhost.' },
    });
    await zk.lock('/lock');
    const { stdout } = await callZootrope(
      'who',
      secure,
      '/app/lock',
      '--data',
      ...flags({ ...trusted, ca: 'windows.pem' }),
    );
    expect(stdout).toMatch(/^ana holds.*last heard from/s);
  });

  test('a run goes through the proxy, cleans up, and keeps the key out of its trace', async () => {
    const lesson =
      'timing-not-load/lock --set callers=2 --set serviceMs=200 --decide partition:caller-1,server-1@10-50';
    const files = flags({ ...trusted, out: 'run.ndjson' });
    const run = await callZootrope('run', ...lesson.split(' '), '--on', `${secure}/run`, ...files);
    // The exit status also judges the lesson's timing, which a busy machine may miss.
    expect([run.stdout, run.stderr]).toEqual([expect.stringContaining('Callers served: 2 of 2'), '']);
    expect(read('run.ndjson')).not.toContain(read('client.key').split('\n')[1]);
    expect(await (await client(server.hostPort, {})).exists('/run')).toBeNull();
  });

  test('a text’s observer and its forced expiry use TLS too', async () => {
    const text = join(folder, 'expire.txt');
    writeFileSync(text, 'ana takes /lock, works 100 ms\nwhen ana holds the lock: expire ana\nexpect ana expires');
    const run = await callZootrope('run', text, '--json', '--on', `${secure}/text`, ...flags(trusted));
    expect([JSON.parse(run.stdout), run.stderr]).toMatchObject([{ expect: [true] }, '']);
    expect(await (await client(server.hostPort, {})).exists('/text')).toBeNull();
  });

  test('the proxy keeps the name to verify, and can lose a reply', async () => {
    const tls = contents(trusted);
    const proxy = await faultProxy(withTls(readConnectString(secure).servers, tls)[0]!);
    await checkReachable([proxy.address], 30_000);
    onTestFinished(() => proxy.close());
    const zk = await client(`localhost:${proxy.address.port}`, { tls, timeoutMs: 40_000 });
    void proxy.cutInMidFrame();
    await expect(zk.create('/lost')).rejects.toMatchObject({ name: 'ConnectionLoss' });
    expect(await zk.exists('/lost')).not.toBeNull();
  });

  test.each<[string, () => string, Files | undefined]>([
    ['this port expects TLS', () => secure, undefined],
    ['this port does not speak TLS', () => server.hostPort, trusted],
    ['this port does not speak TLS', () => zookeeper!, {}],
    ['its certificate is not trusted', () => secure, { cert: 'client.pem', key: 'client.key' }],
    ['its certificate is not trusted', () => secure, { ...trusted, ca: 'stranger.pem' }],
    ['its certificate is for another name', byAddress, trusted],
    ['it requires a client certificate', () => secure, { ca: 'ca.pem' }],
    ['it rejected the client certificate', () => secure, { ca: 'ca.pem', cert: 'stranger.pem', key: 'stranger.key' }],
  ])('the client and the commands say that %s (%#)', async (reason, at, files) => {
    await expect(client(at(), { tls: files && contents(files) })).rejects.toThrow(reason);
    for (const command of [`who ${at()} /lock`, `run two-holders --on ${at()}`]) {
      const { exit, stderr } = await callZootrope(...command.split(' '), ...(files ? ['--tls', ...flags(files)] : []));
      expect([exit, stderr.trimEnd().split('\n')]).toEqual([3, [expect.stringContaining(reason)]]);
    }
  });

  test('one misconfigured server doesn’t keep a client from the others', async () => {
    const zk = await client(`${byAddress()},${server.hostPort},${secure}`, {
      tls: contents(trusted),
      timeoutMs: 40_000,
    });
    expect(zk.state).toBe('connected');
  });

  test.each<[string, Files]>([
    ['no such file', { ca: 'absent.pem' }],
    ['--ca must hold a certificate', { ca: 'client.key' }],
    ['needs both --cert and --key', { cert: 'client.pem' }],
    ['--key must hold a private key', { ...trusted, key: 'client.pem' }],
    ['--key is not the key of --cert', { ...trusted, key: 'stranger.key' }],
  ])('a bad file gets one line: %s', async (message, files) => {
    const { exit, stderr } = await callZootrope('who', secure, '/lock', ...flags(files));
    expect([exit, stderr.trimEnd().split('\n')]).toEqual([2, [expect.stringContaining(message)]]);
  });

  test('a key in the wrong place is not repeated', async () => {
    const key = read('client.key');
    await expect(client(secure, { tls: key as TlsOptions })).rejects.toThrow(/^tls must be true, .* key }$/);
    expect((await callZootrope('who', secure, '/a', `--key=${key}`)).stderr).toMatch(/^.*--key takes the name.*\n$/);
  });

  test('a simulated run refuses the flags', async () => {
    expect((await callZootrope('run', 'two-holders', '--tls')).stderr).toContain('--tls requires --on');
  });
});
