import { afterAll, beforeAll, expect, test } from 'vitest';
import { connect } from '../../client.ts';
import { controlPort } from './control-port.ts';
import { startTrial, type Trial } from './trial.ts';

let trial: Trial;
let control: Awaited<ReturnType<typeof controlPort>>;
beforeAll(async () => {
  trial = await startTrial({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 200, maxConnections: 0 }, {});
  control = await controlPort(0, trial);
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

test('it is not for web pages', async () => {
  expect(await ask('POST', '/stop', '', { Origin: 'https://example.com' })).toMatchObject({ status: 403 });
  expect(await ask('GET', '/')).toMatchObject({ status: 404 });
});
