import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { packageFile } from './version.ts';
import { blockingThread } from './blocking-thread.ts';

const counter = `
  let calls = 0;
  import(${JSON.stringify(packageFile('dist/core/node/wire/blocking-thread.js'))}).then(({ answerCalls, watchedStep }) =>
    answerCalls(async (request) => {
      while (request === 'hang');
      if (request === 'exit') process.exit();
      if (request === 'stick') watchedStep(() => { for (;;); });
      return String(++calls);
    }),
  );`;

test('a thread is reused until it times out or exits, and is then stopped and replaced', async () => {
  let worker!: Worker;
  const call = blockingThread(() => (worker = new Worker(counter, { eval: true, execArgv: [] })));
  expect([call('count', 20_000), call('count', 20_000), call('hang', 10)]).toEqual(['1', '2', undefined]);
  await once(worker, 'exit');
  expect([call('count', 20_000), call('exit', 20_000), call('count', 20_000)]).toEqual(['1', '', '1']);
  await worker.terminate();
});

test('a watched step is stopped at its own limit', () => {
  const call = blockingThread(() => new Worker(counter, { eval: true, execArgv: [] }), 10);
  expect(call('stick', Infinity)).toBeUndefined();
});
