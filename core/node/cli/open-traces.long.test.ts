/** Traces of our own client, recorded on Apache ZooKeeper 3.8.0. The process of ana was stopped while it held the lock. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const fixture = join(import.meta.dirname, '../../../docs/examples/incident/traces');
const linesOf = (name: string) => readFileSync(join(fixture, `${name}.ndjson`), 'utf8').split(/(?<=\n)/);

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

/** @param files what is in the traces, by the names of the clients. */
async function read(files: Record<string, readonly string[]>) {
  const paths = Object.entries(files).map(([name, lines]) => {
    const path = join(folder, `${name}.ndjson`);
    writeFileSync(path, lines.join(''));
    return path;
  });
  const { exit, stdout, stderr } = await callZootrope('open', ...paths, '--json');
  expect({ exit, stderr }).toEqual({ exit: 0, stderr: '' });
  const { log, incidents } = JSON.parse(stdout) as {
    log: { notes: string[] };
    incidents: { says: string; holdings: { name: string; end: string | null; from: string; to: string | null }[] }[];
  };
  return { ...incidents[0]!, notes: log.notes };
}

test('the picture tells who got the lock, and who still relied on it', async () => {
  const out = join(folder, 'picture.html');
  const traces = ['ana', 'ben', 'cy'].map((name) => join(fixture, `${name}.ndjson`));
  await zootrope('open', ...traces, '--out', out);
  const picture = readFileSync(out, 'utf8');
  expect(picture).toContain('ben gets the lock, with fencing token 7.');
  expect(picture).toContain('ana stops believing that it holds the lock.');
});

test('other clients’ traces show when a killed client’s session ended, but not what it believed', async () => {
  const ana = linesOf('ana');
  const isHeld = ana.findIndex((line) => line.includes('"to":"held"'));
  const { says, holdings } = await read({ ana: ana.slice(0, isHeld + 1), ben: linesOf('ben') });
  expect(says).toMatch(
    /^ana lost \/jobs\/report .* ben got it .* If ana was still running, both believed they held it\./,
  );
  const whole = await read({ ana, ben: linesOf('ben') });
  expect(holdings).toEqual(whole.holdings);
});

const asPermits = (name: string) => linesOf(name).map((line) => line.replaceAll('__lock__', '-lease-of-2-lock-'));

test('the report says how long a client believed in a permit that it had lost', async () => {
  const { says } = await read({ ana: asPermits('ana'), ben: asPermits('ben') });
  expect(says).toMatch(
    /^ana wrongly believed for at least 3\.7 s that it held a permit of \S+ Meanwhile, ben held a permit\. /,
  );
});

test('a trace alone doesn’t date a loss, or clear its client', async () => {
  const out = join(folder, 'picture.html');
  const { stdout } = await callZootrope('open', join(fixture, 'ana.ndjson'), '--out', out);
  expect(stdout).toContain('The trace shows only when ana found out, so ana may have gone on working after the loss.');
  expect(stdout).toContain('When: no later than 2026-12-22 04:35:03 UTC');
  expect(stdout).toContain('04:35:03.323  ana finds out that its session has expired.');
  const picture = readFileSync(out, 'utf8');
  expect(picture).toContain('perhaps ana’s');
  expect(picture).not.toContain('time left without a heartbeat');
});

test('a process that appends to a killed one’s trace has the same name', async () => {
  const ana = linesOf('ana');
  const isHeld = ana.findIndex((line) => line.includes('"to":"held"'));
  const { notes, holdings } = await read({ ana: [...ana.slice(0, isHeld + 1), ...linesOf('ben')] });
  expect(notes).toEqual([]);
  expect(holdings).toMatchObject([
    { name: 'ana', end: 'expired' },
    { name: 'ana', end: 'released' },
  ]);
});

test('two clients that wrote to one file are noticed', async () => {
  const ana = linesOf('ana');
  const isHeld = ana.findIndex((line) => line.includes('"to":"held"'));
  const { notes } = await read({ both: [...ana.slice(0, isHeld + 1), linesOf('ben')[0]!, ...ana.slice(isHeld + 1)] });
  expect(notes).toEqual([`both.ndjson is damaged at line ${isHeld + 3}; perhaps two clients have written to it`]);
});

test('with the servers’ log, a trace adds what its client believed', async () => {
  const traces = ['ana', 'ben'].map((name) => join(fixture, `${name}.ndjson`));
  const { stdout } = await callZootrope(
    'open',
    join(fixture, 'server'),
    ...traces,
    '--out',
    join(folder, 'picture.html'),
  );
  expect(stdout).toMatch(
    /^ana wrongly believed for 3\.7 s that it held \/jobs\/report\. Meanwhile, ben and client 0002 each .*\nWhen: 2026-12-22 04:34:58 UTC\n/,
  );
  const alone = await callZootrope('open', join(fixture, 'server'), '--out', join(folder, 'picture.html'));
  expect(alone.stdout).toMatch(/^Client 0000 lost \/jobs\/report while holding it: .* for 4 s /);
});

test('the worst is drawn, and other locks are listed with their times', async () => {
  const other = join(folder, 'cy.ndjson');
  writeFileSync(other, linesOf('cy').join('').replaceAll('/jobs/report', '/jobs/other'));
  const traces = ['ana', 'ben'].map((name) => join(fixture, `${name}.ndjson`));
  const { stdout } = await callZootrope('open', ...traces, other, '--out', join(folder, 'picture.html'));
  expect(stdout).toMatch(/^ana wrongly believed .* that it held \/jobs\/report/);
  expect(stdout).toContain('\n  2026-12-22 04:35:01 UTC  /jobs/other  no loss known\n');
});
