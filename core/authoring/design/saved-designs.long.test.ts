import { describe, expect, test } from 'vitest';
import { designJavaScript } from '../sandbox/design-javascript.ts';
import { designOf } from './fixtures/design-of.ts';
import { diagramOf, transcriptOf } from './fixtures/transcript.ts';

const ana = "const ana = participant('Ana');";
const noting = (value: string, above = ''): string => `${above}\n${ana}\nat(0, ana, async () => note(${value}));`;
const clean = noting("'one'");
const rowsOf = async (source: string): Promise<string[]> => transcriptOf(await diagramOf(source));

describe('TypeScript', () => {
  test.each([
    ['an interface', 'interface Row { id: string }\nconst row: Row = { id: "one" };', 'row.id'],
    ['an enum', "enum State { Open = 'one' }", 'State.Open'],
    ['a constant enum', 'const enum State { zero, one }', 'State[1]'],
    ['a parameter property', 'class Row { constructor(private readonly id: string) {} }', "new Row('one').id"],
    ['a generic function', 'const first = <T,>(all: T[]): T => all[0]!;', "first<string>(['one'])"],
    ['assertions', '', "<string>('one' satisfies string as unknown)"],
    ['imported types', "import type { A } from './a.ts';\nimport { type B } from './b.ts';", "'one'"],
    ['an empty export', 'export type A = 1;\nexport {};', "'one'"],
    ['no semicolons', "const ids = ['two']\ntype Id = string\n;[ids[0]] = ['one']", 'ids[0]'],
    ['declarations', 'declare const a: 1;\ndeclare namespace B { const c: 1 }', "'one'"],
    ['type arguments after new', '', "await new Promise<'one' | 'two'>((resolve) => resolve('one'))"],
    ['a built-in type as an argument', '', "await Promise.resolve<string>('one')"],
    ['a class as an argument', 'class Row {}', "['one'].map<Row>(String)[0]"],
    ['type arguments of our functions', '', "await timeout<1 | 2>('1s', () => 'one')"],
  ])('runs with %s', async (_name, above, value) => {
    expect(await rowsOf(noting(value, above))).toEqual(['Ana: one']);
  });

  test('keeps the author’s lines', async () => {
    const types = 'type A = {\n  a: 1;\n};\nenum B {\n  b,\n}\nconst f = (\n  a: A,\n): {\n  b: B;\n} => a;';
    const { findings } = await designOf(`${noting('1', types)}\nclaim('No.', (): boolean => false);`);
    expect(findings).toMatchObject([{ kind: 'claim', line: 14 }]);
  });

  test.each([
    'const a = 1, b = 2, c = 3;\nMath.max(a<b, c>(a));',
    'const Max = 2;\nfor (const [a] of [[1]]) Math.max(a < Max, a > (Max));',
    'const f = (at, { Low }) => [at<Low, at>(Low), 1 < Infinity, 2 > (1)];',
    'const a = true ? (1) : b => 2;',
    'const text = `\n~~~\n\u200B#!\n~~~`;',
  ])('leaves this JavaScript as it is: %j', async (code) => {
    expect(await designJavaScript(code)).toBe(code);
  });
});

test.each([
  ['a shebang', `#!/usr/bin/env -S npx zootrope run\n${clean}`],
  ['a fence', `\`\`\`js zootrope\n${clean}\n\`\`\`\n`],
  ['a fence of tildes, and CRLF', `\r\n~~~ts\r\n${clean}\r\n~~~`],
  ['half a fence', `${clean}\n\`\`\``],
  ['code under its fence', `\`\`\`\n${ana}\n\`\`\`\nat(0, ana, () => note('one'));`],
  ['zero-width spaces', clean.replaceAll('n', 'n\u200B')],
  ['no-break spaces', clean.replaceAll(' ', '\u00A0')],
])('a design with %s gives the clean result', async (_name, source) => {
  expect(await rowsOf(source)).toEqual(['Ana: one']);
});

test.each([
  ['let a: number;\nnamespace B {\n  at(0, () => {});\n}', 2, 'can’t have a namespace'],
  ["let a: number;\nimport { b } from './b.ts';", 2, 'nothing to import'],
  ['let a: number;\nexport const b: number = 1;', 2, 'Remove “export”'],
  ['class A {\n  @logged b(): void {}\n}', 2, 'Decorators aren’t supported'],
  ['let a: number;\nconst b = (c: number) => {\n  c +;\n};', 3, 'Unexpected token “;”'],
  ['const a = <T,>(b: T): void => {\n  at(0, (c: T) =>\n    f(c c));\n};', 3, 'Unexpected token “c”'],
  ['const a = async <T,>(b: T): Promise<T> => {\n  b +;\n};', 2, 'Unexpected token “;”'],
  ["let a: number;\nnote('b);\nnote('c');", 2, 'Unterminated string'],
  ['let a: number;\nfunction b(): void {\n  await c();\n}', 3, 'await needs an async function'],
  ['note(1);\nnote(1 two);', 2, 'Unexpected token “two”'],
  ['at(0, () => {\n  note(1);\n\n', 2, 'Unexpected end of the code'],
  ['note(1);\nnote(‘a’);', 2, '‘ is a curly quote'],
  ["note(1);\nnote('a’);", 2, '’ is a curly quote'],
  ['note(1);\nnote(\u200E1);', 2, 'invisible character, U+200E, in column 6'],
  [`${ana}\nat(0, an\u200Da, () => {});`, 2, 'invisible character, U+200D'],
  ['note(1);\nnote(2 – 1);', 2, '“–” (U+2013)'],
  [
    `Here’s the design:\n\`\`\`js\n${clean}\n\`\`\``,
    1,
    'outside the Markdown fence. Keep only the code in it, lines 3 to 5',
  ],
  [`\`\`\`js\n${clean}\n\`\`\`\nRun it now.`, 6, 'outside the Markdown fence'],
  ['```js\nnote(1 two);\n```', 2, 'Unexpected token “two”'],
])('%j is refused with its line and cause', async (source, line, cause) => {
  await expect(designOf(source)).rejects.toMatchObject({ line, message: expect.stringContaining(cause) as string });
});
