import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

/** A lock of kazoo's on Apache ZooKeeper 3.8.0. The process of ana was stopped for 7 s, and ben was next in line. */
const fixture = join(import.meta.dirname, '../../../docs/examples/incident/two-jobs');
const serverLog = join(fixture, 'log.1');
const clients = ['ana', 'ben'].flatMap((name) => ['--client', `${name}=${join(fixture, `${name}.log`)}`]);
/** Where the transaction begins that ended the session of ana. */
const expiryAt = 0x22e;

let folder = '';
let out = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  out = join(folder, 'picture.html');
});
afterEach(() => rmSync(folder, { recursive: true }));

async function read(...args: string[]) {
  const { exit, stdout, stderr } = await callZootrope('open', ...args, '--json');
  expect({ exit, stderr }).toEqual({ exit: 0, stderr: '' });
  return JSON.parse(stdout) as {
    log: { notes: string[]; gaps: unknown[] };
    incidents: { isWhole: boolean; says: string; holdings: { name: string; end: string | null; token: number }[] }[];
  };
}

test('the servers’ log says who lost the lock; a client’s own log, that it kept working', async () => {
  const alone = await zootrope('open', serverLog, '--out', out);
  expect(alone).toMatchObject({ exit: 0, stderr: '' });
  expect(alone.stdout).toMatch(
    /^Client 0000 lost \/report while holding it: .* for 4 s .* Client 0001 got it at once\./,
  );
  const beside = await zootrope('open', fixture, '--out', out);
  const both = await zootrope('open', serverLog, ...clients, '--out', out);
  const says =
    'ana wrongly believed for 8.2 s that it held /report. Meanwhile, ben held the lock. ana wrote 25 times after the lock had passed to ben. ' +
    'ZooKeeper had not heard from ana for 4 s and ended its session.';
  for (const { stdout } of [beside, both]) expect(stdout.split('\n')[0]).toBe(says);
  const page = readFileSync(out, 'utf8');
  expect(page).toContain(`<p>${says}</p>`);
  expect(page).toContain('<time>21:27:52.568</time> ben gets the lock, with fencing token 5.');
  expect(page).not.toMatch(/ (src|href)=|url\(|@import/);
});

test('a log that names no session gets candidates, but no ready-made guess to copy', async () => {
  writeFileSync(join(folder, 'app.log'), readFileSync(join(fixture, 'ben.log')));
  const { log } = await read(serverLog, folder);
  expect(log.notes).toEqual([expect.stringMatching(/may be 0x\w+ or 0x\w+: .*--client SESSION=FILE/)]);
});

test.each([
  [['--from', '54'], /^ana wrongly believed for 8.2 s .* ana wrote 25 times/],
  [['--from', '54', '--to', '58'], /^ana wrongly believed for at least .* ana wrote at least 14 times/],
  [['--to', '53'], /^ana wrongly believed for at least 432 ms.* perhaps with writes/],
])('a period that cuts an overlap reports it: %s', async (period, says) => {
  const { incidents } = await read(fixture, ...period.map((arg) => arg.replace(/^\d/, '2026-12-17T21:27:$&')));
  expect(incidents[0]!.says).toMatch(says);
});

test('a period just after a loss is no all-clear without the loser’s log', async () => {
  const { incidents } = await read(serverLog, '--from', '2026-12-17T21:27:54', '--to', '2026-12-17T21:27:58');
  expect(incidents[0]!.says).toMatch(/client 0000 lost it at 21:27:52 UTC\. If .* still believed/);
});

describe('--client SESSION=FILE', () => {
  const ana = '0x100000647540000';
  const ben = '0x100000647540001';

  function given(session: string, log: string, copy: string): string[] {
    cpSync(join(fixture, log), join(folder, copy));
    return ['--client', `${session}=${join(folder, copy)}`];
  }

  test.each([
    [ana, 'ben.log', 'ben.log', `it matches session ${ben}`],
    [ana, 'ben.log', 'app.log', 'it gets the lock just when that session loses it'],
    [ben, 'ana.log', 'app.log', `it matches session ${ana}`],
    ['0x1', 'ben.log', 'app.log', 'that session has no znode'],
  ])('%s is refused for %s, saved as %s', async (session, original, copy, why) => {
    const { log, incidents } = await read(serverLog, ...given(session, original, copy));
    expect(log.notes.join()).toContain(`was ignored: ${why}`);
    expect(incidents[0]!.says.includes('wrote')).toBe(original === 'ana.log');
  });

  test('an accusation that rests on it alone says so', async () => {
    const file = join(folder, 'app.log');
    writeFileSync(file, readFileSync(join(fixture, 'ana.log'), 'utf8').replaceAll(/.*DEBUG.*\n/g, ''));
    const { incidents } = await read(serverLog, '--client', `${ana}=${file}`);
    expect(incidents[0]!.says).toMatch(/app wrote 25 times.* This assumes that app had session/);
  });

  test('files of one name stay apart', async () => {
    const { incidents } = await read(
      serverLog,
      ...given(ana, 'ana.log', 'a/app.log'),
      ...given(ben, 'ben.log', 'b/app.log'),
    );
    expect(incidents[0]!.says).toContain('a/app wrote 25 times after the lock had passed to b/app.');
  });
});

test('what znodes hold is shown only when asked for', async () => {
  const names = async (...args: string[]) =>
    (await read(serverLog, ...args)).incidents[0]!.holdings.map(({ name, end, token }) => [name, end, token]);
  expect(await names()).toEqual([
    ['client 0000', 'expired', 3],
    ['client 0001', 'released', 5],
    ['client 0003', null, 13],
  ]);
  expect((await names('--data')).map(([name]) => name)).toEqual(['ana', 'ben', 'cy']);
});

describe('a log that is not whole', () => {
  const log = readFileSync(join(fixture, 'log.1'));

  test.each([
    ['cut off', log.subarray(0, expiryAt + 30), `ends in the middle of a record at byte ${expiryAt}`, null],
    // That a session expired is what the record said.
    ['damaged', log.with(expiryAt + 30, 0xff), `is damaged at byte ${expiryAt}, and was read from the next`, 'unseen'],
  ])('%s: it is read as far as it goes, and the answer says so', async (_how, bytes, note, end) => {
    writeFileSync(join(folder, 'log.1'), bytes);
    const { log: about, incidents } = await read(folder);
    expect(about.notes).toEqual([expect.stringContaining(note)]);
    expect(incidents[0]!.holdings[0]).toMatchObject({ name: 'client 0000', end });
  });

  test('without its beginning, there may have been earlier holders', async () => {
    writeFileSync(join(folder, 'log.6'), Buffer.concat([log.subarray(0, 16), log.subarray(expiryAt)]));
    const { incidents } = await read(folder);
    expect(incidents[0]).toMatchObject({ isWhole: false });
  });
});

test('a log from after a restart is whole with the snapshot from before it', async () => {
  const restarted = join(import.meta.dirname, '../fixtures/restarted');
  const { log, incidents } = await read(restarted, '--data');
  expect(log).toMatchObject({ notes: [], gaps: [] });
  expect(incidents[0]).toMatchObject({
    isWhole: true,
    holdings: [
      { name: 'ana', end: 'expired', token: 4, sessionTimeoutMs: 4000 },
      { name: 'ben', end: 'released', token: 6 },
    ],
  });
});

test('a session of the server with id 255 is not taken for a time to live', async () => {
  const { incidents } = await read(join(import.meta.dirname, '../fixtures/server-255'));
  expect(incidents[0]!.says).toMatch(/^Client 0000 lost \/report while holding it/);
});

describe.each(['gz', 'snappy'])('a snapshot that the server has packed with %s', (packing) => {
  const packed = join(import.meta.dirname, '../fixtures/compressed', packing);

  test('says who came before the log', async () => {
    const { log, incidents } = await read(packed);
    expect(log).toMatchObject({ notes: [], gaps: [] });
    const { isWhole, holdings } = incidents[0]!;
    expect({ isWhole, ...holdings[0] }).toMatchObject({ isWhole: true, end: 'expired', token: 6 });
  });

  test('is left out when it is cut off, and the answer says so', async () => {
    const name = `snapshot.7.${packing}`;
    writeFileSync(join(folder, name), readFileSync(join(packed, name)).subarray(0, 250));
    writeFileSync(join(folder, 'log.8'), readFileSync(join(packed, 'log.8')));
    const { log, incidents } = await read(folder);
    expect(log.notes).toContain(`${name} is damaged, and was not used`);
    expect(incidents[0]).toMatchObject({ isWhole: false });
  });
});

test('the disk was full, and the server was started again: the log continues in the next file', async () => {
  const { log, incidents } = await read(join(import.meta.dirname, '../fixtures/full-disk'));
  expect(log).toMatchObject({ notes: ['full-disk/log.1 ends in the middle of a record at byte 12196'], gaps: [] });
  const { isWhole, holdings } = incidents[0]!;
  // By the clients' own traces, ana held it when the disk was full, and could not reach the new server before her session expired.
  const [before, after] = [Array<string>(8).fill('released'), ['released', 'released', 'released', null]];
  expect(isWhole).toBe(true);
  expect(holdings.map(({ end }) => end)).toEqual([...before, 'expired', ...after]);
});

test('the default picture name never overwrites a file', () => {
  const command = [resolve('dist/core/node/cli.js'), 'open', fixture];
  for (const name of ['zootrope-incident.html', 'zootrope-incident-2.html']) {
    const { stdout } = spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' });
    expect(stdout).toContain(`The picture: ${name}\n`);
  }
  expect(readdirSync(folder)).toHaveLength(2);
});

test.each([
  [[], '"open" takes files or folders of a ZooKeeper server: '],
  [['no/such/folder'], 'no/such/folder does not exist'],
  [['.github'], 'no transaction log in .github; '],
  [[join(fixture, 'ben.log')], 'ben.log: The program closed its own session, and no line '],
  [[fixture, '--from', 'noon'], '--from takes a time such as 2026-12-17T21:40, in UTC, not "noon"'],
  [[fixture, '--from', '2026-12-18', '--to', '2026-12-17 01:00+02:00'], '--from 2026-12-18 is later than --to '],
  [[fixture, '--path', '/other'], 'these logs have no lock, election, semaphore or registration '],
  [[fixture, '--client', 'ana.log'], '--client takes NAME=FILE, not "ana.log"'],
])('%j is answered in one line', async (args, problem) => {
  const { exit, stdout, stderr } = await callZootrope('open', ...args);
  expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
  expect(stderr).toContain(`zootrope: ${problem}`);
  expect(stderr.split('\n')).toHaveLength(2);
});

test('another program’s log gets no diagnosis, but the lesson that matches it, also from the built package', async () => {
  const log = join(folder, 'shop.log');
  writeFileSync(log, 'charge failed: java.net.SocketTimeoutException: Read timed out\n');
  const { exit, stderr } = await zootrope('open', log);
  expect(exit).toBe(2);
  expect(stderr).toMatch(/recognises none of these lines.*Did it happen/);
});

test('a snapshot that shows nothing doesn’t replace a log’s diagnosis', async () => {
  writeFileSync(join(folder, 'snapshot.7.gz'), 'cut off');
  const { exit, stdout } = await callZootrope('open', folder, join(fixture, 'ana.log'));
  expect(exit).toBe(0);
  expect(stdout).toMatch(/^.*your own process was paused[^]*transaction logs are missing/);
});
