import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findPosix, findSystemFile } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

// Starting a process can take seconds on a busy machine.
vi.setConfig({ testTimeout: 60_000 });

let folder = '';
const path = (name: string) => join(folder, name);
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const run = ['run', 'timing-not-load/lock', '--set', 'callers=3'];

test('a pipe is written to, and stays a pipe', needs(findPosix()), async () => {
  execFileSync('mkfifo', [path('pipe')]);
  const reader = spawn('cat', [path('pipe')]);
  let read = '';
  reader.stdout.on('data', (chunk) => (read += String(chunk)));
  const done = once(reader, 'close');
  expect(await zootrope(...run, '--out', path('pipe'))).toMatchObject({ exit: 0, stderr: '' });
  expect(lstatSync(path('pipe')).isFIFO()).toBe(true);
  await done;
  expect(read).toMatch(/"kind":"end".*\n$/);
});

test('what a link points to is not replaced, nor is the link', needs(findPosix()), async () => {
  writeFileSync(path('precious'), 'what was there before');
  symlinkSync('precious', path('link'));
  const stderr = `zootrope: ${path('link')} is a link to precious; give the name of the file itself\n`;
  expect(await callZootrope(...run, '--out', path('link'))).toEqual({ exit: 2, stdout: '', stderr });
  expect(readFileSync(path('link'), 'utf8')).toBe('what was there before');
  expect(readdirSync(folder).sort()).toEqual(['link', 'precious']);
});

test('a replaced file keeps its mode, and a hard link to it keeps the old content', needs(findPosix()), async () => {
  writeFileSync(path('trace'), 'what was there before', { mode: 0o600 });
  linkSync(path('trace'), path('backup'));
  await callZootrope(...run, '--out', path('trace'));
  expect(readFileSync(path('trace'), 'utf8')).toMatch(/"kind":"end".*\n$/);
  expect(statSync(path('trace')).mode & 0o777).toBe(0o600);
  expect(readFileSync(path('backup'), 'utf8')).toBe('what was there before');
  expect(readdirSync(folder).sort()).toEqual(['backup', 'trace']);
});

test('no other file in the folder is touched', async () => {
  writeFileSync(path('trace.part'), 'a download');
  await callZootrope(...run, '--out', path('trace'));
  expect(readFileSync(path('trace.part'), 'utf8')).toBe('a download');
  expect(readdirSync(folder).sort()).toEqual(['trace', 'trace.part']);
});

test('a dash sends a long trace through a pipe, and the report to standard error', async () => {
  const { exit, stdout, stderr } = await zootrope('run', 'timing-not-load/lock', '--out', '-');
  expect(stdout.length).toBeGreaterThan(2 ** 17);
  expect(stdout).toMatch(/^\{"schema":.*"kind":"end"[^\n]*\n$/s);
  expect([exit, stderr, existsSync('-')]).toEqual([0, expect.stringContaining(' · simulated · '), false]);
});

test('a dash sends a figure to standard output', async () => {
  const { stdout } = await callZootrope('figure', 'two-holders', '--out', '-');
  expect(stdout).toMatch(/^<svg.*<\/svg>\s*$/s);
});

test.each(['open logs', 'serve', 'try false'])('%s refuses a dash, because its report is printed', async (line) => {
  const args = line.split(' ');
  const stderr = `zootrope: "${args[0]}" prints its report on standard output, so --out takes the name of a file\n`;
  expect(await callZootrope(...args, '--out', '-')).toEqual({ exit: 2, stdout: '', stderr });
});

test.each([
  ['a missing folder', 'no/such/folder', 'there is no such folder'],
  ['a folder', '.', 'it is a folder'],
])('%s is one line, and leaves nothing', async (_what, name, why) => {
  const stderr = `zootrope: cannot write ${folder}/${name}: ${why}\n`;
  expect(await callZootrope(...run, '--out', `${folder}/${name}`)).toEqual({ exit: 2, stdout: '', stderr });
  expect(readdirSync(folder)).toEqual([]);
});

test('a full disk is one line, and leaves nothing', needs(findSystemFile('/dev/full')), async () => {
  symlinkSync('/dev/full', path('full'));
  const stderr = `zootrope: cannot write ${path('full')}: the disk is full\n`;
  expect(await callZootrope(...run, '--out', path('full'))).toEqual({ exit: 2, stdout: '', stderr });
  expect(readdirSync(folder)).toEqual(['full']);
});

test.each(['| cat > trace', '> trace'])(
  'on standard output the trace is alone: %s',
  needs(findSystemFile('/dev/stdout')),
  (into) => {
    const command = `"${process.execPath}" dist/core/node/cli.js ${run.join(' ')} --out /dev/stdout 2>"$0/report" ${into.replace('trace', '"$0/trace"')}`;
    execFileSync('sh', ['-c', command, folder]);
    expect(readFileSync(path('trace'), 'utf8')).toMatch(/^\{"schema":.*"kind":"end"[^\n]*\n$/s);
    expect(readFileSync(path('report'), 'utf8')).toContain(' · simulated · ');
  },
);
