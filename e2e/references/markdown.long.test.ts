import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toHtml } from 'hast-util-to-html';
import MarkdownIt from 'markdown-it';
import type { Root } from 'mdast';
import { toHast } from 'mdast-util-to-hast';
import { afterEach, expect, test, vi } from 'vitest';
import markdownIt from '../../core/node/markdown-it.ts';
import remark from '../../core/node/remark.ts';
import satteri from '../../core/node/satteri.ts';

const text = `# {{ old }} & <img src=x onerror="alert(1)">
ana and bo take /report-lock, work 4.5 s, write the report
2 s: pause ana for 20 s

expect a late write`;
const untrue = text.replace('a late', 'no late');
const fence = (sentences: string) => `\`\`\`zootrope\n${sentences}\n\`\`\`\n`;
const md = new MarkdownIt().use(markdownIt, { seeds: 2 });

afterEach(() => void vi.unstubAllEnvs());

test('a page built with markdown-it has the figure, its verdict and its words, and what somebody wrote stays text', () => {
  const html = md.render(`# Locks\n\n${fence(text)}\n~~~js\nlet a;\n~~~\n`);
  expect(html).toContain(
    '<title>&#123;&#123; old &#125;&#125; &amp; &lt;img src=x onerror=&quot;alert(1)&quot;&gt;</title>',
  );
  expect(html).toContain('. Ana writes the report over Bo’s, at 22 s.</figcaption>');
  expect(html).toMatch(/>In words<\/summary> <pre [^>]*># &#123;&#123; old .*&#10;expect a late write<\/pre>/);
  expect(html).toContain('<pre><code class="language-js">let a;');
  expect(html).not.toMatch(
    /<img|<style(?!>@media print)|<script(?! async="async" src="data:)|\{|figure[^]* (id|class)="[^]*<\/figure>/,
  );
});

test('remark gives the same figure, as elements', () => {
  const tree: Root = { type: 'root', children: [{ type: 'code', lang: 'zootrope', value: text }] };
  remark({ seeds: 2 })(tree, {});
  const html = toHtml(toHast(tree));
  expect(html).toContain('<title>{{ old }} &#x26; &#x3C;img src=x onerror="alert(1)"></title>');
  expect(html).toContain('. Ana writes the report over Bo’s, at 22 s.</figcaption>');
  const same = md.render(fence(text)).replaceAll('/>', '>');
  expect(same.match(/<(rect|path|text) [^>]*/g)).toEqual(html.match(/<(rect|path|text) [^>]*/g));
});

test('Sätteri, which Astro 7 reads Markdown with, gets the same elements', () => {
  const { code } = satteri({ seeds: 2 });
  const node = { type: 'code', lang: 'zootrope', value: text };
  const { data } = code(node, {})!;
  remark({ seeds: 2 })(node, {});
  expect(node).toEqual({ type: 'zootrope', data });
  expect(code({ type: 'code', lang: 'js', value: 'let a;' }, {})).toBeUndefined();
});

test('a claim that is not true stops the build, with the line of the file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  const path = join(folder, 'locks.md');
  const page = fence(untrue);
  // Tools take the front matter off before markdown-it sees the page.
  writeFileSync(path, `---\ntitle: Locks\n---\n\n${page}`);
  const problem = `${path}:10: ✗ expect no late write: Ana writes the report over Bo’s, at 22 s.`;
  expect(() => md.render(page, { path })).toThrow(problem);
  vi.stubEnv('NODE_ENV', 'development');
  vi.stubEnv('CI', '');
  expect(() => md.render(page, { path })).toThrow(problem);
  vi.stubEnv('ELEVENTY_RUN_MODE', 'serve');
  const html = md.render(page, { path });
  expect(html).toContain(`<pre role="alert" style="white-space:pre-wrap;text-align:start">${problem}</pre>`);
  expect(html).toContain('<svg ');
  expect(md.render(fence('ana grabs /lock'), { path: 'page.md' })).toMatch(
    /^<figure [^>]*><pre role="alert"[^>]*>page.md:2: “ana grabs \/lock” isn’t understood&#10; {2}try: ana takes \/lock<\/pre><details [^>]*>/,
  );
  rmSync(folder, { recursive: true });
});
