import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createActor, createMachine, emit, toPromise } from 'xstate';
import type { Line } from '../../trace/recording/line.ts';
import { connect } from '../client.ts';
import { breakerCorrected, breakerMachine, circuitBreaker, hedge, http, retry } from '../machines/index.ts';
import { timeout, withBreaker, withContext, withRetry } from '../machines/index.ts';
import { lockOn, sessionOn, withLock } from '../machines/zookeeper.ts';
import { startEnsemble } from '../testing.ts';
import { ofKind, recordedLines } from './fixtures/recorded-lines.ts';

const atOnce = { backoff: { kind: 'none' } } as const;
const forEver = () => new Promise<never>(() => {});
const untilAborted = (signal: AbortSignal) => once(signal, 'abort').then(() => signal.throwIfAborted());

async function ensemble() {
  const zoo = await startEnsemble({ tickTimeMs: 2000 });
  onTestFinished(() => zoo.close());
  return zoo;
}

/** A service that answers with a secret, and notes the port of each request. */
async function service() {
  const ports: number[] = [];
  const server = createServer(({ socket }, response) => {
    ports.push(socket.remotePort!);
    response.writeHead(ports.length === 1 ? 503 : 200, 'PLANTED', { 'x-planted': 'PLANTED' }).end('PLANTED');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { ports, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/PLANTED?key=PLANTED` };
}

const machine = (lines: Line[], name: string) => ofKind(lines, 'machine').find(({ machine }) => machine === name)!;
const stepsOf = (lines: Line[], id: number) => ofKind(lines, 'step').filter((step) => step.id === id);

test('a request names its try and its lock, the lock its session, and a policy the one that it wraps', async () => {
  const lines = recordedLines();
  const [zoo, { url, ports }] = await Promise.all([ensemble(), service()]);
  let tries = 0;
  const work = async () => {
    await (await fetch(url)).text();
    await new Promise((resolve) => get(url, (response) => response.resume().on('end', resolve)));
    if (++tries === 1) throw new Error('again');
  };
  const session = sessionOn(zoo.connectString, { name: 'ana', timeoutMs: 40_000 });
  await toPromise(createActor(withLock(session, '/job', withRetry(withBreaker(work), atOnce))).start());

  const lock = machine(lines, 'lock');
  const { stack } = machine(lines, 'breaker');
  expect(lock).toMatchObject({ input: { path: '/job' }, session: machine(lines, 'session').id });
  expect(machine(lines, 'session').name).toBe('ana');
  expect(machine(lines, 'retry')).toMatchObject({ stack, wraps: 'breaker' });
  expect(ofKind(lines, 'request')).toMatchObject(
    ports.map((port, index) => ({ port, lock: lock.id, within: { stack, call: `call#1.${index < 2 ? 1 : 2}` } })),
  );
  // The only doubt is the check after the work, and the copy that releases the lock continues its recording.
  const steps = stepsOf(lines, lock.id);
  expect(steps.filter(({ to }) => to.startsWith('doubtful')).map(({ isCheck }) => isCheck)).toEqual([true, true]);
  expect(steps.at(-1)).toMatchObject({ from: 'releasing', to: 'idle' });
  expect(ofKind(lines, 'stop').map(({ id }) => id)).toEqual([lock.session, lock.id]);
});

test('an abandoned try says why, also through another stack', async () => {
  const lines = recordedLines();
  const whys = () => ofKind(lines.splice(0), 'abandoned').map(({ why }) => why);
  const inner = retry(forEver);
  const nested = withContext(({ signal }) => inner.with({ signal })());

  await expect(timeout(nested, { totalMs: 1 })()).rejects.toThrow('timeout');
  expect(whys()).toEqual(['timeout', 'timeout']);

  const caller = new AbortController();
  const cancelled = retry(nested).with({ signal: caller.signal })();
  caller.abort(new Error('enough'));
  await expect(cancelled).rejects.toThrow('enough');
  expect(whys()).toEqual(['caller', 'caller']);

  let copies = 0;
  await hedge(() => (copies++ === 0 ? forEver() : Promise.resolve()), { hedgingDelayMs: 1, hedges: 'everything' })();
  expect(whys()).toEqual(['policy']);
});

test.each(['withLock', 'withLock and a machine', 'lock', 'lead'])(
  'a try under %s stops for a lost lock',
  async (kind) => {
    const lines = recordedLines();
    const zoo = await ensemble();
    const options = { name: 'ana', timeoutMs: 40_000 };
    const losing = ({ signal }: { signal: AbortSignal }) =>
      Promise.all([untilAborted(signal), zoo.fault('expire ana')]);
    const under = ({ signal }: { signal: AbortSignal }) => retry(withContext(losing)).with({ signal })();
    if (kind.startsWith('withLock')) {
      const src = withRetry(losing);
      const work = kind === 'withLock' ? src : (createMachine({ invoke: { src } }) as never);
      const job = withLock(sessionOn(zoo.connectString, options), '/job', work);
      await expect(toPromise(createActor(job).start())).rejects.toThrow('lost');
    } else {
      const zk = await connect(zoo.connectString, options);
      onTestFinished(zk.close);
      await expect(kind === 'lock' ? zk.lock('/job').then(under) : zk.lead('/job', under)).rejects.toThrow();
    }
    expect(ofKind(lines, 'abandoned')).toMatchObject([{ call: 'call#1.1', why: 'lockLost' }]);
    expect(ofKind(lines, 'call')[0]!.lock).toBe(kind === 'lock' ? undefined : machine(lines, 'lock').id);
  },
);

test('each lock belongs to its own session, and a chroot keeps its paths listed', async () => {
  const lines = recordedLines();
  const zoo = await ensemble();
  for (const name of ['ana', 'ben']) {
    const zk = await connect(`${zoo.connectString}/app`, { name, timeoutMs: 40_000 });
    await (await zk.lock(`/jobs/${name}`)).release();
    await zk.close();
  }
  const machines = ofKind(lines, 'machine');
  const locks = machines.filter(({ machine }) => machine === 'lock');
  const owners = locks.map(({ session, input }) => [machines.find(({ id }) => id === session)!.name, input['path']]);
  // Ana's first lock fails for want of the chroot, which is then created.
  expect(owners.slice(-2)).toEqual([
    ['ana', '/jobs/ana'],
    ['ben', '/jobs/ben'],
  ]);
  expect(JSON.stringify(lines)).toMatch(/"\/app\/jobs\/ben\/_c_[\w-]+__lock__\d{10}"/);
});

const number = 987654321;
const planted = { token: number, path: '/PLANTED', id: 'PLANTED', status: number, sessionId: 'PLANTED' };

function expectNoSecret(lines: Line[]): void {
  const text = JSON.stringify(lines.map((line) => ({ ...line, at: 0 })));
  expect(text).not.toMatch(/planted|987654321|password|"(data|dataLength|acl|auth)":/i);
  expect(text).not.toContain(btoa('PLANTED').slice(0, 8));
}

test('nothing that a user gives to a session, or reads through it, is recorded', async () => {
  const lines = recordedLines();
  const zoo = await ensemble();
  const options = { timeoutMs: 40_000, auth: [{ scheme: 'digest', auth: 'PLANTED:PLANTED' }] };
  const acl = [
    { perms: 31, scheme: 'world', id: 'anyone' },
    { perms: 31, scheme: 'digest', id: 'PLANTED:PLANTED' },
  ];
  const zk = await connect(zoo.connectString, options);
  onTestFinished(zk.close);
  await zk.create('/job', 'PLANTED', { acl });
  await zk.create('/job/PLANTED', 'PLANTED');
  await zk.create('/PLANTED-', 'PLANTED', { mode: 'persistentSequential' });
  const lock = await zk.lock('/job');
  await zk.getData('/job/PLANTED', () => {});
  await zk.setData('/job/PLANTED', 'PLANTED');
  await expect(zk.setData('/job', 'PLANTED', number)).rejects.toThrow();
  await Promise.all([zk.getChildren('/'), zk.getChildren('/job'), zk.getAcl('/job'), zk.whoAmI()]);
  await lock.release();
  await zk.register('/services/web', 'PLANTED');
  await zk.lead('/leader', () => planted);

  const session = createActor(sessionOn(zoo.connectString, options)).start();
  onTestFinished(() => void session.stop());
  session.send({ type: 'submit', id: 'PLANTED', request: { op: 'getData', path: '/job/PLANTED', watch: true } });
  session.send({ type: 'submit', id: `${number}`, watcher: 'PLANTED', request: { op: 'sync', path: '/PLANTED' } });
  const actor = createActor(lockOn(session), { input: { path: '/job', acl } }).start();
  actor.send({ type: 'PLANTED', ...planted } as never);
  actor.send({ type: 'acquire', ...planted } as never);
  await new Promise((resolve) => actor.on('held', resolve));
  actor.stop();

  expect(ofKind(lines, 'step').filter(({ to }) => to === 'held').length).toBeGreaterThanOrEqual(3);
  expectNoSecret(lines);
});

test('nothing that passes through a policy is recorded', async () => {
  const lines = recordedLines();
  const { url } = await service();
  const send = retry(circuitBreaker(http(fetch)), atOnce).with({ key: 'PLANTED' });
  await (await send(url, { method: 'POST', body: 'PLANTED', headers: { authorization: 'PLANTED' } })).text();
  await retry((given: number) => given)(number);
  const error = Object.assign(new Error('PLANTED'), planted, { code: 'PLANTED', error: 'PLANTED', definite: true });
  const failing = () => Promise.reject(error);
  await expect(retry(failing, { ...atOnce, retryOn: ['PLANTED'], exhaustedAs: 'PLANTED' })()).rejects.toThrow();
  const meaningOf = () => ({ error: 'PLANTED', definite: true, ...planted });
  await expect(circuitBreaker(failing, { meaningOf, ignored: ['PLANTED'] })()).rejects.toThrow('PLANTED');
  const logic = withRetry(({ input }: { input: object }) => input);
  await toPromise(createActor(logic, { id: 'PLANTED', input: planted }).start());

  const provided = breakerMachine.provide({ actions: { draw: emit({ type: 'PLANTED', ...planted }) } } as never);
  const breaker = createActor(provided, { input: { name: 'PLANTED', rules: breakerCorrected() } }).start();
  const call = `PLANTED.${number}`;
  breaker.send({ type: 'call', call, from: 'PLANTED', key: 'PLANTED', payload: 'PLANTED', ...planted });
  breaker.send({ type: 'settled', call, to: 'PLANTED', outcome: { type: 'succeeded', value: 'PLANTED' } });
  breaker.send({ type: 'trip' });
  breaker.stop();

  expect(stepsOf(lines, ofKind(lines, 'stop')[0]!.id).slice(1, 4)).toMatchObject([
    { event: { type: 'call', call: 'call#1' } },
    { event: { type: 'settled', call: 'call#1', outcome: { type: 'succeeded' } } },
    { event: { type: 'trip' }, to: expect.stringMatching(/^open/) as string },
  ]);
  expectNoSecret(lines);
});
