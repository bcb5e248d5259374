import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { converse } from '../../../e2e/servers/converse.ts';
import { fourLetterWord } from '../../../e2e/servers/four-letter-word.ts';
import { connect } from '../client.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { takeTurn } from '../serve/turns/take-turn.ts';

const running: ChildProcess[] = [];
afterEach(() => running.splice(0).forEach((child) => child.kill('SIGKILL')));

/** The command as it is installed: built, in a process of its own. */
function zootrope(...args: string[]) {
  const child = spawn(process.execPath, ['dist/core/node/cli.js', 'serve', ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let stderr = '';
  child.stderr.on('data', (chunk) => (stderr += String(chunk)));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  running.push(child);
  return {
    child,
    line: async () => (await lines.next()).value as string | undefined,
    exit: async () => [((await once(child, 'close')) as [number])[0], stderr] as const,
  };
}

test.each(['SIGINT', 'SIGTERM'] as const)('serves where it says until %s', async (signal) => {
  const command = zootrope('--port', '0');
  const connectString = await command.line();
  expect(connectString).toMatch(/^127\.0\.0\.1:\d+$/);
  expect(await fourLetterWord(connectString!, 'srvr')).toContain('Mode: standalone\n');
  const client = await converse(connectString!);
  command.child.kill(signal);
  const [exit, stderr] = await command.exit();
  expect([exit, stderr.split('\n').length]).toEqual([0, 2]);
  await expect(client.hear()).rejects.toThrow('hung up');
});

test('--json says so in JSON', async () => {
  const command = zootrope('--port', '0', '--host', 'localhost', '--tick-time', '200', '--json');
  const { servers, ...said } = JSON.parse((await command.line())!) as { servers: { host: string; port: number }[] };
  const { port } = servers[0]!;
  expect(servers).toEqual([{ host: 'localhost', port }]);
  expect(said).toEqual({ connectString: `localhost:${port}`, tickTimeMs: 200, pid: command.child.pid });
  expect(await fourLetterWord(`127.0.0.1:${port}`, 'conf')).toContain('\nminSessionTimeout=400\n');
});

test('a trial ends with a verdict, a picture and an exit status', { tags: 'nightly' }, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-trial-'));
  const [script, out] = [join(folder, 'faults.txt'), join(folder, 'run.html')];
  writeFileSync(script, 'when ana holds /lock: expire ana\nwhen bo holds /lock: cut bo\n');
  const check = '/report under /lock';
  const options = ['--port', '0', '--tick-time', '200', '--json', '--control', '0'];
  const command = zootrope(...options, '--script', script, '--check', check, '--out', out);
  const { connectString, control } = JSON.parse((await command.line())!) as Record<string, string>;
  const client = await connect(connectString!);
  onTestFinished(() => client.close());
  const { sessionId } = client;
  const expired = new Promise((resolve) => client.on('expired', resolve));
  await client.create('/lock');
  await client.create('/lock/x-lock-', 'ana', { mode: 'ephemeralSequential' });
  await expired;
  const rival = await connect(connectString!, { name: 'cy' });
  await (await rival.lock('/lock')).release();
  await rival.close();
  await fetch(`${control}/stop`, { method: 'POST' });
  expect(JSON.parse((await command.line())!)).toMatchObject({
    passed: false,
    claims: [{ verdict: 'unknown', why: expect.stringContaining('No holder of /lock wrote /report') as string }],
    faults: [{ expired: sessionId }, { fault: 'when bo holds /lock: cut bo' }],
  });
  expect((await command.exit())[0]).toBe(1);
  expect(readFileSync(out, 'utf8')).toMatch(
    /<p>ana lost \/lock while holding it: a fault ended its session\..* Not tested\. No holder of/,
  );
  rmSync(folder, { recursive: true });
});

test('a picture that cannot be written keeps nobody from the verdict', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-trial-'));
  const out = join(folder, 'run.html');
  const command = zootrope('--port', '0', '--json', '--check', '/report under /lock', '--out', out);
  const { connectString } = JSON.parse((await command.line())!) as Record<string, string>;
  const client = await connect(connectString!);
  onTestFinished(() => client.close());
  await client.create('/lock');
  await client.create('/lock/x-lock-', 'ana', { mode: 'ephemeralSequential' });
  rmSync(folder, { recursive: true });
  command.child.kill('SIGTERM');
  expect(JSON.parse((await command.line())!)).toMatchObject({ passed: false, claims: [{ verdict: 'unknown' }] });
  const [exit, stderr] = await command.exit();
  expect([exit, stderr]).toEqual([2, expect.stringContaining(`cannot write ${out}: there is no such folder`)]);
});

test('a port that is taken is one clear line', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  const line = `zootrope: port ${port} of 127.0.0.1 is taken; --port N and --host ADDRESS choose others\n`;
  expect(await zootrope('--port', String(port)).exit()).toEqual([2, line]);
  other.close();
});

test.each([
  [['--port', '65536'], '--port takes a whole number from 0 to 65535, not "65536"'],
  [['--port', 'zk'], '--port takes a whole number from 0 to 65535, not "zk"'],
  [['--servers', '2'], '--servers takes 1, 3 or 5, not "2"'],
  [['--tick-time', '0'], '--tick-time takes a whole number from 10 to 3600000, not "0"'],
  [['--max-connections', '1e3'], '--max-connections takes a whole number from 0 to 1000000, not "1e3"'],
  [['--script', 'none.txt'], 'cannot read none.txt: there is no such file'],
  [['--check', 'lock'], '--check: "lock" is not a claim; try "/report under /lock"'],
  [['--control', 'x'], '--control takes a whole number from 0 to 65535, not "x"'],
  [['2181'], '"serve" takes a scenario; for a port, write --port 2181'],
  [['a.txt', 'b.txt'], '"serve" takes one scenario, and was also given "b.txt"'],
  [['--lost-as', 'reset'], '--lost-as applies only to "serve FILE.txt"'],
  [['a.txt', '--servers', '3'], '--servers applies only to a simulated ZooKeeper, not to the service of a scenario'],
  [['a.txt', '--lost-as', 'loud'], '--lost-as takes silence, reset, stall or cut, not "loud"'],
  [['a.txt', '--answer', '{'], `--answer takes JSON, such as '{"paid":true}'`],
  [['a.txt', '--out', 'a.png'], '--out takes a .html or .ndjson file, not "a.png"'],
])('%s is refused', async (args, why) => {
  expect(await callZootrope('serve', ...args)).toEqual({ exit: 2, stdout: '', stderr: `zootrope: ${why}\n` });
});

test('refuses to take turns if it has a check of its own', async () => {
  const command = zootrope('--json', '--port', '0', '--control', '0', '--check', '/report under /lock');
  const { control } = JSON.parse((await command.line())!) as { control: string };
  await expect(takeTurn(control)).rejects.toThrow('remove --check, and set zooOptions: { check }');
});

/** Serves a text that expects one call, saved as Windows would. */
async function serveApi(...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-serve-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [text, out] = [join(folder, 'api.txt'), join(folder, 'run.html')];
  writeFileSync(text, '\uFEFFapp calls api\r\napi takes 1 ms\r\nexpect 1 call\r\n');
  const command = zootrope(text, '--json', '--control', '0', '--out', out, ...args);
  const exit = command.exit();
  const { url, control } = JSON.parse((await command.line())!) as { url: string; control: string };
  const post = (route: string, body?: string) => fetch(`${control}/${route}`, { method: 'POST', body });
  const stop = async () => {
    await post('stop');
    return { verdict: JSON.parse((await command.line())!) as unknown, exit: (await exit)[0] };
  };
  return { url, out, post, stop };
}

test('serves a text over HTTP, takes and heals faults, and exits with its verdict', { tags: 'nightly' }, async () => {
  const { url, out, post, stop } = await serveApi('--answer', '[1]');
  expect((await post('faults', 'kill bo')).status).toBe(400);
  await post('faults', 'api fails 100 % of calls');
  expect((await fetch(url)).status).toBe(503);
  expect(await (await post('heal')).json()).toMatchObject({ status: 'holds' });
  expect(await (await fetch(url)).json()).toEqual([1]);
  expect(await stop()).toMatchObject({ verdict: { holds: false, status: 'broken' }, exit: 1 });
  expect(readFileSync(out, 'utf8')).toContain('2 calls');
});

test.each([
  ['no fault', '', 0],
  ['a fault that no request meets', 'drop the next message from api to app', 1],
])('a text that expects nothing, with %s, exits accordingly', { tags: 'nightly' }, async (_, fault, status) => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-serve-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'api.txt'), `app calls api\n${fault}`);
  const command = zootrope(join(folder, 'api.txt'));
  await command.line();
  command.child.kill('SIGTERM');
  expect((await command.exit())[0]).toBe(status);
});

test('a killed service refuses another process, and doesn’t pass a count that missed those attempts', async () => {
  const { url, post, stop } = await serveApi();
  await post('faults', 'kill api');
  await expect(fetch(url)).rejects.toMatchObject({ cause: { code: 'ECONNREFUSED' } });
  await post('heal');
  expect((await fetch(url)).status).toBe(200);
  const why = expect.stringContaining('can’t see the attempts that it refuses') as string;
  expect(await stop()).toMatchObject({ verdict: { holds: false, status: 'unknown', why }, exit: 1 });
});
