import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { startZootrope, zootrope } from '../fixtures/zootrope.ts';

test.each([
  [[], 'say which program to run: zootrope try -- python3 job.py {hosts}'],
  [['--limit', '0s', '--', 'true'], '--limit takes a time of up to an hour, such as 30s, not "0s"'],
  [['--check', 'lock', '--', 'true'], '--check: "lock" is not a claim; try "/report under /lock"'],
  [['--', 'no-such-program'], 'cannot run "no-such-program": there is no such program'],
])('%s is refused', async (args, why) => {
  const { exit, stdout, stderr } = await callZootrope('try', ...args);
  expect([exit, stdout, stderr.split('\n').at(-2)]).toEqual([2, '', `zootrope: ${why}`]);
});

/** Connects, and then does as it is told. */
const program = (then: string) => [
  process.execPath,
  '--input-type=module',
  '-e',
  `const { connect } = await import(${JSON.stringify(`${process.cwd()}/dist/core/node/client.js`)});
   const zk = await connect(process.env.ZK_CONNECT); ${then}`,
];

test.each([
  [
    'never connects',
    ['--', process.execPath, '-e', 'process.exit("{hosts}" === process.env.ZK_CONNECT ? 0 : 1)'],
    /the program never connected to .* ended with status 0/,
  ],
  [
    'fails',
    program('console.error("out of paper"); process.exit(3)'),
    /ended with status 3; its last output: out of paper$/,
  ],
  ['fails silently', program('process.exit(3)'), /ended with status 3, and printed nothing$/],
  ['never ends', ['--limit', '3s', '--', ...program('')], /was still running after 3/],
  ['does nothing', program('await zk.close()'), /held no lock and wrote nothing, so there is no moment for a fault$/],
  [
    'writes elsewhere',
    ['--check', '/report under /lock', '--', ...program('await zk.create("/page"); await zk.close()')],
    /no holder of \/lock wrote \/report; client-1 wrote \/page without a lock$/,
  ],
])('a program that %s without any fault is told in one line', { tags: 'nightly' }, async (_what, args, line) => {
  const { exit, stdout, stderr } = await zootrope('try', ...(args.includes('--') ? args : ['--', ...args]));
  expect([exit, stdout, stderr.trim().split('\n')]).toEqual([
    2,
    '',
    ['zootrope: running it without faults', expect.stringMatching(line)],
  ]);
});

test('a claim that breaks without any fault is a finding', async () => {
  const write = `const other = await connect(process.env.ZK_CONNECT);
    await zk.create('/report'); await zk.create('/lock'); await zk.create('/lock/x-lock-', 'ana', { mode: 'ephemeralSequential' });
    await other.setData('/report', 'by nobody'); await zk.close(); await other.close();`;
  const { exit, stdout } = await zootrope('try', '--json', '--check', '/report under /lock', '--', ...program(write));
  const withoutFault = 'one write by client-2 while ana held it';
  expect([exit, JSON.parse(stdout)]).toEqual([
    1,
    { status: 'broken', found: true, withoutFault, faults: [], untried: [] },
  ]);
});

const listener = createServer();
beforeAll(() => once(listener.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void listener.close());

/** @returns a program whose child ignores SIGTERM, and how to wait until that one runs. */
function withChild(whenItRuns: string) {
  const { port } = listener.address() as AddressInfo;
  const child = `process.on('SIGTERM', () => {});
    require('net').connect(${port}, '127.0.0.1', () => console.log('here')).resume()`;
  const parent = `require('child_process').spawn(process.execPath, ['-e', process.argv[1]])
    .stdout.once('data', () => { ${whenItRuns} })`;
  const runs = once(listener, 'connection').then(([socket]) => {
    const gone = once((socket as Socket).on('error', () => {}).resume(), 'close');
    return { gone };
  });
  return { command: [process.execPath, '-e', parent, child], runs };
}

test('Ctrl-C ends the program, and all that it started', async () => {
  const { command, runs } = withChild('');
  const { child, done } = startZootrope('try', '--', ...command);
  const { gone } = await runs;
  child.kill('SIGINT');
  child.kill('SIGINT');
  expect(await done).toMatchObject({
    exit: 130,
    stdout: expect.stringContaining('Stopped before there was anything to report.'),
  });
  await gone;
});

test('what a program leaves behind ends with it', { tags: 'nightly' }, async () => {
  const { command, runs } = withChild('process.exit()');
  const { done } = startZootrope('try', '--', ...command);
  const { gone } = await runs;
  expect((await done).exit).toBe(2);
  await gone;
});
