import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import type { AddressInfo, Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { serveSite } from './cli/command-site.ts';
import { sendStrayRequests } from './fixtures/stray-requests.ts';
import { liveFaults } from './live/faults.ts';
import { httpEndpoint } from './live/http-endpoint.ts';
import { controlPort, controlsOf } from './serve/trial/control-port.ts';
import { startTrial } from './serve/trial/trial.ts';
import { takeTurn } from './serve/turns/take-turn.ts';
import { startEnsemble, startService } from './testing.ts';
import { checkReachable } from './wire/reach.ts';
import { readConnectString } from './wire/servers.ts';
import { ask } from './wire/socket.ts';

const portOf = (url: string): number => Number(new URL(url).port);

async function startedTrial() {
  const trial = await startTrial({ host: '127.0.0.1', port: 0, servers: 1, tickTimeMs: 200, maxConnections: 0 }, {});
  onTestFinished(trial.stop);
  return trial;
}

test('stray requests to a served ensemble, its proxy and its control port change nothing', async () => {
  const trial = await startedTrial();
  const control = await controlPort(0, controlsOf(trial));
  onTestFinished(control.close);
  const proxy = await startEnsemble({ upstream: trial.connectString });
  onTestFinished(() => proxy.close());
  const { servers } = readConnectString(proxy.connectString);
  const state = async () => (await fetch(`${control.url}/state`)).text();
  const before = await state();
  for (const port of [trial.servers[0]!.port, servers[0]!.port, portOf(control.url)]) await sendStrayRequests(port);
  expect(await state()).toEqual(before);
  await checkReachable(servers, 4000);
});

test('they don’t disturb a test’s turn, and a web page can’t take one', async () => {
  const control = await controlPort(0, controlsOf(await startedTrial()));
  onTestFinished(control.close);
  const { zoo } = await (await takeTurn(control.url)).open({});
  const statusOf = async (path: string, init: RequestInit) =>
    (await fetch(control.url + path, { method: 'POST', ...init })).status;
  await sendStrayRequests(portOf(control.url));
  expect(await statusOf('/turns', { headers: { origin: 'http://localhost' } })).toBe(403);
  expect(await statusOf('/turns/1/fault', { body: '{"value":"cut ana"}' })).toBe(400);
  expect(await zoo.verdict()).toMatchObject({ faults: [] });
});

test('the site still answers after them', async () => {
  const site = await serveSite('docs', '127.0.0.1', 0);
  onTestFinished(() => void site.close());
  const { port } = site.address() as AddressInfo;
  await sendStrayRequests(port);
  expect((await fetch(`http://127.0.0.1:${port}/README.md`, { method: 'HEAD' })).status).toBe(200);
});

test('so does a service', async () => {
  const service = await startService('app calls api. api takes 1 ms');
  onTestFinished(service.close);
  await sendStrayRequests(portOf(service.url));
  expect((await fetch(service.url)).status).toBe(200);
});

test('a live run’s endpoint delivers only the run’s own messages', async () => {
  const senders: string[] = [];
  const answers = new EventTarget();
  const endpoint = await httpEndpoint({
    onRequest(envelope) {
      senders.push(envelope.from);
      endpoint.respond(envelope);
    },
    onResponse: () => answers.dispatchEvent(new Event('answer')),
    onLost() {},
  });
  onTestFinished(endpoint.close);
  const call = async (from: string) => {
    endpoint.request({ from, to: 'model', message: { type: 'call', call: from }, sent: 0 });
    await once(answers, 'answer');
  };
  let port = 0;
  const notePort = (message: unknown) => (port = (message as { socket: Socket }).socket.localPort!);
  subscribe('http.server.request.start', notePort);
  await call('bo');
  unsubscribe('http.server.request.start', notePort);
  await sendStrayRequests(port);
  await call('cy');
  expect(senders).toEqual(['bo', 'cy']);
});

test('a live run’s proxy saves its fault for the run’s own client', async () => {
  const { servers } = await startedTrial();
  const cut = { type: 'cut', between: ['server-1', 'ana'], fromMs: 0 } as const;
  const faults = await liveFaults([cut], servers);
  onTestFinished(faults.close);
  const address = faults.addressOf('ana', 0);
  faults.begin(cut);
  await sendStrayRequests(address.port);
  const answer = async () => String((await ask(address, 'ruok\n', 4000)).bytes);
  expect(await answer()).toBe('');
  expect(await answer()).toBe('imok');
});
