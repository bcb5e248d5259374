import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, describe, expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { callZootrope } from '../fixtures/call-zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function traceOf(what: string): Promise<string> {
  const out = join(folder, 'out.ndjson');
  await callZootrope('run', what, '--out', out);
  return readFileSync(out, 'utf8');
}

const check = (trace: string, ...flags: string[]) => callZootrope('check', saved('run.ndjson', trace), ...flags);
const figure = (trace: string) => callZootrope('figure', saved('run.ndjson', trace));

const thisVersion = `"writtenBy":"${manifest.version}",`;
const lateWrite = 'ana and bo take /lock, work 5 s, write the report\n2 s: pause ana for 20 s\nexpect a late write';
const realText = String(
  gunzipSync(readFileSync(new URL('../../embedding/fence/fixtures/real-text.ndjson.gz', import.meta.url))),
);

describe.each([
  ['a lesson', () => traceOf('two-holders')],
  ['a text', () => traceOf(saved('late.txt', lateWrite))],
])('the trace of %s', (_name, record) => {
  const altered = async (): Promise<string> => (await record()).replace('"type":"queued"', '"type":"lined-up"');

  test('names the version in package.json, and replays', async () => {
    const trace = await record();
    expect(trace).toContain(thisVersion);
    expect(await check(trace)).toMatchObject({ exit: 0, stderr: '' });
    expect(await figure(trace)).toMatchObject({ exit: 0, stderr: '' });
  });

  test('is refused if this version wrote it and it doesn’t replay', async () => {
    const trace = await altered();
    const refused = { exit: 2, stdout: '', stderr: expect.stringMatching(/^zootrope: .*; the trace was altered\n$/) };
    expect(await check(trace)).toMatchObject(refused);
    expect(await figure(trace)).toMatchObject(refused);
  });

  test.each(['"writtenBy":"99.0.0",', ''])('with %j, is shown as recorded if it doesn’t replay', async (writer) => {
    const trace = (await altered()).replace(thisVersion, writer);
    const warned = { exit: 0, stderr: expect.stringMatching(/^zootrope: .*shown and judged as recorded.*\n$/) };
    expect(await check(trace)).toMatchObject(warned);
    expect(await figure(trace)).toMatchObject({ ...warned, stdout: expect.stringContaining('<svg') });
  });
});

test('a text’s trace from another version gets the verdict of its records, not that of today’s simulation', async () => {
  // Today, the text in this header gives no late write.
  const trace = (await traceOf(saved('late.txt', lateWrite))).replace(thisVersion, '').replace('for 20 s', 'for 1 s');
  const { exit, stdout } = await check(trace);
  expect([exit, stdout]).toEqual([0, expect.stringMatching(/^True\. Ana writes.*✓ holds +expect a late write/s)]);
});

test('a text’s real trace gets the verdict of that run, and none if it was interrupted or altered', async () => {
  expect((await check(realText)).stdout).toContain('✓ holds   expect no late write');

  const end = { seq: 89, atMs: 7000, actor: 'run', kind: 'end', cause: null, why: 'stopped' };
  const interrupted = [...realText.split('\n').slice(0, 90), JSON.stringify(end)].join('\n');
  expect(await check(interrupted)).toMatchObject({
    exit: 1,
    stdout: expect.stringContaining('? unknown expect no late write'),
    stderr: expect.stringMatching(/Not tested.*interrupted/),
  });

  const altered = realText.replace('"lesson":', `${thisVersion}$&`).replace('"to":"held"', '"to":"idle"');
  expect((await check(altered)).stderr).toContain('the trace was altered');
});

test.each([
  ['a fault that hits nothing', 'ana and bo take /lock, write the report\n60 s: kill ana\nexpect no late write'],
  ['no work to judge', 'ana takes /lock, writes the report\n0 s: kill ana\nexpect no late write'],
])('the trace of a text with %s is unknown, and fails, in words and in JSON', async (_name, text) => {
  const trace = await traceOf(saved('missed.txt', text));
  expect(await check(trace)).toMatchObject({ exit: 1, stdout: expect.stringContaining('? unknown') });
  const { exit, stdout } = await check(trace, '--json');
  expect([exit, JSON.parse(stdout)]).toMatchObject([
    1,
    { claims: [{ verdict: 'unknown', why: expect.stringMatching(/^Not tested/) }] },
  ]);
});

test('the trace of a lesson with a fault that hit nothing fails, as its run does', async () => {
  const out = join(folder, 'missed.ndjson');
  const ran = await callZootrope(
    'run',
    'two-holders/corrected',
    '--decide',
    'pause:bo@500000-510000',
    '--out',
    out,
    '--json',
  );
  const checked = await callZootrope('check', out, '--json');
  expect([checked.exit, checked.stdout]).toEqual([1, ran.stdout]);
});
