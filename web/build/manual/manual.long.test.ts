import { expect, test } from 'vitest';
import { designFigures } from './design-figures.ts';
import { manualHtml } from './manual-html.ts';

const pages = new Map([
  ['README.md', './manual.html'],
  ['docs/client.md', './manual-client.html'],
]);
const html = (markdown: string, source?: string) => manualHtml(markdown, { file: 'docs/a.md', pages, source });

test.each([
  ['[it](client.md#locks)', undefined, '<a href="./manual-client.html#locks">it</a>'],
  ['[it](../README.md)', undefined, '<a href="./manual.html">it</a>'],
  ['[it](examples/python/job.py)', undefined, '<a href="./manual-examples-python.html#jobpy">it</a>'],
  ['[it](examples/incident/two-jobs/)', undefined, '<a href="./manual-examples-incident.html">it</a>'],
  ['[it](examples/designs/lease.js)', undefined, '<a href="./write-design.html#example=lease">it</a>'],
  ['[it](https://nodejs.org)', undefined, '<a href="https://nodejs.org">it</a>'],
  ['[it](../e2e/job.py)', 'https://git.example/z/', '<a href="https://git.example/z/e2e/job.py">it</a>'],
  ['[it](../e2e/job.py)', undefined, 'it (<code>e2e/job.py</code>)'],
  ['[job.py](../e2e/job.py)', undefined, 'job.py'],
])('%s, with the source at %s, is no dead link', (markdown, source, expected) => {
  expect(html(markdown, source)).toBe(`<p>${expected}</p>\n`);
});

test('headings have the ids that GitHub gives them', () => {
  const ids = html('## What’s `new`?\n## Locks\n## Locks').match(/(?<=id=")[^"]+/g);
  expect(ids).toEqual(['whats-new', 'locks', 'locks-1']);
});

test('a fence named zootrope is shown and drawn', () => {
  expect(html('```zootrope\nana takes /lock\n```')).toMatch(
    /<code>ana takes .*<\/code>.*<figure><div data-zootrope="[^"]+"><svg/s,
  );
});

test('the picture that stands in for a fence on GitHub is left out, and others stay', () => {
  const page = html('```zootrope\nana takes /lock\n```\n\n> True.\n\n![a](fence.svg)\n\n![b](other.svg)');
  expect(page.match(/(?<=<img src=")[^"]+/g)).toEqual(['./manual-other.svg']);
});

test('comments for the checker are left out', () => {
  expect(html('<!-- declare const a: () => Promise<void>; -->\n\n[it](client.md)')).toBe(
    '<p><a href="./manual-client.html">it</a></p>\n',
  );
});

test('an insert that does not exist stops the build', () => {
  expect(() => html('<!-- on the site: a pony -->')).toThrow('docs/a.md: the site has no "a pony" to insert');
});

test('a design is shown as code, and then as a figure', async () => {
  const code = "at(0, participant('Ana'), () => note(`Hello`));";
  const markdown = ['```js zootrope', code, '```', '', '![a](fence.svg)'].join('\n');
  const file = 'docs/a.md';
  const page = manualHtml(markdown, { file, pages, designs: await designFigures(markdown, file) });
  expect(page).toMatch(/data-language="js">[^]*<figure>.*<svg/);
  expect(page).not.toContain('fence.svg');
});
