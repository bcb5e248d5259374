import fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { blockScanner } from './block-scanner.ts';

const reference = new MarkdownIt({ html: true }).disable('inline');
const scan = blockScanner(new MarkdownIt({ html: true }));

function expectSameBlocks(page: string): void {
  const found: unknown[][] = [];
  scan(page, ({ type, from, to, content }) => found.push([type, from, to, content]));
  const expected = reference
    .parse(`${page}\n`, {})
    .filter(({ type }) => ['fence', 'code_block', 'blockquote_open'].includes(type))
    .map(({ type, map, content }) => [type.replace('_open', ''), ...map!, content]);
  expect(found.map(String).sort()).toEqual(expected.map(String).sort());
}

test('finds the same code blocks and quotations as markdown-it', () => {
  const marks = fc.array(fc.constantFrom('>', '> ', '>\t', ' ', '  ', '\t', '- ', '1. '), { maxLength: 3 });
  const content = fc.constantFrom('', 'a', '```', '~~~ b', '---', '<div>', '[a]:', '[a]: b', '"c', 'a|b', '-|-', '# a');
  const line = fc.tuple(marks, content).map((parts) => parts.flat().join(''));
  const page = fc.array(line, { minLength: 3 }).map((lines) => lines.join('\n'));
  fc.assert(fc.property(page, expectSameBlocks), { seed: 1, numRuns: 2000 });
});

test('a long block keeps all its lines', () => expectSameBlocks(`> ~~~\n${'> a\n'.repeat(10_000)}> ~~~`));
