import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const late = `# Late
ana and bo take /report-lock, work 4.5 s, write the report
2 s: pause ana for 20 s
expect a late write`;

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

describe('a text runs as a lesson does', () => {
  test('and says of each line whether it is true', async () => {
    const text = file('late.txt', `${late}\nexpect ana never writes`);
    expect(await zootrope('run', text)).toEqual({
      exit: 1,
      stderr: '',
      stdout: `Not true. Ana writes the report at 22 s.
${text}:4: ✓ expect a late write: Ana writes the report over Bo’s, at 22 s.
${text}:5: ✗ expect ana never writes: Ana writes the report at 22 s.
Assumed: on ZooKeeper; session timeout 10 s; works on if the lock is lost; they start at 0.2, 1 s; 1 server; client kazoo (kazoo 2.8); tickTime 2 s; no fencing; no lock timeout; network delay 10 ms; ends at 22 s.
`,
    });
    const { assumed, ...report } = JSON.parse((await zootrope('run', text, '--json')).stdout) as { assumed: unknown[] };
    expect(report).toEqual({ expect: [true, false], mistakes: [], untested: [] });
    expect(assumed[0]).toEqual({
      says: 'on ZooKeeper',
      text: `${late.replace('expect', 'on ZooKeeper\nexpect')}\nexpect ana never writes`,
    });
    expect(await zootrope('run', file('true.txt', late))).toMatchObject({ exit: 0 });
  });

  test('from standard input, too', () => {
    const args = ['dist/core/node/cli.js', 'run', '-', '--json'];
    const { status, stdout } = spawnSync(process.execPath, args, {
      input: `\uFEFF${late.replaceAll('\n', '\r\n')}\r\n`,
    });
    expect([status, JSON.parse(stdout.toString())]).toMatchObject([0, { expect: [true], mistakes: [], untested: [] }]);
  });

  test('a line that does not parse exits with 2, its location and a suggestion', async () => {
    const text = file('slip.txt', `${late}\n3 s: freeze bo for 1 s`);
    expect(await zootrope('run', text)).toEqual({
      exit: 2,
      stdout: '',
      stderr: `${text}:5: “freeze bo for 1 s” isn’t understood\n  try: 3 s: pause bo for 1 s\n`,
    });
    const { exit, stdout } = await zootrope('run', text, '--json');
    expect(exit).toBe(2);
    expect(JSON.parse(stdout)).toEqual({
      expect: [null],
      untested: [],
      assumed: [],
      mistakes: [
        {
          line: 5,
          code: 'not-understood',
          says: '“freeze bo for 1 s” isn’t understood',
          instead: '3 s: pause bo for 1 s',
        },
      ],
    });
    expect(await zootrope('figure', text)).toMatchObject({ exit: 2, stdout: '' });
  });

  test('a fault that waits for something that never happens is no success', async () => {
    const text = file('idle.txt', `${late}\nwhen ana expires: kill bo\nwhen bo gives up: kill bo`);
    const { exit, stdout } = await zootrope('run', text, '--json');
    expect(exit).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({ mistakes: [], idle: [{ line: 6 }] });
  });

  test('its trace can be checked again, with the same answer', async () => {
    const [text, trace] = [file('kept.txt', `${late}\nexpect 2 late writes`), join(folder, 'kept.ndjson')];
    expect(await zootrope('run', text, '--seed', '9', '--out', trace)).toMatchObject({ exit: 1 });
    const { exit, stdout } = await zootrope('check', trace);
    expect(exit).toBe(1);
    expect(stdout).toMatch(/seed 9 .*\n✓ holds {3}expect a late write\n✗ broken {2}expect 2 late writes: .*22 s\.\n$/);
  });

  test('it is drawn', async () => {
    const picture = join(folder, 'late.html');
    expect(await zootrope('figure', file('drawn.txt', late), '--out', picture)).toMatchObject({ exit: 0, stderr: '' });
    expect(readFileSync(picture, 'utf8')).toMatch(
      /<h1>Late<\/h1>\n<p>True\. Ana writes the report over Bo’s, at 22 s\./,
    );
    const { stdout } = await zootrope('figure', join(folder, 'drawn.txt'), '--at', '16s');
    expect(stdout).toMatch(/^<svg .*<title>Late<\/title>.*<\/svg>\n$/s);
    expect(stdout).not.toContain('>late<');
  });
});

describe('pages are checked', () => {
  const fence = (text: string) => `\`\`\`zootrope\n${text}\n\`\`\`\n`;

  test('a claim that is no longer true exits with 1, its file and line', async () => {
    const [good, bad] = [
      file('good.md', fence(late)),
      file('bad.md', `Said once:\n\n${fence(`${late}\nexpect 1 write`)}`),
    ];
    expect(await callZootrope('check', good)).toMatchObject({
      exit: 0,
      stdout: expect.stringContaining(`${good}:5: ✓`),
    });
    const { exit, stdout } = await callZootrope('check', good, bad);
    expect(exit).toBe(1);
    expect(stdout).toContain(`${bad}:8: ✗ expect 1 write: There are 2 writes`);
  });

  test('under many seeds: what holds by luck does not count', async () => {
    const lucky = file('lucky.md', fence('ana and bo take /lock, work 1 s\nexpect ana lets go after 1292 ms'));
    expect(await callZootrope('check', lucky, '--seeds', '1')).toMatchObject({ exit: 0 });
    const { exit, stdout } = await callZootrope('check', lucky);
    expect(exit).toBe(1);
    expect(stdout).toMatch(/✗ .* \(fails in \d+ of 20 runs, one of them with seed 1\d\d\): /);
  });

  test('and a line that is not understood is a 2', async () => {
    const wrong = file('wrong.md', `\n${fence('ana takes /lock\nana sleeps')}`);
    const { exit, stderr } = await callZootrope('check', wrong);
    expect([exit, stderr]).toEqual([2, expect.stringContaining(`${wrong}:4: `)]);
  });
});

describe('a file that is not text gets a one-line error', () => {
  test.each([
    [['run', 'missing.txt'], 'cannot read missing.txt: there is no such file'],
    [['run', 'docs'], 'cannot read docs: it is a folder'],
    [['run', 'docs/sentences/start.md'], 'start.md is a page with sentences in it: use zootrope check docs/'],
    [['run', 'LICENSE', '--full-size'], '--full-size applies only to lessons; a scenario runs as it is written'],
    [['run', 'LICENSE', '--set', 'callers=2'], '--set applies only to lessons; in a scenario, write it as a sentence'],
    [['check', 'README.md', '--seeds', 'many'], '--seeds takes a number of runs from 1 to 1000, not "many"'],
    [['check', 'README.md', 'run.ndjson'], 'or pages: zootrope check docs/*.md; run.ndjson is not a page'],
    [['check', 'run.ndjson', '--seeds', '3'], '--seeds applies only to pages, such as docs/*.md'],
  ])('%j', async (args, problem) => {
    const { exit, stdout, stderr } = await callZootrope(...args);
    expect([exit, stdout, stderr]).toEqual([2, '', expect.stringMatching(/^zootrope: .*\n$/)]);
    expect(stderr).toContain(problem);
  });

  test('a lesson’s name is the lesson, whatever files there are', async () => {
    const { stdout } = await callZootrope('run', 'two-holders');
    expect(stdout).toMatch(/^two-holders\/as-written/m);
  });
});
