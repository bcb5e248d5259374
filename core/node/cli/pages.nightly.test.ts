import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { marked } from 'marked';
import { afterAll, expect, test } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { zootrope } from '../fixtures/zootrope.ts';

const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
afterAll(() => rmSync(folder, { recursive: true }));

const late = 'ana and bo take /lock, work 4.5 s, write the report\n2 s: pause ana for 20 s';
const fence = (text: string, before = '') =>
  `\`\`\`zootrope\n${text}\n\`\`\``
    .split('\n')
    .map((line) => before + line)
    .join('\n');
const says = 'True. Ana writes the report over Bo’s, at 22 s.';

test('many seeds take little more memory than one', () => {
  const page = join(folder, 'busy.md');
  const calls = 'web calls api 40 times a second, gives up after 1 s, tries 2 times';
  writeFileSync(
    page,
    fence(
      `${calls}\nthe breaker opens after 5 failures for 10 s\n10 s: kill api for 5 s\nexpect the breaker opens before 20 s`,
    ),
  );
  const reporter = 'data:text/javascript,process.on("exit", () => console.error(process.resourceUsage().maxRSS))';
  const peakOf = (seeds: string): number => {
    const command = ['--import', reporter, 'dist/core/node/cli.js', 'check', page, '--seeds', seeds];
    return Number(spawnSync(process.execPath, command, { encoding: 'utf8' }).stderr);
  };
  expect(peakOf('8') / peakOf('1')).toBeLessThan(1.5);
}, 120_000);

test('a fence that ends with its quotation is closed before its verdict', async () => {
  const page = join(folder, 'open.md');
  const closed = fence(`${late}\nexpect a late write`, '> ');
  writeFileSync(page, `${closed.replace(/\n.*$/, '')}\n\nAfter.\n`);
  expect(await callZootrope('check', page, '--write', '--seeds', '1')).toMatchObject({ exit: 0 });
  expect(readFileSync(page, 'utf8')).toBe(`${closed}\n>\n> > ${says}\n\nAfter.\n`);
});

test('a verdict is written under each fence, once, and nothing else changes', async () => {
  const page = join(folder, 'locks.md');
  const written = (...verdicts: string[]) => `# Locks

${fence(`${late}\nexpect a late write`)}${verdicts[0]}
Directly below.

- In a list:

${fence('ana takes /lock, works 5 s\nexpect ana holds the lock', '  ')}
${verdicts[1]}
> ${fence(late).replaceAll('\n', '\n> ')}${verdicts[2]}
`;
  writeFileSync(page, written('', '', '').replaceAll('\n', '\r\n'));
  const plain = written(`\n\n> ${says}\n`, '\n  > True. Ana has the lock at 259 ms.\n', '').replaceAll('\n', '\r\n');
  const isWritten = async () => {
    expect(await callZootrope('check', page, '--write', '--seeds', '1')).toMatchObject({ exit: 0, stderr: '' });
    expect(readFileSync(page, 'utf8')).toBe(plain);
  };
  await isWritten();
  await isWritten();

  // As links, also where nothing is expected; and then they stay links.
  const site = ['--site', 'https://docs.example/zootrope/'];
  for (const more of [site, []]) {
    expect(await callZootrope('check', page, '--write', '--seeds', '1', ...more)).toMatchObject({ exit: 0 });
    const links = readFileSync(page, 'utf8').match(
      /> \[.*\]\(https:\/\/docs\.example\/zootrope\/write\.html#text=.*\)/g,
    );
    expect(links?.map((link) => new URL(link.slice(link.indexOf('](') + 2, -1)).hash.length > 50)).toEqual([
      true,
      true,
      true,
    ]);
    expect(links![0]).toContain(`[${says}]`);
  }
});

test('a false verdict is not written', async () => {
  const page = join(folder, 'untrue.md');
  const content = `${fence(`${late}\nexpect no late write`)}\n`;
  writeFileSync(page, content);
  expect(await zootrope('check', page, '--write')).toMatchObject({ exit: 1 });
  expect(readFileSync(page, 'utf8')).toBe(content);
});

test('what is not tested fails, also once that is written under it', async () => {
  const page = join(folder, 'missed.md');
  const missed = 'The fault at 30 s hits nothing: Ana is done at 4.8 s.';
  writeFileSync(page, `${fence(`${late.replace('2 s:', '30 s:')}\nexpect no late write`)}\n\n> True. It was.\n`);
  const check = (...flags: string[]) => callZootrope('check', page, '--seeds', '1', ...flags);
  const { exit, stdout } = await check('--write');
  expect([exit, stdout.split('\n')]).toEqual([
    1,
    [
      expect.stringContaining(':4: ? expect no late write'),
      expect.stringContaining(`${page}:3: ? Not tested. ${missed} Move the fault`),
      '1 figure in 1 page: 1 not tested',
      '',
    ],
  ]);
  expect(readFileSync(page, 'utf8').split('```\n')[1]).toBe(`\n> Not tested. ${missed}\n`);
  expect(await check()).toMatchObject({ exit: 1 });
  expect(JSON.parse((await check('--json')).stdout)).toMatchObject({
    texts: [{ expect: [null], untested: [{ line: 3, code: 'fault-hits-nothing', says: missed }] }],
  });
});

test.each([[[]], [['--site', 'https://docs.example']]])('a path stays text in Markdown, with %j', async (flags) => {
  const [page, path] = [join(folder, 'markup.md'), '/<b>x</b>/*a*/_b_/[d]/{e}/&lt'];
  const lucky = 'ana and bo take /lock, work 6 s, write the index\nsession timeout 4 s\n5 s: pause ana for 6 s';
  const texts = [`ana takes ${path}, works 1 s\nexpect ana holds ${path}`, `${lucky}\nexpect no late write`];
  writeFileSync(page, `${texts.map((text) => fence(text)).join('\n\n')}\n`);
  const write = async () => {
    expect(await callZootrope('check', page, '--write', '--seeds', '1', ...flags)).toMatchObject({ exit: 0 });
    return readFileSync(page, 'utf8');
  };
  const written = await write();
  expect(await write()).toBe(written);
  const verdict = /^> (.*)/m.exec(written)![1]!;
  expect(verdict).not.toMatch(/[<{]/);
  expect(marked.parseInline(verdict)).toContain('Ana has /&lt;b&gt;x&lt;/b&gt;/*a*/_b_/[d]/{e}/&amp;lt at');
  const { stdout } = await callZootrope('figure', page);
  expect(stdout.split('\n')[0]).not.toMatch(/<b>|[*`[{]/);
});

test('a fence with a setting on its opening line counts once, as not tested', async () => {
  const page = join(folder, 'opening.md');
  writeFileSync(page, `${fence(`${late}\nexpect a late write`).replace('zootrope', 'zootrope view=stage')}\n`);
  const { exit, stdout } = await callZootrope('check', page, '--seeds', '1');
  expect(exit).toBe(1);
  expect(stdout).toContain(`${page}:1: ? Not tested. Settings on this line are ignored.`);
  expect(stdout).toContain('1 figure in 1 page: 1 not tested');
});
