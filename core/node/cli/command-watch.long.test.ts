import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { constants, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { readTrace } from '../../trace/ndjson.ts';
import { statusPath, tracePath } from '../../trace/recording/watch-protocol.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { refusingRelay } from '../fixtures/refusing-relay.ts';
import { startEnsemble } from '../serve/start-ensemble.ts';
import { retryingProgram, startWatch, startWatchWith } from '../watch/fixtures/watched.ts';
import { listenOnLoopback } from '../wire/loopback-http.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-watch-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const isWindows = process.platform === 'win32';
const triesIn = (text: string) =>
  readTrace(text).records.filter((record) => record.kind === 'send' && record.to === 'service').length;

describe('before the program starts', () => {
  const marker = join(folder, 'started');
  const program = ['--', process.execPath, '-e', 'fs.writeFileSync(process.argv[1], "")', marker];

  async function expectRefusal(args: string[], exit: number, why: string): Promise<void> {
    const result = await callZootrope('watch', ...args);
    expect(result).toMatchObject({ exit, stdout: '', stderr: expect.stringMatching(/^zootrope: .*\n$/) as string });
    expect(result.stderr).toContain(why);
    expect(existsSync(marker)).toBe(false);
  }

  test.each([
    ['takes a command', []],
    ['--example takes the place of a command', ['--example', ...program]],
    ['put -- before your command', ['node', '--inspect', 'job.js']],
    ['there is no such program', ['--port', '0', '--', 'zootrope-no-such-program']],
    ['--tls requires --on', ['--tls', ...program]],
    ['is not a path', ['--path', 'lock', ...program]],
    ['--on: ', ['--on', 'http://zk', ...program]],
    ['missing', ['--out', join(folder, 'missing', 'run.ndjson'), ...program]],
    ['--out takes the name of a file', ['--out', '-', ...program]],
  ])('it says "%s"', (why, args) => expectRefusal(args, 2, why));

  test('it finds that the server refuses the observer', async () => {
    const zoo = await startEnsemble();
    onTestFinished(() => zoo.close());
    const relay = await refusingRelay(zoo.connectString.split(',')[0]!);
    onTestFinished(relay.close);
    relay.refuse = ({ op }) => (op === 'addWatch' ? 'NoAuth' : undefined);
    await expectRefusal(['--on', relay.hostPort, '--port', '0', ...program], 3, 'NoAuth');
  });

  test('it finds that the port is taken', async () => {
    const other = await listenOnLoopback(0);
    onTestFinished(() => other.close());
    await expectRefusal(['--port', String(other.port), ...program], 2, 'is taken');
  });
});

describe('with a program', { timeout: 60_000 }, () => {
  test('it passes on the streams and the status, and keeps an earlier file if nothing was recorded', async () => {
    const out = join(folder, 'earlier.ndjson');
    writeFileSync(out, 'earlier');
    const watch = startWatch(
      '--out',
      out,
      '--',
      process.execPath,
      '-e',
      'process.stdin.pipe(process.stdout); process.exitCode = 7',
    );
    watch.child.stdin.end('as typed');
    const { exit, stdout, stderr } = await watch.done;
    expect([exit, stdout, readFileSync(out, 'utf8')]).toEqual([7, 'as typed', 'earlier']);
    expect(stderr).toContain('nothing was recorded');
  });

  test('it saves the recording of a program that crashes, and removes its folder', async () => {
    const out = join(folder, 'crash.ndjson');
    const { exit, stdout } = await startWatch('--out', out, '--', ...retryingProgram('setImmediate(() => crash());'))
      .done;
    expect([exit, triesIn(readFileSync(out, 'utf8'))]).toEqual([1, 2]);
    expect(stdout).toContain('zootrope-recording');
    expect(existsSync(stdout.replace('done', '').trim())).toBe(false);
  });

  test('it saves the recording elsewhere if the program removes the folder of --out', async () => {
    const doomed = mkdtempSync(join(folder, 'build-'));
    const program = retryingProgram(`(await import('node:fs')).rmdirSync(${JSON.stringify(doomed)});`);
    const { exit, stderr } = await startWatch('--out', join(doomed, 'run.ndjson'), '--', ...program).done;
    const [, file = ''] = /recorded .* in (.*)\. To see it/.exec(stderr) ?? [];
    expect([exit, triesIn(readFileSync(file, 'utf8'))]).toEqual([2, 2]);
    rmSync(dirname(file), { recursive: true });
  });

  test.skipIf(isWindows).each([
    ['SIGINT', 'process.on("SIGINT", () => process.exit(5));', 5],
    ['SIGTERM', '', 143],
    ['SIGUSR2', '', 128 + constants.signals.SIGUSR2],
  ] as const)('it passes on %s, and saves the recording', async (signal, handler, status) => {
    const out = join(folder, `${signal}.ndjson`);
    const watch = startWatch('--out', out, '--', ...retryingProgram(`process.stdin.resume(); ${handler}`));
    await watch.printed('stdout', /done/);
    watch.child.kill(signal);
    expect([(await watch.done).exit, triesIn(readFileSync(out, 'utf8'))]).toEqual([status, 2]);
  });

  test('it leaves the port of NODE_OPTIONS=--inspect to the program', async () => {
    const free = await listenOnLoopback(0);
    await free.close();
    const env = { ...process.env, NODE_OPTIONS: `--inspect=${free.port}` };
    const { stdout } = await startWatchWith({ env }, ['--', process.execPath, '-p', 'inspector.url()']).done;
    expect(stdout).toContain(`ws://127.0.0.1:${free.port}/`);
  });

  test('it serves the trace to its own page only, and lets that page fetch the end', async () => {
    const watch = startWatch('--', ...retryingProgram('process.stdin.resume();'));
    onTestFinished(() => void watch.child.stdin.end());
    const { origin, hostname } = new URL(await watch.address());
    expect(hostname).toBe('127.0.0.1');
    const [refused] = (await once(get(origin + tracePath, { headers: { host: 'example.com' } }), 'response')) as [
      IncomingMessage,
    ];
    expect(refused.resume().statusCode).toBe(403);

    await watch.printed('stdout', /done/);
    const status = async () => (await (await fetch(origin + statusPath)).json()) as object;
    expect(await status()).not.toHaveProperty('exit');
    watch.child.stdin.end();
    await expect.poll(status, { timeout: 30_000 }).toMatchObject({ exit: 0 });
    const response = await fetch(origin + tracePath);
    expect(response.headers.has('access-control-allow-origin')).toBe(false);
    expect(triesIn(await response.text())).toBe(2);
    expect(await watch.done).toMatchObject({ exit: 0, stderr: expect.stringContaining('add --out FILE') as string });
  });
});
