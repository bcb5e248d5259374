import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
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
const holds = 'ana takes /lock. expect ana holds the lock';

saved('docs/[slug].md', fence('ana takes /lock'));
saved('docs/a/b.mdx', `{/*\n${fence('nonsense')}*/}\n<zootrope-figure lesson="lease" beat={1} />`);
saved('docs/c/d.html', `\uFEFF<zootrope-figure\r\n><pre>\r\n${untrue}</pre></zootrope-figure>`);
saved('docs/requirements.txt', 'nonsense');
for (const name of ['node_modules/a/b.md', '.cache/a.md']) saved(`docs/${name}`, fence('nonsense'));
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

test.each([
  ['<zootrope-figure lesson={id} />', 0],
  [`<zootrope-figure at={time}>\n${holds}\n</zootrope-figure>`, 0],
  [`<zootrope-figure seed={seed}>\n${holds}\n</zootrope-figure>`, 1],
  ['<zootrope-figure>\nana takes {path}\nexpect ana is done\n</zootrope-figure>', 1],
  [`<zootrop-figure>\n${holds}\n</zootrop-figure>`, 1],
  ['<zootrope-figur lesson="lease" />', 1],
  [`<zootrope-figure veiw="stage">\n${holds}\n</zootrope-figure>`, 1],
])('an element that can’t be checked fails if it has a claim or a typo: %j', async (element, status) => {
  const page = saved('computed.mdx', `${element}\n\n${fence(holds)}`);
  const { exit, stdout } = await check(page, '--json');
  const [first] = (JSON.parse(stdout) as { texts: { expect: unknown[]; skipped: string }[] }).texts;
  expect([exit, first!.skipped]).toEqual([status, expect.any(String)]);
  if (status === 1) expect(first!.expect).not.toContain(true);
});

test.each([[[]], [['--json']]])('with %j, pages without a figure fail, unless that is allowed', async (flags) => {
  const folder = dirname(saved('prose/index.md', '# Locks\n'));
  saved('prose/report.txt', untrue);
  const advice = expect.stringMatching(/Not tested.*\.txt.*--allow-empty/);
  expect(await check(folder, ...flags)).toMatchObject({ exit: 1, stderr: advice });
  expect(await check(folder, ...flags, '--allow-empty')).toMatchObject({ exit: 0, stderr: '' });
  expect(await check(folder, join(folder, 'report.txt'), '--allow-empty')).toMatchObject({ exit: 1 });
});

test('--strict is refused with the upgrade step', async () => {
  const advice = expect.stringMatching(/^zootrope: --strict was removed.*leave it out\n$/);
  expect(await check(join(root, 'docs'), '--strict')).toMatchObject({ exit: 2, stderr: advice });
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
  expect(await check(page)).toMatchObject({ exit: 1, stdout: expect.stringContaining(':6: ✗ “22 s” in this verdict') });
  writeFileSync(page, written.replace('two-holders', '$&/corrected'));
  expect(await check(page)).toMatchObject({ exit: 1, stdout: expect.stringContaining('isn’t what Zootrope says') });
});

test('a lesson’s claim doesn’t get the evidence of another claim', async () => {
  const { stdout } = await check(saved('claims.md', fence('lesson: runs-twice')));
  expect(stdout).toContain('✓ The lock works: at no time do both believe that they hold it\n');
  expect(stdout).toContain('✓ A customer gets two bills\n');
});

test('--write moves the author’s lines out of a verdict’s paragraph, and replaces a wrapped verdict whole', async () => {
  const lesson = fence('lesson: two-holders');
  const page = saved('own.md', `${lesson}\n> True. Ana writes over\n> Bo, at 12 s.\n> We saw this in March.\n`);
  await check(page, '--write');
  expect(readFileSync(page, 'utf8')).toBe(
    `${lesson}\n> True. Ana writes over Bo, at 22 s.\n>\n> We saw this in March.\n`,
  );
  expect(await check(page)).toMatchObject({ exit: 0, stderr: '' });
});

test.each([
  ['Ana [writes over](https://docs.example/?page=3) **Bo**, at 22&nbsp;s.', 0, undefined],
  ['Ana writes over Bo, at 22.4 s.', 0, undefined],
  ['Ana writes over Bo, at 12 s.', 1, 5],
  ['Ana overwrites Bo, at 22 s.', 1, 5],
])('the edited verdict “%s” exits with %i', async (verdict, exit, outdated) => {
  const page = saved('numbers.md', `${fence('lesson: two-holders')}\n> True. ${verdict}\n`);
  const result = await check(page, '--json');
  const [text] = (JSON.parse(result.stdout) as { texts: [Record<string, unknown>] }).texts;
  expect([result.exit, text['outdated'], text['warnings']]).toMatchObject([
    exit,
    outdated,
    exit === 0 ? [{ code: 'stale-verdict' }] : undefined,
  ]);
});

test('a released beat that now plays another run opens in an element and in a fence', async () => {
  const element = '<zootrope-figure lesson="which-lock" beat="5"></zootrope-figure>';
  const page = saved('beats.md', `${element}\n\n${fence('lesson: runs-twice\nbeat: 6')}`);
  expect(await check(page)).toMatchObject({ exit: 0, stdout: expect.stringContaining('2 passed') });
});

test.each([
  [holds, 'True. In other words, at 23 s.', 1],
  [holds, 'Only by luck.', 0],
  [holds, '[True.](https://docs.example/write.html#text=a)', 0],
  ['lesson: two-holders', 'True. In other words.', 1],
  ['lesson: orphan-lock', 'True. The lock is free, but Cleo never gets it.', 0],
  ['lesson: two-holders', 'True. The lock is free, but Cleo never gets it.', 1],
  ['ana takes /lock', '[In other words.](https://docs.example/write.html#text=ana+takes+%2Flock)', 1],
  ['ana takes /lock', '[Of another run.](https://docs.example/write.html#text=bo+takes+%2Flock)', 1],
  [holds, 'Not true. Ana never has the lock.', 1],
  [holds, 'Not tested. The run is cut short.', 1],
  ['lesson: two-holders', 'Not true. Nothing happens.', 1],
])('under “%s”, the verdict “%s” exits with %i, and --write updates it', async (text, verdict, exit) => {
  const page = saved('verdict.md', `${fence(text)}\n> ${verdict}\n`);
  const result = await check(page, '--json');
  const found = exit === 0 ? { warnings: [{ line: 5, code: 'stale-verdict' }] } : { outdated: 5 };
  expect([result.exit, JSON.parse(result.stdout)]).toMatchObject([exit, { texts: [found] }]);
  await check(page, '--write');
  expect(await check(page)).toMatchObject({ exit: 0, stderr: '' });
});

const comma = 'ana takes /lock, works 1,500 s, writes the log';

test.each([
  ['check', 'comma.md', 2, '\nexpect ana writes before 2 s'],
  ['check', 'comma.md', 2, ''],
  ['run', 'comma.txt', 1, '\nexpect ana writes before 2 s'],
  ['run', 'comma.txt', 1, ''],
])('%s %s doesn’t guess what 1,500 s means: %j %j', async (command, name, line, expectation) => {
  const text = comma + expectation;
  const { exit, stdout } = await callZootrope(command, saved(name, name.endsWith('.md') ? fence(text) : text));
  const says = `${name}:${line}: ? Not tested. “1,500 s” could mean two things. Write “1.5 s” or “1500 s”.`;
  expect([exit, stdout]).toEqual([1, expect.stringContaining(says)]);
});

test('a stored figure with an ambiguous number is still drawn', async () => {
  expect(await callZootrope('figure', saved('comma.txt', comma))).toMatchObject({
    exit: 0,
    stdout: expect.stringContaining('<svg'),
    stderr: expect.stringContaining('could mean two things'),
  });
});

test('a fault with an ambiguous number is refused', async () => {
  expect(await callZootrope('run', 'two-holders', '--decide', '2 s: pause ana for 20.000 ms')).toMatchObject({
    exit: 2,
    stderr: 'zootrope: --decide: “20.000 ms” could mean two things. Write “20 ms” or “20000 ms”\n',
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

test.each([
  ['pause:bo@500000-510000', 'its target has nothing left to do'],
  ['kill:server-1@100000', 'the work is over'],
])('a lesson’s fault %s is not tested, which outdates a written “True”', async (fault, reason) => {
  const text = `lesson: two-holders/corrected\ndo: ${fault}\nexpect no harm`;
  const page = saved('lesson.md', `${fence(text)}\n> True. No harm done. Ana’s late write is refused.\n`);
  expect(await check(page)).toMatchObject({ exit: 1, stdout: expect.stringMatching(`${reason}.*\n.*out of date`) });
  expect((await check(page, '--write')).exit).toBe(1);
  expect(readFileSync(page, 'utf8')).toContain(`> Not tested. The fault`);
});

test.each([
  ['pause:bo@2000-2500', '✓'],
  ['kill:ana@1 kill:bo@1', '?'],
])('“expect no harm” of a lesson with %s is marked %s', async (faults, mark) => {
  const page = saved('lesson.md', fence(`lesson: two-holders/corrected\ndo: ${faults}\nexpect no harm`));
  expect(await check(page)).toMatchObject({
    exit: mark === '✓' ? 0 : 1,
    stdout: expect.stringContaining(`4: ${mark} expect`),
  });
});

test('“expect no harm” of a lesson passes with a remark if its work fails while everybody is alive', async () => {
  const text = 'lesson: quorum-write/corrected\nknobs: first=0 second=2 third=2\nexpect no harm';
  const result = await check(saved('lesson.md', fence(text)));
  expect(result).toMatchObject({ exit: 0, stdout: expect.stringContaining('4: ! expect') });
});
