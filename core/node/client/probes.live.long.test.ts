/** When the client probes, and what it believes without an answer. The nemesis tries this on three real servers. */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { describe, test, type TestContext } from 'vitest';
import { createActor, waitFor } from 'xstate';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { isProbe } from '../../zk/probe.ts';
import { clientPresets, connect, type ClientOptions } from '../client.ts';
import { refusingRelay } from '../fixtures/refusing-relay.ts';
import { collectWarnings } from '../fixtures/warnings.ts';
import { invoke, stuckWork } from '../machines/fixtures/invoke.ts';
import { serve } from '../machines/fixtures/serve.ts';
import { http, retry, withRetry } from '../machines/index.ts';
import { lockOn, sessionOn, withLock } from '../machines/zookeeper.ts';

const server = zookeeper?.split(',')[0] ?? '';
const timeoutMs = 4000;
const fresh = () => `/${randomUUID()}`;
const standStill = (forMs: number) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, forMs);

async function observed({ onTestFinished }: TestContext, options: ClientOptions = {}, chroot = '') {
  const relay = await refusingRelay(server);
  const zk = await connect(relay.hostPort + chroot, { timeoutMs, ...options });
  const counts = { pings: 0, probes: 0 };
  relay.onSuccess = (request) => {
    if (request.op === 'ping') counts.pings++;
    if (isProbe(request)) counts.probes++;
  };
  onTestFinished(() => zk.close().then(relay.close));
  return { relay, zk, counts };
}

describe.concurrent('probes', needs(anyZooKeeper), () => {
  const warnings = collectWarnings();

  test('an old session takes and releases a lock without any, and is never in doubt', async (context) => {
    const { zk, counts } = await observed(context);
    const events: string[] = [];
    zk.on('suspended', () => events.push('suspended'));
    await context.expect.poll(() => counts.pings).toBeGreaterThan(3);
    const lock = await zk.lock(fresh());
    events.push(lock.state);
    await lock.release();
    await context.expect.poll(() => counts.pings).toBeGreaterThan(4);
    context.expect([counts.probes, events]).toEqual([0, ['held']]);
  });

  test('while they fail, every holder doubts, and afterwards it holds again', async (context) => {
    const { expect } = context;
    const { zk, relay } = await observed(context);
    const session = createActor(sessionOn(relay.hostPort, { timeoutMs })).start();
    context.onTestFinished(() => void session.stop());
    const actor = createActor(lockOn(session), { input: { path: fresh() } }).start();
    actor.send({ type: 'acquire' });
    const events: string[] = [];
    for (const type of ['suspended', 'connected'] as const) zk.on(type, () => events.push(`${type} ${zk.state}`));
    const lock = await zk.lock(fresh());
    let terms = 0;
    const led = zk.lead(fresh(), ({ signal }) => ++terms > 1 || once(signal, 'abort'));
    const { result } = invoke(withLock(session, fresh(), stuckWork(context).work));

    relay.refuse = (request) => (isProbe(request) ? 'Throttled' : undefined);
    await once(lock.signal, 'abort');
    expect(await result).toMatchObject({ error: { error: 'lost' } });
    await zk.sync('/');
    expect([lock.state, terms, events]).toEqual(['doubtful', 1, ['suspended suspended']]);
    await expect.poll(() => warnings.join()).toContain('ZooKeeper refuses to confirm the session: Throttled');

    relay.refuse = () => undefined;
    await Promise.all([led, waitFor(actor, (snapshot) => snapshot.matches('held'))]);
    await expect.poll(() => lock.state).toBe('held');
    expect([terms, events]).toEqual([2, ['suspended suspended', 'connected connected']]);
  });

  test('a doubt outlasts its lock, and gets a warning if it was needless', async (context) => {
    const { zk, relay } = await observed(context);
    const lock = await zk.lock(fresh());
    relay.refuse = (request) => (isProbe(request) || request.op === 'delete' ? 'NotReadOnly' : undefined);
    await once(lock.signal, 'abort');
    await lock.release();
    context.expect(zk.state).toBe('suspended');
    relay.refuse = () => undefined;
    await new Promise((resolve) => zk.on('connected', resolve));
    await context.expect.poll(() => warnings.join()).toContain('was in doubt, but has survived');
  });

  test('a waiter whose session is unconfirmed doesn’t get the lock yet', async (context) => {
    const { zk, relay } = await observed(context);
    const path = fresh();
    const first = await (await observed(context)).zk.lock(path);
    const waiting = zk.lock(path).then((lock) => lock.state);
    let refusals = 0;
    relay.refuse = (request) => {
      if (!isProbe(request)) return undefined;
      if (++refusals === 10) void first.release();
      return refusals < 13 ? 'Throttled' : undefined;
    };
    context.expect([await waiting, refusals >= 13]).toEqual(['held', true]);
  });

  test.for<[string, ClientOptions, boolean]>([
    ['by default', {}, true],
    ['not with probeQuorum: false', { probeQuorum: false }, false],
    ['with a Curator preset', { behaviour: clientPresets.curator5 }, true],
    ['with a kazoo preset', { behaviour: clientPresets.kazoo28 }, true],
    ['not with a preset and probeQuorum: false', { behaviour: clientPresets.curator5, probeQuorum: false }, false],
  ])('a registration under a chroot sends them %s', async ([, options, probes], context) => {
    const { zk, counts } = await observed(context, options, fresh());
    await zk.register('/ana');
    await context.expect.poll(() => counts.pings + counts.probes).toBeGreaterThan(2);
    context.expect(counts.probes > 0).toBe(probes);
  });
});

describe('after a freeze', needs(anyZooKeeper), () => {
  test('every signal that was saved before it is aborted at once', async ({ expect, onTestFinished }) => {
    const signals: AbortSignal[] = [];
    const work = ({ signal }: { signal: AbortSignal }) => once(signals[signals.push(signal) - 1]!, 'abort');
    for (const probeQuorum of [true, false]) {
      const options = { timeoutMs: 3000, probeQuorum };
      const zk = await connect(server, options);
      onTestFinished(zk.close);
      void zk.lock(fresh()).then(work);
      zk.lead(fresh(), work).catch(() => {});
      invoke(withLock(sessionOn(server, options), fresh(), withRetry(work)));
    }
    await expect.poll(() => signals.map(({ aborted }) => aborted)).toEqual(Array(6).fill(false));
    standStill(3000);
    for (const signal of signals) expect(() => signal.throwIfAborted()).toThrow(/doubtful|no longer/);
  });

  const timed = (signal: AbortSignal) => AbortSignal.any([signal, AbortSignal.timeout(60_000)]);
  const followed = (signal: AbortSignal) => {
    const controller = new AbortController();
    signal.addEventListener('abort', () => controller.abort(signal.reason));
    return controller.signal;
  };

  test.for<[string, ClientOptions, (signal: AbortSignal) => AbortSignal]>([
    ['a leader’s signal', {}, (signal) => signal],
    ['a signal that combines it with others', {}, (signal) => timed(timed(signal))],
    ['a signal that follows it, without probes', { probeQuorum: false }, followed],
  ])('a wrapper sends nothing with %s', async ([, options, derive], { expect, onTestFinished }) => {
    const { url, bodies } = await serve(200);
    const zk = await connect(server, { timeoutMs: 3000, ...options });
    onTestFinished(zk.close);
    const signal = await new Promise<AbortSignal>((resolve) => {
      zk.lead(fresh(), (term) => (resolve(derive(term.signal)), once(term.signal, 'abort'))).catch(() => {});
    });
    standStill(3000);
    await expect(retry(http(fetch))(url, { method: 'PUT', signal })).rejects.toThrow('no longer');
    expect(bodies).toEqual([]);
  });

  test('a retry that was due before the lock ran out isn’t made', async ({ expect, onTestFinished }) => {
    const zk = await connect(server, { timeoutMs: 3000 });
    onTestFinished(zk.close);
    const lock = await zk.lock(fresh());
    let attempts = 0;
    const write = retry(
      () => {
        attempts++;
        setImmediate(standStill, 3000);
        throw new Error('busy');
      },
      { backoff: { kind: 'fixed', baseMs: 50 } },
    );
    await expect(write.with({ signal: timed(lock.signal) })()).rejects.toThrow('doubtful');
    expect(attempts).toBe(1);
  });
});
