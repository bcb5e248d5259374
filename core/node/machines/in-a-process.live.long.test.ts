/** What needs a process of its own: the timers of `node:test`, a full garbage collection, and a freeze. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { startEnsemble } from '../testing.ts';

async function outputOf(code: string): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, [
    '--expose-gc',
    '--input-type=module',
    '--eval',
    code,
  ]);
  return stdout.trim();
}

test.concurrent('the wrappers follow the mock timers of node:test, in one test after another', async () => {
  const output = await outputOf(`
    import { mock } from 'node:test';
    import { circuitBreaker, retry } from 'zootrope/machines';
    const hanging = retry(() => new Promise(() => {}), { whenUnsure: 'always' });
    const breaker = circuitBreaker(() => 'through');
    for (const apis of [['setTimeout'], ['setTimeout', 'Date']]) {
      mock.timers.enable({ apis });
      breaker.trip();
      hanging().catch(({ error }) => console.log(error));
      for (let second = 0; second < 40; second++) mock.timers.tick(1000), await new Promise(setImmediate);
      if (apis.includes('Date')) console.log(await breaker());
      mock.timers.reset();
    }`);
  expect(output.split('\n')).toEqual(['timeout', 'timeout', 'through']);
});

test.concurrent('finished requests leave nothing behind on a signal that they share', async () => {
  const output = await outputOf(`
    import { getEventListeners } from 'node:events';
    import { setImmediate } from 'node:timers/promises';
    import { http, retry } from 'zootrope/machines';
    const { signal } = (globalThis.shutdown = new AbortController());
    const request = retry(http(async () => ({ status: 200 })));
    async function heapAfter(calls) {
      for (let call = 0; call < calls; call++) {
        await request('/stock', { method: 'GET', signal });
        if (call % 500 === 0) await setImmediate();
      }
      for (let round = 0; round < 6; round++) gc(), await setImmediate();
      return process.memoryUsage().heapUsed;
    }
    const before = await heapAfter(10_000);
    console.log(((await heapAfter(15_000)) - before) / 15_000, getEventListeners(signal, 'abort').length);`);
  const [bytesPerCall, listeners] = output.split(' ').map(Number);
  expect(bytesPerCall).toBeLessThan(40);
  expect(listeners).toBe(0);
}, 120_000);

test('after a freeze, all that is inside withLock sees that the lock is gone', async () => {
  const zoo = await startEnsemble({ tickTimeMs: 2000 });
  onTestFinished(() => zoo.close());
  const inMachine = (src) => `createMachine({ invoke: { src: ${src} } })`;
  const works = [
    inMachine('fromPromise(write)'),
    inMachine(inMachine('fromPromise(write)')),
    inMachine('withRetry(write)'),
    `withRetry(${inMachine('fromPromise(write)')})`,
    'retry(bulkhead(withContext(write), { maxConcurrent: 1 }))',
    "createMachine({ entry: freeze, after: { 0: { actions: () => console.log('wrote') } } })",
  ];
  const outputs = works.map((work, number) =>
    outputOf(`
      import { createActor, createMachine, fromPromise, toPromise } from 'xstate';
      import { bulkhead, retry, withContext, withRetry } from 'zootrope/machines';
      import { sessionOn, withLock } from 'zootrope/machines/zookeeper';
      const freeze = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4500);
      const write = async ({ signal }) => (freeze(), signal.aborted || console.log('wrote'));
      const job = withLock(sessionOn('${zoo.connectString}', { timeoutMs: 4000 }), '/job-${number}', ${work});
      await toPromise(createActor(job).start()).catch(({ error }) => console.log(error));`),
  );
  expect(await Promise.all(outputs)).toEqual(works.map(() => 'lost'));
}, 120_000);
