import { expect, test } from 'vitest';
import remark from '../remark.ts';
import { figureBlock } from './code-block.ts';

const position = { start: { line: 7 } };
const expression = (value: string) => ({ type: 'mdxFlowExpression', value, position });
const component = (name: string, attributes: Record<string, unknown>, ...children: object[]) => ({
  type: 'mdxJsxFlowElement',
  name,
  attributes: Object.entries(attributes).map(([name, value]) => ({ name, value })),
  children,
  position,
});
const read = (node: object, strict = true) => figureBlock(node as never, 'page.mdx', { strict });

test.each([
  component('Code', { lang: 'zootrope', code: 'web calls api' }),
  component('Prism', { lang: expression("'zootrope'"), code: expression('`\n    web calls api\n  `') }),
  component('CodeBlock', { language: 'zootrope' }, expression('"web calls api"')),
  component(
    'CodeBlock',
    { className: 'language-zootrope' },
    { type: 'paragraph', children: [expression('`web calls api`')] },
  ),
])('a component with a constant text is a figure: %#', (node) => {
  expect(read(node)).toMatchObject({ kind: 'text', text: 'web calls api' });
});

test.each([
  component('Code', { lang: 'zootrope', code: expression('imported') }),
  component('Code', { lang: 'zootrope', code: expression('`web calls ${name}`') }),
  component('Code', { lang: 'zootrope', code: expression('"web calls api" + rest') }),
  component('Code', { lang: 'js', meta: 'zootrope', code: expression('imported') }),
  component('CodeBlock', { language: 'zootrope' }, expression('`web calls api`'), expression('rest')),
  expression('isShown && <Code lang="zootrope" code="web calls api" />'),
])('a component whose text is computed stops the build: %#', (node) => {
  expect(() => read(node)).toThrow('page.mdx:7: ? Not tested. This component is not drawn');
});

test.each([
  component('Code', { lang: 'js', code: expression('imported') }),
  component('Code', { lang: 'js', code: 'lock();' }),
  component('Playground', { lang: 'zootrope' }),
  expression('`<Code lang="zootrope" code={text} />`'),
  expression('/* <Code lang="zootrope" code={text} /> */'),
])('other code is left alone: %#', (node) => {
  expect(read(node)).toBeUndefined();
});

test('outside Astro, the plugin adds nothing to the JSON of a configuration, which Docusaurus publishes', () => {
  expect(JSON.stringify([remark])).toBe('[null]');
});
