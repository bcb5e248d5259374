import fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { fencesIn, scanFences } from './fences.ts';
import type { PageSyntax } from './markdown.ts';

const page = `---
title: Locks
---

\`\`\`zootrope
ana takes /lock
  bo takes /lock
\`\`\`

1. In a list:

   ~~~~ zootrope title="Two"
   ana takes /a
   ~~~
   ~~~~

> \`\`\`zootrope
> ana takes /b
> \`\`\`

\`\`\`\`md
\`\`\`zootrope
shown, not run
\`\`\`
\`\`\`\`

<!--
\`\`\`zootrope
left out
\`\`\`
-->

\`\`\`zootropes
another language
\`\`\`

\`\`\`zootrope
never closed`;

test('the fences of a page are found with their lines, wherever they stand', () => {
  expect(fencesIn(page)).toEqual([
    { line: 6, text: 'ana takes /lock\n  bo takes /lock', lastLine: 8, before: '' },
    { line: 13, text: 'ana takes /a\n~~~', lastLine: 15, before: '   ' },
    { line: 18, text: 'ana takes /b', lastLine: 19, before: '> ' },
    { line: 38, text: 'never closed', lastLine: 38, before: '', missingMark: '```' },
  ]);
});

/** Puts a fence in place of each `@`, in the same list or quotation. */
const withFences = (outline: string): string => outline.replace(/^(.*)@/gm, '$1```zootrope\n$1text\n$1```');

test.each<[PageSyntax, string, number[]]>([
  ['markdown', 'Write this:\n\n    @\n\n\t@', []],
  ['markdown', '- item\n\n      @\n\n> quote\n>\n>     @\n\n    @', []],
  ['markdown', '> ```zootrope\n> text\n\nafter\n\n@', [2, 7]],
  ['markdown', '- ```js\n  open\n- item\n\n  @', [6]],
  ['markdown', '```md\n> ```\n    ```\n```\n@', [6]],
  ['markdown', '---\nsample: |\n  @\n---\n<pre>\n@\n</pre>', []],
  ['markdown', '1. one\n    - two\n\n        @', [5]],
  ['markdown', '!!! note\n    @\n\n    === "Tab"\n\n        @\n\n???+ tip\n\n        @', [3, 9]],
  ['markdown', 'a.  one\n\n    @\n\niv) two\n\n    @', [4, 10]],
  ['markdown', 'Term\n:   meaning\n\n    @\n\n[^1]: note\n\n    @', [5, 11]],
  ['markdown', '<details>\n<summary>More</summary>\n@\n</details>', [4]],
  ['markdown', '<Tabs>\n  <Tab\n    value="a"\n  >\n    @\n  </Tab>\n</Tabs>', [6]],
  ['markdown', '<br>\n\nWrite this:\n\n    @', []],
  ['markdown', '<details>\n<summary>More</summary>\n  Text\n    @\n</details>', [5]],
  ['markdown', '- <!-- open\n\n@', [4]],
  ['markdown', '<div>\n<img src="a.png"> when load <capacity:\n@', [4]],
  ['markdown', '<pre>\n</PRE>\n\n!!! note\n\n    @', [7]],
  ['markdown', '---\n# Slide\n@\n---', [4]],
  ['mdx', '````mdx-code-block\n<Tab>\n@\n</Tab>\n````\n\n@', [4, 10]],
  ['markdown', '```mdx-code-block\n<Tab>\n```\n@\n````mdx-code-block\n@\n````', [5, 9]],
  ['mdx', '```mdx-code-block\n@\n```\n\n@', [3, 8]],
  ['mdx', '`````md\n````mdx-code-block\n@\n````\n`````', []],
  ['mdx', '<Tab> when load < capacity:\n@', [3]],
  ['mdx', '<Tab>\n    ```zootrope\ntext\n          ```\n</Tab>\n@', [3, 7]],
  ['mdx', 'Text\n    @\n\n- item\n\n        @', [3, 9]],
])('in %s, %j has fences at lines %j', (syntax, outline, lines) => {
  expect(fencesIn(withFences(outline), syntax)).toMatchObject(lines.map((line) => ({ line, text: 'text' })));
});

test('line ends are no part of a text', () => {
  expect(fencesIn(page.replaceAll('\n', '\r\n'))).toEqual(fencesIn(page));
});

const design = "const app = participant('App');\nat(0, app, () => sleep(1));";

test.each([
  'zootrope:line-numbers',
  'zootrope:line-numbers=2 {1}',
  'zootrope:no-line-numbers',
  'zootrope{1,3-4}',
  'zootrope-vue{1}',
  "zootrope [What Ana's to do: wait]",
  'zootrope[Tab]',
  'zootrope title="a" showLineNumbers',
  '{ .zootrope }',
  '{.zootrope #id}',
  '{ #id .zootrope .copy title="a b" }',
  '{zootrope}',
  '.zootrope',
  'language-zootrope',
  'Zootrope',
])('a fence named “%s” holds sentences', (info) => {
  const { fences, flawed } = scanFences(`~~~${info}\nana takes /lock\n~~~`, 'markdown');
  expect([fences, flawed]).toEqual([[{ line: 2, text: 'ana takes /lock', lastLine: 3, before: '' }], []]);
});

test.each([
  'js:line-numbers zootrope',
  'js{2} zootrope',
  'js {2} zootrope',
  'js-vue zootrope',
  'js [Tab] zootrope',
  'js zootrope[Tab]',
  'js zootrope{2}',
  'ts title="x" showLineNumbers zootrope',
  '{ .js .zootrope }',
  'js { .zootrope }',
  'JS Zootrope',
])('a fence named “%s” holds a design', (info) => {
  expect(scanFences(`~~~${info}\n${design}\n~~~`, 'markdown')).toMatchObject({
    fences: [{ isDesign: true }],
    flawed: [],
  });
});

test.each([
  'js [zootrope]',
  'js [a zootrope design]',
  'js title=zootrope',
  'js title="a zootrope b"',
  'js /zootrope/',
  '{ .js #zootrope }',
])('a fence named “%s” is only code', (info) =>
  expect(scanFences(`~~~${info}\n${design}\n~~~`, 'markdown')).toEqual({ fences: [], flawed: [] }),
);

test.each([
  ['zoetrope', 'ana takes /lock', true],
  ['zoetrope:line-numbers', 'lesson: two-holders', true],
  ['{ .zotrope }', 'ana takes /lock', true],
  ['{ .copy .zootrope }', 'ana takes /lock', true],
  ['zootrope-figure', 'ana takes /lock', true],
  ['yaml [Tab] zootrope', 'ana takes /lock', true],
  ['jsx{2} zootrope', design, true],
  ['js [Tab] title="x" zotrope', design, true],
  ['{ .zootrope view=stage }', 'ana takes /lock', true],
  ['zotrope', 'design: ./billing.js', true],
  ['sh zootrope', 'npx zootrope check docs', undefined],
  ['zootrope view=stage', 'ana takes /lock', true],
  ['zootrope seed=3', 'ana takes /lock', true],
  ['zootrope knobs="silenceMs=0"', 'lesson: two-holders', true],
  ['zootrope variant: corrected', 'lesson: two-holders', true],
  ['zootrope title="What to do: a view=of it" data-at=top', 'ana takes /lock', undefined],
  ['js zootrope', 'ana takes /lock', true],
  ['ts zootrop', 'ana takes /lock', true],
  ['js zotrope', design, true],
  ['zotrope', design, true],
  ['text zootrope', 'ana takes /lock', true],
  ['js zootrope', 'const options = {\n  machine: order,\n};', false],
  ['js zootrope', 'await tryCalls(`\nweb calls api\nexpect no failed call\n`, setup);', false],
  ['text zootrope', 'Usage: zootrope COMMAND', undefined],
  ['zoetrope', 'A drum with slits.', false],
  ['js zootrope', 'console.log(1);', false],
  ['zootrope title="x"', 'ana takes /lock', undefined],
  ['js zootrope.js', design, undefined],
  ['text', 'ana takes /lock', undefined],
])('a fence named “%s” with %j hides a figure: %s', (info, content, hidesFigure) => {
  expect(scanFences(`~~~${info}\n${content}\n~~~`, 'markdown').flawed[0]?.flaw.hidesFigure).toBe(hidesFigure);
});

test('every fence that markdown-it sees is found once, with the same text', () => {
  const parser = new MarkdownIt({ html: true });
  const tags = ['<img src="a"> a < b', '<a', '<div>', '<pre>', '</PRE>', '</script>', '<!--', '-->', '<?a', '?>'];
  const marks = ['', 'text', '===', '- a', '2. a', '!!! note', '::: tip', ': a', '[a]: b', 'a|b\n-|-', '```', '~~~'];
  const prefix = fc.constantFrom('', '', '', '  ', '    ', '\t', '> ', '- ');
  const line = fc.tuple(prefix, fc.oneof(fc.constant('@'), fc.constantFrom(...tags), fc.constantFrom(...marks)));
  const agrees = fc.property(fc.array(line, { minLength: 4 }), (lines) => {
    const source = withFences(lines.map((parts) => parts.join('')).join('\n'));
    const seen = parser
      .parse(source, {})
      .filter(({ info }) => info === 'zootrope')
      .map(({ map, content }) => ({ line: map![0] + 2, text: content.trimEnd() }));
    expect(fencesIn(source).filter((fence) => seen.some((other) => other.line === fence.line))).toMatchObject(seen);
  });
  fc.assert(agrees, { seed: 7, numRuns: 400 });
});
