import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findPosix } from '../../../e2e/servers/find-system-feature.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

let folder = '';
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'zootrope-'))));
afterEach(() => rmSync(folder, { recursive: true }));

test('an SVG for light and dark goes to standard output, with a description', { tags: 'nightly' }, async () => {
  const { exit, stdout, stderr } = await zootrope('figure', 'two-holders');
  expect({ exit, stderr }).toEqual({ exit: 0, stderr: '' });
  expect(stdout).toMatch(/^<svg [^\n]*<title>Two holders: The code as it is<\/title>/);
  expect(stdout).toMatch(/<\/svg>\n$/);
  expect(stdout).toContain('color-scheme:light dark');
  expect(stdout).toContain('>late write<');
});

test.each(['3', '16s', '16000 ms'])('at %s there is no late write yet', async (at) => {
  const { exit, stdout } = await callZootrope('figure', 'two-holders', '--at', at);
  expect(exit).toBe(0);
  expect(stdout).toContain('Bo: holds the lock');
  expect(stdout).not.toContain('Ana’s old numbers');
});

test('a page has the figure and its events, and asks for no other file', { tags: 'nightly' }, async () => {
  const file = join(folder, 'figure.html');
  expect(await callZootrope('figure', 'two-holders/corrected', '--out', file)).toEqual({
    exit: 0,
    stdout: '',
    stderr: '',
  });
  const page = readFileSync(file, 'utf8');
  expect(page).toContain('<title>Two holders: Refuse writes from old holders</title>');
  expect(page).toMatch(/<li><time>0\.29 s<\/time> Ana lists the znodes, is first, and takes the lock\.<\/li>/);
  expect(page).not.toMatch(/ (src|href)=|url\(|@import/);
  expect(readdirSync(folder)).toEqual(['figure.html']);
});

test.each([
  [['two-folders'], 'there is no lesson "two-folders"; did you mean "two-holders"?'],
  [['two-holders/wrong'], '"two-holders" has no variant "wrong"; it has: as-written, '],
  [['two-holders', '--at', '99'], '--at 99: "two-holders" has no beat 99; it has 0, 1, 2, 3, 4, '],
  [['two-holders/corrected', '--at', '4'], '--at 4: "late-write" never happens in two-holders/corrected\n'],
  [['two-holders', '--at', 'noon'], '--at takes a time, such as 12s, or the number of a beat, not "noon"\n'],
  [['two-holders', '--at', '90s'], '--at 90s is after the end of the figure, which is at 25000 ms\n'],
  [['two-holders', '--out', 'a.png'], '--out takes a name that ends in .svg, .html or .mmd, not "a.png"\n'],
  [[], '"figure" takes one lesson: zootrope figure LESSON[/VARIANT]\n'],
])('%j is answered in one line', async (args, problem) => {
  const { exit, stdout, stderr } = await callZootrope('figure', ...args);
  expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
  expect(stderr).toContain(`zootrope: ${problem}`);
  expect(stderr.split('\n')).toHaveLength(2);
});

test('what a link points to is not replaced', needs(findPosix()), async () => {
  const [precious, link] = [join(folder, 'precious.svg'), join(folder, 'link.svg')];
  writeFileSync(precious, 'what was there before');
  symlinkSync(precious, link);
  const { exit, stderr } = await zootrope('figure', 'two-holders', '--out', link);
  expect({ exit, stderr }).toEqual({
    exit: 2,
    stderr: `zootrope: ${link} is a link to ${precious}; give the name of the file itself\n`,
  });
  expect(readFileSync(precious, 'utf8')).toBe('what was there before');
});

test.each(['timeline', 'stage', 'messages'])(
  'the %s of a saved trace is that of the run that made it',
  async (view) => {
    const trace = join(folder, 'run.ndjson');
    const run = ['two-holders', '--seed', '3', '--set', 'silenceMs=15000', '--decide', '13 s: kill bo'];
    await callZootrope('run', ...run, '--out', trace);
    const drawn = await callZootrope('figure', ...run, '--view', view);
    expect(drawn).toMatchObject({ exit: 0, stderr: '' });
    expect(await callZootrope('figure', trace, '--view', view)).toEqual(drawn);
    expect(await callZootrope('figure', 'two-holders', '--view', view)).not.toEqual(drawn);
  },
);

test('a text and its trace give the same Mermaid', async () => {
  const [text, trace] = [join(folder, 'run.txt'), join(folder, 'run.ndjson')];
  writeFileSync(text, 'ana takes /lock, works 1 s');
  await callZootrope('run', text, '--seed', '3', '--out', trace);
  const drawn = await callZootrope('figure', text, '--seed', '3', '--format', 'mermaid');
  expect(drawn.stdout).toMatch(/^sequenceDiagram\n.*p0->>p\d: .*acquire \/lock\n/s);
  expect(await callZootrope('figure', trace, '--format', 'mermaid')).toEqual(drawn);
});

test.each([
  ['two-holders --view chart', 'there is no view "chart"; did you mean "statechart"?'],
  ['two-holders --format png', '--format takes svg, html or mermaid'],
  ['two-holders --format html --out a.svg', '--format html contradicts --out a.svg'],
  ['two-holders --view stage --format mermaid', 'Mermaid can show the views "messages" and "statechart"'],
  ['two-holders --view stage --machine ana', 'only for the view "statechart"'],
  ['two-holders --machine cleo', 'no statechart for "cleo"; it has ana/kazooLock, bo/kazooLock'],
  ['--machine session --seed 1', '--seed does not apply to a machine without a run'],
  ['README.md --line 1', 'no zootrope fence at line 1'],
  ['README.md --seed 1', '--seed does not apply to a page'],
])('figure %s is refused', async (args, problem) => {
  const { exit, stderr } = await callZootrope('figure', ...args.split(' '));
  expect(exit).toBe(2);
  expect(stderr).toContain(problem);
});

test('--line draws one fence of a page, with its settings', async () => {
  const page = join(folder, 'one.md');
  writeFileSync(page, '# Page\n\n```zootrope\nlesson: two-holders\nview: stage\nat: 12s\n```\n');
  const drawn = await callZootrope('figure', page, '--line', '3');
  expect(drawn.stdout).toMatch(/^<svg/);
  expect(drawn).toEqual(await callZootrope('figure', 'two-holders', '--view', 'stage', '--at', '12s'));
});

test('a lesson’s ending is the same from its name and from a fence', { tags: 'nightly' }, async () => {
  const page = join(folder, 'one.md');
  writeFileSync(page, '```zootrope\nlesson: clocks\nview: ending\n```\n');
  const drawn = await callZootrope('figure', 'clocks', '--view', 'ending');
  expect(drawn.stdout).toMatch(/^<svg.*>To the wrong address<.*>To the right address</);
  expect(await callZootrope('figure', page, '--line', '1')).toEqual(drawn);
  expect(await callZootrope('check', page)).toMatchObject({ exit: 0 });
});

test.each([
  ['clocks --seed 3', '--seed does not apply to the view "ending"'],
  ['clocks --format mermaid', 'use --format svg or html'],
  ['clocks/corrected', 'did you mean "clocks"?'],
  ['--machine session', 'needs a lesson'],
])('the ending of %s is refused', async (args, problem) => {
  const { exit, stderr } = await callZootrope('figure', ...args.split(' '), '--view', 'ending');
  expect({ exit, stderr }).toEqual({ exit: 2, stderr: expect.stringContaining(problem) });
});

const lockFence = '```zootrope\nview: messages\nana takes /lock, works 1 s\n```\n';

test.each(['--view stage', '--format html', '--format mermaid', '--narrow', '--at 500ms'])(
  '%s draws a page’s only fence without --line',
  async (option) => {
    const page = join(folder, 'only.md');
    writeFileSync(page, `# Page\n\n${lockFence}`);
    const drawn = await callZootrope('figure', page, ...option.split(' '));
    expect(drawn.exit).toBe(0);
    expect(drawn).toEqual(await callZootrope('figure', page, '--line', '4', ...option.split(' ')));
  },
);

test.each([
  ['svg', /^<svg/],
  ['mmd', /^sequenceDiagram/],
  ['md', /^# Page\n\n<figure/],
  ['html', /^# Page\n\n<figure/],
])('a page with one fence, written to a .%s file, begins with %s', async (extension, start) => {
  const page = join(folder, 'only.md');
  const out = join(folder, `only-drawn.${extension}`);
  writeFileSync(page, `# Page\n\n${lockFence}`);
  await callZootrope('figure', page, '--out', out);
  expect(readFileSync(out, 'utf8')).toMatch(start);
});

test.each([
  [0, 'has no fence named zootrope'],
  [2, 'has 2 zootrope fences; pick one with --line (4, 8)'],
])('a page with %i fences is not one picture', async (count, problem) => {
  const page = join(folder, 'several.md');
  writeFileSync(page, `# Page\n\n${lockFence.repeat(count)}`);
  const { exit, stderr } = await callZootrope('figure', page, '--out', join(folder, 'several.svg'));
  expect(exit).toBe(2);
  expect(stderr).toContain(problem);
});

test('a text may have a fence’s settings', async () => {
  const text = join(folder, 'run.txt');
  writeFileSync(text, 'view: messages\r\nana takes /lock, works 1 s');
  expect((await callZootrope('figure', text)).stdout).toContain('>acquire /lock<');
  for (const command of ['run', 'check'])
    expect(await callZootrope(command, text)).toMatchObject({ exit: 0, stderr: '' });
});

test.each([
  ['# Our outage', '>Our outage<'],
  ['# Our outage\nview: messages', '>Our outage<'],
  ['# Our outage\ncaption: In <March>', '>In &lt;March&gt;<'],
  ['', undefined],
])('an SVG has its author’s title above it: %j', async (lines, heading) => {
  const text = join(folder, 'run.txt');
  writeFileSync(text, `${lines}\nana takes /lock, works 1 s`);
  const { stdout } = await callZootrope('figure', text);
  expect(/<text [^>]* y="-[^>]*(>[^<]*<)/.exec(stdout)?.[1]).toBe(heading);
});

test.each(['# No settings', 'view: messages'])(
  'a fault that hits nothing gets a warning, and is named in the picture: %s',
  async (first) => {
    const file = join(folder, 'text.txt');
    writeFileSync(file, `${first}\nApp calls API\nAPI calls DB\ndrop the next message from DB to App`);
    const { exit, stdout, stderr } = await callZootrope('figure', file);
    expect([exit, stdout]).toEqual([0, expect.stringMatching(/<text [^>]*>Not tested\./)]);
    expect(stderr).toMatch(/text\.txt:4: warning: Not tested\. .* DB sends no message to App\. Put the fault .*\n$/);
  },
);

test.each([[[]], [['--view', 'stage']], [['--format', 'mermaid']], [['--format', 'html']]])(
  'with %j, a lesson’s picture says so if an added fault hits nothing, and only then',
  { tags: 'nightly' },
  async (flags) => {
    const pausedAt = (time: string) =>
      callZootrope(
        'figure',
        'two-holders',
        '--set',
        'silenceMs=0',
        '--decide',
        `${time}: pause ana for 20 s`,
        ...flags,
      );
    const doubt = expect.stringContaining('Not tested. The fault pause');
    expect(await pausedAt('200 s')).toEqual({ exit: 0, stdout: doubt, stderr: doubt });
    expect(await pausedAt('2 s')).toEqual({ exit: 0, stdout: expect.not.stringContaining('Not tested'), stderr: '' });
  },
);

test(
  'a chain’s trace opens as it was recorded, whether or not its release could drop the reply',
  { tags: 'nightly' },
  async () => {
    const earlier = join(import.meta.dirname, '../../authoring/language/fixtures/direct-hops-0.5.0.ndjson');
    const text = join(folder, 'text.txt');
    const current = join(folder, 'trace.ndjson');
    writeFileSync(text, (JSON.parse(readFileSync(earlier, 'utf8').split('\n')[0]!) as { text: string }).text);
    await callZootrope('run', text, '--out', current);
    for (const trace of [earlier, current]) {
      expect((await callZootrope('check', trace)).exit).toBe(0);
      const { exit, stdout } = await callZootrope('figure', trace, '--format', 'mermaid');
      expect([exit, stdout.includes('(lost)')]).toEqual([0, trace === current]);
    }
  },
);

test('a primer’s freeze of a client that only keeps a session has hit', async () => {
  const text = join(folder, 'primer.txt');
  writeFileSync(text, 'lesson: how-sessions-work/countdown');
  expect((await callZootrope('figure', text)).stdout).toMatch(/^<svg(?!.*Not tested)/s);
});
