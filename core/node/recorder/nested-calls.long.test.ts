import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startEnsemble } from '../serve/start-ensemble.ts';
import { startWatch } from '../watch/fixtures/watched.ts';
import { readTrace } from '../../trace/ndjson.ts';
import { recordingOf } from '../../analysis/facts/recording.ts';

const program = `
  import { connect } from 'zootrope/client';
  import { circuitBreaker, retry } from 'zootrope/machines';
  const zk = await connect(process.argv[1], { name: 'ana' });
  const atOnce = { backoff: { kind: 'none' } };
  const gated = (work) => retry(async () => {
    const permit = await zk.semaphore('/gate', 1);
    try { return await work(); } finally { await permit.release(); }
  }, atOnce);
  let [inner, outer] = [0, 0];
  const flaky = circuitBreaker(async () => { if (++inner === 1) throw { error: 'throttled', definite: true }; });
  await gated(flaky)();
  await retry(async () => { await flaky(); if (++outer === 1) throw { error: 'reset', definite: true }; }, atOnce)();
  await Promise.all([1, 2].map(gated(() => zk.exists('/'))));
  let fail;
  let stray;
  await retry(() => void (stray = circuitBreaker(() => new Promise((_, reject) => (fail = reject)))()))();
  fail(new Error());
  await stray.catch(() => {});
  await zk.close();`;

test('a call that a try makes is part of that try’s call, unless it outlasts the try', async () => {
  const [zoo, folder] = [await startEnsemble(), mkdtempSync(join(tmpdir(), 'zootrope-'))];
  onTestFinished(() => zoo.close().then(() => rmSync(folder, { recursive: true })));
  const file = join(folder, 'run.ndjson');
  const command = [process.execPath, '--input-type=module', '-e', program, zoo.connectString];
  expect(await startWatch('--out', file, '--', ...command).done).toMatchObject({ exit: 0 });
  const trace = readTrace(readFileSync(file, 'utf8'));
  const { calls } = recordingOf(trace).processes[0]!;
  expect(calls.map(({ tries }) => tries.map(({ attempt = 0, error = 'ok' }) => `${attempt} ${error}`).join())).toEqual([
    '1 throttled,2 ok',
    '1 ok,1 reset,2 ok',
    '1 ok',
    '1 ok',
    '1 ok',
    '0 error',
  ]);
  // The second of the two calls at the gate is in flight only once the first has left it.
  const [first, second] = [calls[2]!, calls[3]!];
  expect(second.fromSeq).toBeLessThan(first.tries[0]!.fromSeq);
  expect(second.tries[0]!.fromSeq).toBeGreaterThan(first.tries[0]!.releasing!.seq);
  expect(trace.header.recording!.judged!.calls).toMatchObject({ begun: 6, succeeded: 5, retried: 2, failed: 1 });
});
