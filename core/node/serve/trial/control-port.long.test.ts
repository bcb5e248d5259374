import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { createConnection } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect } from '../../client.ts';
import { controlPort, controlsOf } from './control-port.ts';
import { startTrial, type Trial } from './trial.ts';

let trial: Trial;
let control: Awaited<ReturnType<typeof controlPort>>;
beforeAll(async () => {
  trial = await startTrial({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 200, maxConnections: 0 }, {});
  control = await controlPort(0, controlsOf(trial), 'Devbox');
});
afterAll(() => Promise.all([trial.stop(), control.close()]));

const ask = async (method: string, path: string, body?: string, headers = {}) => {
  const answer = await fetch(control.url + path, { method, headers, ...(body !== undefined && { body }) });
  return { status: answer.status, ...((await answer.json()) as object) };
};

test('a test expires a session in the middle of its run, and then asks for the end', async () => {
  const ana = await connect(trial.connectString, { timeoutMs: 4000 });
  const expired = new Promise((resolve) => ana.on('expired', resolve));
  const { sessionId: session } = ana;
  expect(await ask('POST', '/faults', '200 ms: expire client-1\n')).toMatchObject({ status: 200, passed: false });
  await expired;
  expect(await ask('GET', '/state')).toMatchObject({
    passed: true,
    clients: [{ client: 'client-1', session }],
    faults: [{ fault: '200 ms: expire client-1', expired: session }],
  });
  await ana.close();
  expect(await ask('POST', '/stop')).toMatchObject({ status: 200, passed: true });
  await control.stopped;
});

test('if one line is not a fault, none is added', async () => {
  const before = trial.plan.all.length;
  const answer = await ask('POST', '/faults', 'kill server-1\nexpire');
  expect(answer).toMatchObject({ status: 400, error: expect.stringContaining('faults:2: "expire" is not a fault') });
  expect(trial.plan.all).toHaveLength(before);
});

test('a fault that cannot happen is an error, and comes with the state', async () => {
  const ana = await connect(trial.connectString);
  const answer = await ask('POST', '/faults', 'expire anna');
  await ana.close();
  expect(answer).toMatchObject({
    status: 409,
    passed: false,
    error: expect.stringContaining('"expire anna" did not happen: there was no anna'),
  });
  expect(answer).toHaveProperty(
    'faults',
    expect.arrayContaining([{ fault: 'expire anna', failed: expect.stringContaining('there was no anna') }]),
  );
});

test.each([
  ['a large body', '/faults', 'x'.repeat(5_000_000), 413, 'the limit is 1 MB'],
  ['a long line', '/faults', 'x '.repeat(100_000), 400, 'at most 1000 characters'],
  ['a long word', '/faults', 'x'.repeat(900), 400, 'is not a fault; try expire ana'],
  ['many faults', '/faults', 'cut ana\n'.repeat(10_001), 400, 'the limit is 10000'],
  ['a time that no timer can wait', '/faults', '600 h: cut ana', 400, 'at most 24 days'],
  ['a long route', `/${'x'.repeat(10_000)}`, '', 404, 'there are POST /faults'],
])('%s is refused in one short line', async (_what, path, body, status, why) => {
  const answer = await ask('POST', path, body);
  expect(answer).toEqual({ status, error: expect.stringContaining(why) });
  expect(JSON.stringify(answer).length).toBeLessThan(400);
});

test('an unfinished request does not keep it open', async () => {
  const other = await controlPort(0, controlsOf(trial));
  const socket = createConnection(Number(new URL(other.url).port), '127.0.0.1');
  socket.write('POST /faults HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 99\r\n\r\n');
  await once(socket, 'data');
  await Promise.all([other.close(), once(socket, 'close')]);
  expect(socket.destroyed).toBe(true);
});

test('it is not for web pages', async () => {
  expect(await ask('POST', '/stop', '', { Origin: 'https://example.com' })).toMatchObject({ status: 403 });
  expect(await ask('GET', '/')).toMatchObject({ status: 404 });
});

test.each([
  ['localhost:8000', 200],
  ['LOCALHOST.', 200],
  ['zoo.localhost', 200],
  ['host.docker.internal:8000', 200],
  ['[::1]:8000', 200],
  ['0.0.0.0', 200],
  ['devbox:8000', 200],
  ['other.test', 403],
  ['localhost.other.test', 403],
  ['127.0.0.1.other.test:8000', 403],
  ['notlocalhost', 403],
])('a request with the Host header %s gets %i', async (host, status) => {
  const [response] = (await once(get(`${control.url}/state`, { headers: { host } }), 'response')) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(status);
});

test('POST /heal cancels a fault that is still to come', async () => {
  await fetch(`${control.url}/faults`, { method: 'POST', body: '5 min: expire ana' });
  const healed = await fetch(`${control.url}/heal`, { method: 'POST' });
  expect(await healed.text()).toContain('healed before its time came');
});
