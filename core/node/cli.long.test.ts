import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { callZootrope } from './fixtures/call-zootrope.ts';
import { zootrope } from './fixtures/zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
const path = (name: string) => join(folder, name);
afterAll(() => rmSync(folder, { recursive: true }));

const lock = 'timing-not-load/lock';

test('run --json says on standard output what came out, and nothing else', async () => {
  const { exit, stdout, stderr } = await zootrope('run', lock, '--seed', '1', '--json');
  const value = JSON.parse(stdout) as { claims: { verdict: string }[] };
  expect(value).toMatchObject({
    lesson: 'timing-not-load',
    variant: 'lock',
    seed: 1,
    world: 'sim',
    knobs: { callers: 50 },
  });
  expect(new Set(value.claims.map(({ verdict }) => verdict))).toEqual(new Set(['holds']));
  expect([exit, stderr]).toEqual([0, '']);
});

test('a claim that fails is a 1', async () => {
  const { exit, stdout } = await zootrope('run', 'timing-not-load/semaphore', '--set', 'permits=9', '--json');
  expect(exit).toBe(1);
  expect(stdout).toContain('"verdict":"broken"');
});

test('a slow disk on a client is accepted if the run ends before it, and hits nothing', async () => {
  const { exit, stdout, stderr } = await callZootrope('run', 'two-holders', '--decide', 'slowDisk:ana,100@900000');
  expect([exit, stdout, stderr]).toEqual([1, expect.stringContaining('hits nothing'), '']);
});

test('lessons --json lists what there is to run', async () => {
  const { lessons } = JSON.parse((await callZootrope('lessons', '--json')).stdout) as { lessons: { id: string }[] };
  const lesson = lessons.find(({ id }) => id === 'timing-not-load');
  expect(lesson).toMatchObject({
    path: 'Overload',
    variants: expect.arrayContaining([
      expect.objectContaining({ id: 'as-written' }),
      expect.objectContaining({ id: 'burst' }),
    ]),
  });
  expect(lessons).toContainEqual(expect.objectContaining({ id: 'two-holders' }));
  expect(lesson).toHaveProperty('knobs.0', { id: 'callers', unit: 'callers', default: 50, min: 2, max: 200 });
});

test('lessons prints one line for each lesson, and the details of the one that is named', async () => {
  const { lessons } = JSON.parse((await callZootrope('lessons', '--json')).stdout) as { lessons: { id: string }[] };
  const lines = (await callZootrope('lessons')).stdout.trimEnd().split('\n');
  expect(lines.map((line) => line.split(' ')[0])).toEqual(lessons.map(({ id }) => id));
  expect((await callZootrope('lessons', 'two-holders')).stdout).toMatch(/^two-holders: .*Knobs.*silenceMs.*Claims/s);
  expect(JSON.parse((await callZootrope('lessons', 'lease', '--json')).stdout)).toEqual({
    lessons: lessons.filter(({ id }) => id === 'lease'),
  });
});

test('a trace that was kept is checked again, to the same verdicts', async () => {
  const run = await callZootrope('run', lock, '--set', 'callers=4', '--out', path('kept.ndjson'), '--json');
  const check = await callZootrope('check', path('kept.ndjson'), '--json');
  expect(JSON.parse(check.stdout)).toEqual(JSON.parse(run.stdout));
  expect(check.exit).toBe(0);
});

describe('bad usage is a 2 and one line that says what would be right', () => {
  test.each([
    [
      [],
      'missing command; use site, lessons, exercise, run, break, figure, check, watch, try, serve, open, who, or --help',
    ],
    [['sing'], 'unknown command "sing"; the commands are site, lessons, exercise, run, break, figure, check, watch'],
    [['run'], '"run" takes one lesson: zootrope run LESSON[/VARIANT]'],
    [['run', 'nothing'], 'there is no lesson "nothing"; the lessons are: registration, lost-watch'],
    [['run', 'timing-not-load/none'], 'has no variant "none"; it has: as-written, jitter, five-a-second, semaphore, '],
    [['run', lock, '--seed', 'x'], 'a seed is a whole number from 0 to 4294967295, not "x"'],
    [['run', lock, '--set', 'callers=900'], 'knob "callers" takes a whole number from 2 to 200 (callers), not "900"'],
    [['run', lock, '--set', 'callers'], '--set takes NAME=VALUE, not "callers"'],
    [['run', lock, '--set', 'colour=1'], 'has no knob "colour"; it has: callers, '],
    [['run', lock, '--on', 'zk:port'], '--on: a connect string is HOST[:PORT][,HOST[:PORT]][/CHROOT], not "zk:port"'],
    [['who', 'ana@zk', '/jobs'], 'a connect string is HOST[:PORT][,HOST[:PORT]][/CHROOT], without a user'],
    [['run', lock, '--on', 'zk:2181/a//b'], '--on: "/a//b" cannot be a root: an empty name at 3'],
    [['run', lock, '--on', 'zk:2181', '--auth', 'digest:ana'], 'take SCHEME:CREDENTIAL, such as digest:USER:PASSWORD'],
    [['run', lock, '--auth', 'digest:ana:secret'], '--auth requires --on HOST:PORT'],
    [['run', lock, '--full-size'], '"timing-not-load" has no run at full size'],
    [
      ['run', 'thundering-herd', '--full-size', '--out', 'x'],
      '--full-size can only be combined with --seed, --set and --json',
    ],
    [['run', lock, '--bogus'], "Unknown option '--bogus'\n"],
    [['run', lock, '--seed', '-1'], "an option argument starting with a dash use '--seed=-XYZ'"],
    [['run', lock, '--decide', 'drop:1'], 'no message is sent at record 1 of this run'],
    [['run', 'two-holders', '--decide', 'slowDisk:ana,100@1000'], 'ana is not a ZooKeeper server; the servers are'],
    [['lesons'], 'unknown command "lesons"; did you mean "lessons"?'],
    [['lessons', 'two-holder'], 'there is no lesson "two-holder"; did you mean "two-holders"?'],
    [['run', 'two-holders/corected'], 'did you mean "corrected"?'],
    [['run', lock, '--set', 'caller=1'], 'did you mean "callers"?'],
    [['run', lock, '--jsno'], "Unknown option '--jsno'; did you mean --json?"],
    [['lessons', '--seed', '1'], '"lessons" takes no --seed'],
    [['check'], '"check" takes one trace: zootrope check FILE.ndjson'],
    [['check', 'missing.ndjson'], 'cannot read missing.ndjson: there is no such file'],
    [['run', lock, '--out', 'no/such/folder/x'], 'cannot write no/such/folder/x: there is no such folder'],
  ])('%j', async (args, message) => {
    const { exit, stdout, stderr } = await callZootrope(...args);
    expect(stderr).toContain(message);
    expect([exit, stdout, stderr.trimEnd().split('\n')]).toEqual([2, '', [expect.any(String)]]);
  });
});

describe('a trace that cannot be believed is a 2 and one line', async () => {
  await callZootrope('run', lock, '--set', 'callers=3', '--out', path('whole.ndjson'));
  const whole = readFileSync(path('whole.ndjson'), 'utf8');
  const lines = whole.trimEnd().split('\n');
  const held = lines.findIndex((line) => line.includes('"type":"held"'));

  test.each([
    ['cut in mid-line', whole.slice(0, -30), 'was cut short after'],
    ['cut between lines', `${lines.slice(0, -1).join('\n')}\n`, 'was cut short after'],
    ['empty', '', 'this is not a trace'],
    ['of another kind', 'hello\n', 'this is not a trace'],
    ['of a newer major version', whole.replace('"version":"1.2"', '"version":"2.0"'), '2.0'],
    ['of an unknown lesson', whole.replace('timing-not-load', 'never-heard-of'), 'there is no lesson "never-heard-of"'],
    ['with a knob out of range', whole.replace('"callers":3', '"callers":3000'), 'knob "callers" takes'],
    ['with a line that is not JSON', [...lines.slice(0, 5), '{', ...lines.slice(5)].join('\n'), 'line 6'],
    [
      'altered',
      whole.replace(/(?<="type":"held".*"token":)\d+/, '1'),
      `line ${held + 1}: the replay does not produce this record`,
    ],
  ])('%s', async (name, text, message) => {
    const file = path(`${name.replaceAll(' ', '-')}.ndjson`);
    writeFileSync(file, text);
    const { exit, stdout, stderr } = await callZootrope('check', file);
    expect(stderr).toContain(message);
    expect([exit, stdout, stderr.trimEnd().split('\n')]).toEqual([2, '', [expect.any(String)]]);
    expect(readFileSync(file, 'utf8')).toBe(text);
  });
});

test('a run that sets an earlier edition’s knobs uses that edition', async () => {
  const { exit, stdout } = await callZootrope('run', 'circuit-breaker/window', '--set', 'calls=60', '--json');
  expect(exit).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ variant: 'window', knobs: { calls: 60, burst: 100 } });
});

describe('an ensemble that does not answer is a 3 and one line', () => {
  async function refused(port: number, says = 'no ZooKeeper answers at') {
    writeFileSync(path('old.ndjson'), 'what was there before');
    const on = ['--on', `127.0.0.1:${port}`, '--set', 'sessionTimeoutMs=4000'];
    const { exit, stdout, stderr } = await zootrope('run', lock, ...on, '--out', path('old.ndjson'));
    expect(stderr).toMatch(new RegExp(`^zootrope: ${says} 127.0.0.1:${port} \\(.+\\)\n$`));
    expect([exit, stdout]).toEqual([3, '']);
    expect(readFileSync(path('old.ndjson'), 'utf8')).toBe('what was there before');
  }

  /** A port that nobody listens on any more. */
  test('no server is listening', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    server.close();
    await once(server, 'close');
    await refused(port);
  });

  test.each([
    ['somebody listens and says nothing', '', 'no ZooKeeper answers at'],
    ['somebody listens who is no ZooKeeper', 'HTTP/1.1 400 Bad Request\r\n\r\n', 'no session from'],
  ])('%s', async (_who, greeting, says) => {
    const server = createServer((socket) => {
      socket.on('error', () => {});
      socket.write(greeting);
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    await refused((server.address() as AddressInfo).port, says);
    server.close();
  });
});
