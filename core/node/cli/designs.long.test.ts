import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { lastSeat, soldTwice } from '../fixtures/last-seat.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Buffer): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const seat = saved('seat.js', lastSeat);

test('run prints rows, logs and verdicts, and no terminal escapes', { tags: 'nightly' }, async () => {
  const file = saved('log.js', `${lastSeat}\nat('3s', bo, () => console.log('\\x1b[2Jdone'));`);
  const { exit, stdout } = await callZootrope('run', file);
  expect(exit).toBe(0);
  expect(stdout).toMatch(/Ana → Database: count[^]*log\.js:7: log \(Bo, 3\ss\): .*done[^]*log\.js:6: ✓ The seat/);
  expect(stdout).not.toContain('\x1b');
});

test.each([
  ['false.js', soldTwice, 1, { expect: [false], findings: [{ line: 6, code: 'claim' }] }],
  ['typo.js', `${lastSeat}\nconst = 1;`, 2, { mistakes: [{ line: 7 }] }],
  ['utf16.txt', Buffer.from(`\uFEFF${lastSeat.replaceAll('\n', '\r\n')}`, 'utf16le'), 0, { expect: [true] }],
  ['typed.mts', `type Seats = number;\n${soldTwice}`, 1, { findings: [{ line: 7, code: 'claim' }] }],
  ['pasted.ts', `\`\`\`ts zootrope\ncaption: Our shop\n${lastSeat}\n\`\`\``, 0, { expect: [true] }],
  ['sentences.js', 'shop pays the bank\nexpect 1 charge', 0, { expect: [true] }],
])('run and check agree on %s', async (name, content, status, report) => {
  const file = saved(name, content);
  const ran = await callZootrope('run', file, '--json');
  const checked = await callZootrope('check', file, '--json', '--seeds', '1');
  expect([ran.exit, JSON.parse(ran.stdout)]).toMatchObject([status, report]);
  expect([checked.exit, JSON.parse(checked.stdout)]).toMatchObject([status, { texts: [report] }]);
});

test('without a claim, run says that nothing was checked', async () => {
  const { stdout } = await callZootrope('run', saved('bare.js', lastSeat.replace(/^claim.*/m, '')));
  expect(stdout).toContain('nothing was checked');
});

test('break draws a counterexample, and its lines reproduce it', async () => {
  const out = join(folder, 'race.svg');
  const { exit, stdout } = await callZootrope('break', seat, '--json', '--out', out);
  expect([exit, readFileSync(out, 'utf8')]).toEqual([1, expect.stringContaining('It breaks if')]);
  const { add } = JSON.parse(stdout) as { add: string[] };
  expect((await callZootrope('run', saved('race.js', [lastSeat, ...add].join('\n')))).exit).toBe(1);
});

test.each([
  ['svg', /^<svg/],
  ['html', /data-zootrope=/],
  ['mermaid', /sequenceDiagram/],
])('figure writes %s', async (format, expected) => {
  expect((await callZootrope('figure', seat, '--format', format)).stdout).toMatch(expected);
});

test.each(['run --on 127.0.0.1:1', 'run --seed 1', 'break --seed 1', 'figure --view stage'])(
  '%s is refused',
  async (line) => {
    const { exit, stderr } = await callZootrope(...line.split(' '), seat);
    expect([exit, stderr]).toEqual([2, expect.stringMatching(/^zootrope: --\w+ does not apply to a design.*\n$/)]);
  },
);

test(
  'break passes within the assumptions, says what breaks outside them, and takes --another and --longer',
  { tags: 'nightly' },
  async () => {
    const kinds = 'startAt: false, delay: false, pause: false, partition: false, kill: false';
    const quiet = await callZootrope('break', saved('assumed.js', `${lastSeat}\nassume({ ${kinds} });`), '--longer');
    expect(quiet.exit).toBe(0);
    expect(quiet.stdout).toMatch(/The design assumes that no start moves[^]*Outside these assumptions, it breaks if/);
    const [first, second] = [await callZootrope('break', seat), await callZootrope('break', seat, '--another')];
    expect([first.exit, second.stderr]).toEqual([1, '']);
    expect(second.stdout).not.toBe(first.stdout);
  },
);

test.each([
  ["at('1s', () => fault.kill(zk));", /real\.js:8: A real run can’t kill your ZooKeeper/],
  ["fault.pause(zk, '1s');", /real\.js:8: A real run can’t pause your ZooKeeper/],
  ["at(0, bo, () => sleep('2h'));", /would take 2\sh/],
])('--on refuses %s before it connects', async (line, message) => {
  const file = saved('real.js', `${lastSeat}\nconst zk = zookeeper();\n${line}`);
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const { exit, stderr } = await callZootrope('run', file, '--on', `127.0.0.1:${port}`).finally(() => server.close());
  expect([exit, stderr.split('\n')]).toEqual([2, [expect.stringMatching(message), '']]);
});

test('Node never evaluates a design, even one that is named as a machine', async () => {
  const mark = join(folder, 'mark');
  const file = saved(
    'imports.mjs',
    `import fs from 'node:fs';\nfs.mkdirSync(${JSON.stringify(mark)});\nexport ${lastSeat}`,
  );
  expect((await callZootrope('figure', file)).exit).toBe(2);
  expect((await callZootrope('figure', '--machine', file)).stderr).toContain('is a design');
  expect(existsSync(mark)).toBe(false);
});

test('check writes a fence’s verdict, and notices when its claim has changed', async () => {
  const page = saved('page.md', `~~~javascript zootrope\n${lastSeat}\n~~~`.replace(/^/gm, '> '));
  await callZootrope('check', '--write', page);
  const written = readFileSync(page, 'utf8');
  expect(written).toContain('> > True. The seat is sold once.');
  expect((await callZootrope('check', page)).exit).toBe(0);
  expect((await callZootrope('check', saved('page.md', written.replace('sold once', 'never free')))).exit).toBe(1);
});

test.each([
  ['sentences', 'ana takes /lock\nexpect a late write', 'stdout', 1],
  ['a lesson', 'lesson: two-holders', 'stdout', 1],
  ['ordinary code', 'md.use(zootrope);', 'stderr', 0],
] as const)('check names the line of a js fence that holds %s', async (_, text, stream, exit) => {
  const page = saved('skipped.md', `# Notes\n\n~~~js zootrope\n${text}\n~~~\n\n~~~js zootrope\n${lastSeat}\n~~~\n`);
  expect(await callZootrope('check', page)).toMatchObject({ exit, [stream]: expect.stringContaining(`${page}:3: `) });
});

const missedPause = `${lastSeat}\nat('1h', () => fault.pause(bo, '5s'));`;

test('a claim that was not tested fails, and is null in JSON', async () => {
  const file = saved('missed.js', missedPause);
  const { exit, stdout } = await callZootrope('run', file);
  expect(exit).toBe(1);
  expect(stdout).toMatch(/missed\.js:6: \? Not tested\..*\n.*missed\.js:7: \? Not tested\. The pause.* Move it to/);
  expect(stdout).not.toMatch(/✓|Evidence/);
  expect(JSON.parse((await callZootrope('run', file, '--json')).stdout)).toMatchObject({
    status: 'unknown',
    expect: [null],
    untested: [{ line: 6 }, { line: 7, code: 'fault-hits-nothing' }],
    findings: [],
  });
});

test('figure draws a design that was not tested, and marks it', async () => {
  expect(await callZootrope('figure', saved('missed.js', missedPause))).toMatchObject({
    exit: 0,
    stdout: expect.stringContaining('Not tested'),
    stderr: expect.stringContaining('warning: Not tested. The pause'),
  });
});

test('check fails a fence that was not tested, whatever stands under it', async () => {
  const page = saved('missed.md', `~~~js zootrope\n${missedPause}\n~~~\n\n> True. The seat is sold once.\n`);
  expect((await callZootrope('check', page)).exit).toBe(1);
  expect((await callZootrope('check', page, '--write')).exit).toBe(1);
});

test('break fails a search that tested nothing, and says so first', async () => {
  const kinds = 'startAt: false, delay: false, drop: false, fail: false, pause: false, partition: false, kill: false';
  const file = saved('calm.js', `${lastSeat}\nassume({ ${kinds} });`);
  expect(await callZootrope('break', file)).toMatchObject({
    exit: 1,
    stdout: expect.stringMatching(/^Not tested\. No fault was tried\. Allow one/),
  });
  expect(JSON.parse((await callZootrope('break', file, '--json')).stdout)).toMatchObject({
    status: 'unknown',
    harm: null,
    untested: [expect.stringContaining('No fault was tried')],
  });
});
