import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { findPosix } from '../../../e2e/servers/find-system-feature.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const root = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(root, { recursive: true }));

function saved(name: string, content: string): string {
  const file = join(root, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}
const check = (...words: string[]) => callZootrope('check', ...words, '--seeds', '1');
const fence = (text: string) => `\`\`\`zootrope\n${text}\n\`\`\`\n`;
const untrue = 'ana takes /lock, works 1 s, writes the report\nexpect a late write';

saved('docs/[slug].md', fence('ana takes /lock'));
saved('docs/a/b.mdx', `{/*\n${fence('nonsense')}*/}\n<zootrope-figure lesson="lease" beat={1} />`);
saved('docs/c/d.html', `\uFEFF<zootrope-figure\r\n><pre>\r\n${untrue}</pre></zootrope-figure>`);
for (const name of ['requirements.txt', 'node_modules/a/b.md', '.cache/a.md']) saved(`docs/${name}`, fence('nonsense'));
saved('empty/requirements.txt', 'mkdocs');
for (const [target, link] of [
  ['..', 'a/up'],
  ['../a', 'c/back'],
  ['self.md', 'self.md'],
] as const)
  if (findPosix().found) symlinkSync(target, join(root, 'docs', link));

test.each(['docs', 'docs/*', 'docs/**', 'docs/**/*.{md,mdx,html}', 'd*s'])('%s finds each page once', async (name) => {
  const { exit, stdout, stderr } = await check(relative('', join(root, name)), join(root, 'docs/[slug].md'));
  expect([exit, stderr]).toEqual([1, '']);
  expect(stdout).toMatch(
    /d\.html:4: ✗ expect a late write.*\n3 figures in 3 pages: 1 passed, 1 failed, 1 with no “expect” to check\n$/,
  );
});

test.each([
  ['empty', 'has no page'],
  ['docs/*.rst', 'matches no page'],
  ['dosc', 'no such file'],
])('%s is refused', async (name, message) => {
  expect(await check(join(root, name))).toMatchObject({ exit: 2, stderr: expect.stringContaining(message) });
});

test.each([
  ['', 'nothing to draw'],
  ['lesson="laese"', 'did you mean "lease"?'],
  ['lesson="lease" variant="none"', 'has no variant'],
  ['lesson="lease" beat="99"', 'shows no beat "99"'],
  ['lesson="lease" beat="1" seed="8"', 'use "at"'],
  ['lesson="lease" knobs="x=1"', 'has no knob'],
  ['lesson="lease" at="noon"', 'takes a time'],
  ['lesson="lease" do="pause:zed@1-2"', 'no participant "zed"'],
  ['lesson="lease" names="zed=x"', 'no participant "Zed"'],
])('an element with %j is a mistake', async (attributes, message) => {
  const { exit, stdout } = await check(
    saved('one.md', `\n<zootrope-figure ${attributes}></zootrope-figure>`),
    '--json',
  );
  expect([exit, JSON.parse(stdout)]).toMatchObject([
    2,
    { texts: [{ mistakes: [{ line: 2, says: expect.stringContaining(message) }] }] },
  ]);
});

test('what a page computes is not tested', async () => {
  const page = saved('computed.mdx', '<zootrope-figure lesson={id} />');
  expect(await check(page)).toMatchObject({ exit: 0, stdout: expect.stringContaining(':1: ? Not tested.') });
  expect(await check(page, '--strict')).toMatchObject({ exit: 1 });
});

test('fences with settings are checked and get their verdict', async () => {
  const page = saved(
    'settings.md',
    fence('lesson: two-holders\nexpect no harm') + fence('view: stage\nana takes /lock\nexpect ana holds the lock'),
  );
  expect(await check(page, '--write')).toMatchObject({
    exit: 1,
    stdout: expect.stringContaining(':3: ✗ expect no harm'),
  });
  expect(readFileSync(page, 'utf8')).toContain('> True. Ana');
});

test('a fence that names a lesson gets its verdict, which goes out of date with its knobs', async () => {
  const page = saved('lesson.md', fence('lesson: two-holders'));
  await check(page, '--write');
  const written = readFileSync(page, 'utf8');
  expect(written).toContain('> True. Ana writes over Bo, at 22 s.');
  expect(await check(page)).toMatchObject({ exit: 0 });
  writeFileSync(page, written.replace('two-holders', '$&\nknobs: silenceMs=25000'));
  expect(await check(page)).toMatchObject({ exit: 0, stderr: expect.stringContaining(':6: warning') });
  writeFileSync(page, written.replace('two-holders', '$&/corrected'));
  expect(await check(page)).toMatchObject({ exit: 1, stdout: expect.stringContaining('out of date') });
});

test.each([
  ['At 22&nbsp;s, Ana [overwrites](https://docs.example/?page=3) Bo.', 0, undefined],
  ['Ana writes over Bo, at 12 s.', 1, 5],
])('with --strict, the verdict “%s” exits with %i', async (verdict, exit, outdated) => {
  const page = saved('numbers.md', `${fence('lesson: two-holders')}\n> True. ${verdict}\n`);
  const result = await check(page, '--strict', '--json');
  const [text] = (JSON.parse(result.stdout) as { texts: [Record<string, unknown>] }).texts;
  expect([result.exit, text['outdated'], text['warnings']]).toMatchObject([
    exit,
    outdated,
    [{ code: 'stale-verdict' }],
  ]);
});

test('a released beat that now plays another run opens in an element and in a fence', async () => {
  const element = '<zootrope-figure lesson="which-lock" beat="5"></zootrope-figure>';
  const page = saved('beats.md', `${element}\n\n${fence('lesson: runs-twice\nbeat: 6')}`);
  expect(await check(page)).toMatchObject({ exit: 0, stdout: expect.stringContaining('2 passed') });
});

const holds = 'ana takes /lock. expect ana holds the lock';

test.each([
  [holds, 'True. In other words, at 23 s.', 0],
  [holds, 'Only by luck. It was close.', 0],
  [holds, '[True. In other words.](https://docs.example/write.html#text=a)', 0],
  ['lesson: two-holders', 'True. In other words.', 0],
  ['ana takes /lock', '[In other words.](https://docs.example/write.html#text=ana+takes+%2Flock)', 0],
  ['ana takes /lock', '[Of another run.](https://docs.example/write.html#text=bo+takes+%2Flock)', 1],
  ['ana takes /lock, writes the report. kill ana. expect no late write', 'True. There is no late write.', 0],
  [holds, 'Not true. Ana never has the lock.', 1],
  [holds, 'Not tested. The run is cut short.', 1],
  ['ana takes /lock. 9 s: pause ana for 1 s. expect no deadlock', 'True. There is none.', 1],
  ['lesson: two-holders', 'Not true. Nothing happens.', 1],
])('under “%s”, the verdict “%s” exits with %i, and --write updates it', async (text, verdict, exit) => {
  const page = saved('verdict.md', `${fence(text)}\n> ${verdict}\n`);
  const result = await check(page, '--json');
  const found = exit === 0 ? { warnings: [{ line: 5, code: 'stale-verdict' }] } : { outdated: 5 };
  expect([result.exit, JSON.parse(result.stdout)]).toMatchObject([exit, { texts: [found] }]);
  await check(page, '--write');
  expect(await check(page)).toMatchObject({ exit: 0, stderr: '' });
});

test.each([
  ['check', 'comma.md', 2],
  ['figure', 'comma.md', 2],
  ['run', 'comma.txt', 1],
])('%s %s reads 1,500 s as 1.5 s, with a warning', async (command, name, line) => {
  const text = 'ana takes /lock, works 1,500 s, writes the log\nexpect ana writes before 2 s';
  expect(await callZootrope(command, saved(name, name.endsWith('.md') ? fence(text) : text))).toMatchObject({
    exit: 0,
    stderr: expect.stringContaining(`${name}:${line}: warning: “1,500 s” is read as 1.5 s.`),
  });
});

test('figures in an MDX page have their styles as objects', async () => {
  const own = '`<p style="color:red">`\n\n';
  const page = saved('drawn.mdx', own + fence('ana takes /lock'));
  const { stdout } = await callZootrope('figure', page, '--page', page);
  expect(stdout.startsWith(own)).toBe(true);
  expect(stdout).toContain('style={{"');
  expect(stdout.slice(own.length)).not.toContain('style="');
});

test.each([
  ['lesson: two-holders\nexpect no harm', 1],
  ['seed: 3\nana takes /lock', 0],
])('a text file takes the settings of a fence: %j', async (text, exit) => {
  expect(await check(saved('diagram.txt', text))).toMatchObject({ exit });
});

test('a text’s real trace gets the verdict of that run, and none if it was interrupted or altered', async () => {
  const trace = gunzipSync(
    readFileSync(new URL('../../embedding/fence/fixtures/real-text.ndjson.gz', import.meta.url)),
  ).toString();
  const checked = (content: string) => callZootrope('check', saved('real.ndjson', content));
  expect((await checked(trace)).stdout).toContain('✓ holds   expect no late write');

  const end = { seq: 89, atMs: 7000, actor: 'run', kind: 'end', cause: null, why: 'stopped' };
  const interrupted = await checked([...trace.split('\n').slice(0, 90), JSON.stringify(end)].join('\n'));
  expect(interrupted.stdout).toContain('? unknown expect no late write');
  expect(interrupted.stderr).toMatch(/Not tested.*interrupted/);

  expect((await checked(trace.replace('"to":"held"', '"to":"idle"'))).stderr).toContain('the trace was altered');
});

test.each([
  ['pause:bo@500000-510000', 'its target has nothing left to do'],
  ['kill:server-1@100000', 'the work is over'],
])('a lesson’s fault %s is not tested, and a verdict written before stays valid', async (fault, reason) => {
  const text = `lesson: two-holders/corrected\ndo: ${fault}\nexpect no harm`;
  const page = saved('lesson.md', `${fence(text)}\n> True. No harm done. Ana’s late write is refused.\n`);
  expect(await check(page)).toMatchObject({ exit: 0, stdout: expect.stringMatching(`${reason}.\n.*: 1 not tested`) });
  expect((await check(page, '--strict', '--write')).exit).toBe(0);
  expect(readFileSync(page, 'utf8')).toContain(`> Not tested. The fault`);
});

test.each([
  ['pause:bo@2000-2500', '✓'],
  ['kill:ana@1 kill:bo@1', '!'],
])('“expect no harm” of a lesson with %s is marked %s', async (faults, mark) => {
  const page = saved('lesson.md', fence(`lesson: two-holders/corrected\ndo: ${faults}\nexpect no harm`));
  expect(await check(page, '--strict')).toMatchObject({
    exit: 0,
    stdout: expect.stringContaining(`4: ${mark} expect`),
  });
});

test('the trace of an untested text gets no tick, and keeps its exit status and JSON value', async () => {
  const text = saved('missed.txt', 'ana and bo take /lock, write the report\n60 s: kill ana\nexpect no late write');
  const trace = join(root, 'missed.ndjson');
  await callZootrope('run', text, '--out', trace);
  expect(await callZootrope('check', trace)).toMatchObject({ exit: 0, stdout: expect.stringContaining('? unknown') });
  expect(JSON.parse((await callZootrope('check', trace, '--json')).stdout)).toMatchObject({
    claims: [{ verdict: 'holds', why: expect.stringMatching(/^Not tested/) }],
  });
});
