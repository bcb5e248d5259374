import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Trace } from '../../trace/record.ts';
import { hostNowMs } from '../recorder/host-clock.ts';
import { followRecordings, pruneRecordings } from './recordings.ts';
import { temporaryFolder } from './temporary-folder.ts';

const patiently = { timeout: 20_000, interval: 50 };

/** The test writes the files, in the name of a process that only waits. */
async function setUp() {
  const folder = temporaryFolder();
  const child = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
  await once(child, 'spawn');
  const recordings = followRecordings(folder);
  onTestFinished(() => {
    child.kill('SIGKILL');
    recordings.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const append = (file: number, text: string, id = 'a') =>
    appendFileSync(join(folder, `${child.pid}-${id}.${file}.steps`), text);
  const opening = (state?: string) =>
    line({ kind: 'process', pid: child.pid, thread: 0, isPrompt: false }) +
    line({ kind: 'machine', id: 1, machine: 'breaker', input: {}, stack: 1, address: 'breaker', state });
  return { folder, child, recordings, append, opening };
}

const line = (fields: object) => `${JSON.stringify({ at: hostNowMs(), ...fields })}\n`;
const step = (to: string) => line({ kind: 'step', id: 1, event: { type: 'trip' }, from: null, to, effects: [] });

/** Under load, the test itself may stall between two lines. That is a freeze which ends, or a silence. */
function told({ records }: Trace): string[] {
  return records.flatMap((record) => {
    if (record.kind === 'step') return record.to;
    if (record.kind !== 'fault' || record.change !== 'begins') return [];
    const { type, why = type, toMs } = record.fault;
    return why === 'silent' || (type === 'pause' && toMs !== undefined) ? [] : (why as string);
  });
}

test('reads a line only once it is whole', async () => {
  const { recordings, append, opening } = await setUp();
  const text = opening() + step('closed') + step('open');
  append(0, text.slice(0, -20));
  expect(told(recordings.trace())).toEqual(['closed']);
  append(0, text.slice(-20));
  expect(told(recordings.trace())).toEqual(['closed', 'open']);
});

test('shows a gap for a damaged line, for a torn one and for a missing file, but not for a new file', async () => {
  const { recordings, append, opening } = await setUp();
  append(0, `${opening()}${step('open')}{"at":\n${line({ kind: 'beat' })}`);
  append(1, `${opening('open')}${step('halfOpen')}{"at":`);
  append(2, opening('halfOpen'));
  append(4, opening('isolated'));
  expect(told(recordings.trace()).filter((word) => word !== 'dropped')).toEqual(['open', 'halfOpen', 'isolated']);
  expect(told(recordings.trace()).filter((word) => word === 'dropped')).toHaveLength(3);
});

test.runIf(process.platform === 'linux').each([
  ['shows a freeze while the computer slept', 3600, [1]],
  ['shows no freeze if only the time of day was set', 0, []],
])('%s', async (_what, sleptSeconds, hours) => {
  const { recordings, append, opening } = await setUp();
  append(0, opening() + step('closed'));
  recordings.trace();
  const [now, uptime] = [Date.now, os.uptime];
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Date, 'now').mockImplementation(() => now() + 3_600_000);
  vi.spyOn(os, 'uptime').mockImplementation(() => uptime() + sleptSeconds);
  append(0, step('open'));
  const pauses = recordings
    .trace()
    .records.flatMap((record) => (record.kind === 'fault' && record.change === 'begins' ? record.fault : []))
    .filter(({ type }) => type === 'pause');
  expect(pauses.map(({ fromMs, toMs }) => Math.round((toMs! - fromMs) / 3_600_000)).filter(Boolean)).toEqual(hours);
});

test('shows a gap for a process of which no line has reached the disk, also after its end', async () => {
  const { folder, child, recordings } = await setUp();
  appendFileSync(join(folder, `${child.pid}-a.behind`), '');
  expect(told(recordings.trace())).toEqual(['dropped']);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(told(recordings.trace())).toEqual(['dropped']);
});

test('shows a gap for a line of another shape', async () => {
  const { recordings, append, opening } = await setUp();
  append(0, opening() + line({ kind: 'step', id: 1 }) + step('open'));
  expect(told(recordings.trace())).toEqual(['dropped', 'open']);
});

test.runIf(process.platform === 'linux')(
  'tells a stopped process from a killed one',
  async () => {
    const { child, recordings, append, opening } = await setUp();
    child.kill('SIGSTOP');
    append(0, opening() + step('closed'));
    await vi.waitFor(() => expect(told(recordings.trace())).toEqual(['closed', 'pause']), patiently);
    expect(recordings.running()).toEqual([`node-${child.pid}`]);
    child.kill('SIGKILL');
    await once(child, 'exit');
    expect(told(recordings.trace())).toEqual(['closed', 'kill']);
    expect(recordings.running()).toEqual([]);
  },
  30_000,
);

test('deletes the files of all but the latest 100 processes that have ended', async () => {
  const { folder, recordings, append, opening } = await setUp();
  for (let id = 0; id < 130; id++) append(0, opening() + step('closed') + line({ kind: 'exit' }), `r${id}`);
  expect(told(recordings.trace()).filter((word) => word === 'closed')).toHaveLength(130);
  expect(readdirSync(folder)).toHaveLength(100);
});

test('gives the same trace after it is closed, although the folder has gone', async () => {
  const { folder, recordings, append, opening } = await setUp();
  append(0, opening() + step('open'));
  recordings.close();
  const trace = recordings.trace();
  rmSync(folder, { recursive: true });
  expect(told(trace)).toEqual(['open']);
  expect(recordings.trace()).toEqual(trace);
});

test('prunes a folder that nobody follows, and spares the processes that still run', async () => {
  const { folder, child, recordings, append } = await setUp();
  recordings.close();
  appendFileSync(join(folder, `${process.pid}-running.0.steps`), '');
  for (let id = 0; id < 130; id++) append(0, '', `r${id}`);
  child.kill('SIGKILL');
  onTestFinished(pruneRecordings(folder));
  await vi.waitFor(() => expect(readdirSync(folder)).toHaveLength(101), patiently);
  expect(readdirSync(folder)).toContain(`${process.pid}-running.0.steps`);
}, 30_000);

test('a new folder removes that of a killed process, and no other', async () => {
  const { folder, child } = await setUp();
  const abandoned = folder.replace(/-\d+-(\w+)$/, `-${child.pid}-$1`);
  mkdirSync(abandoned);
  child.kill('SIGKILL');
  await once(child, 'exit');
  rmSync(temporaryFolder(), { recursive: true });
  expect([existsSync(abandoned), existsSync(folder)]).toEqual([false, true]);
});
