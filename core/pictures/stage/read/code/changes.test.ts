import { expect, test } from 'vitest';
import { diffOf, markChanges, wholeDiffOf } from './changes.ts';

function marked(lines: string[], baseline: string[]): string[] {
  return markChanges(lines, baseline).map(({ text, changed }) =>
    changed ? `${text.slice(0, changed[0])}«${text.slice(...changed)}»${text.slice(changed[1])}` : text,
  );
}

test.each([
  ['if prev := before(me):', '«while» prev := before(me):'],
  ['report = build()', '  report = build(«timeout=20»)'],
  ['save(report)', 'save(report, «token»)'],
  ['TIMEOUT = 2', 'TIMEOUT = «20»'],
  ['  sleep(2.5)', '  sleep(«2.1»)'],
  ['tasks = open_tasks()', 'tasks = «unclaimed_tasks»()'],
  ['  wait_gone(prev) or give_up()', '  «sleep(2)» or give_up()'],
  ['back_off()  # 1 s', 'back_off()'],
  ['  watch=refresh)', '«every(20, refresh)»'],
])('%s becomes %s', (before, after) => {
  expect(marked([after.replace(/[«»]/g, '')], [before])).toEqual([after]);
});

test('an added line is marked as a whole, and a removed one marks nothing', () => {
  expect(marked(['a()', '  b()', 'd()'], ['a()', 'd()'])).toEqual(['a()', '  «b()»', 'd()']);
  expect(marked(['a()', 'd()'], ['a()', 'b()', 'd()'])).toEqual(['a()', 'd()']);
});

test.each([
  ['a loop around a block', ['+for (;;) {', '   if (a) {', '     b();', '   }', '+}']],
  ['a block before another', ['+if (c) {', '+  d();', '+}', '+', ' if (a) {', '   b();', ' }']],
  ['a statement that passes blank lines', ['-', '-', ' a();', '+', '+']],
  ['an edited condition', ['-if (a) {', '+while (a) {', '   b();', ' }']],
])('the brackets and blank lines of a diff go with their statements: %s', (name, diff) => {
  const without = (sign: string) => diff.filter((line) => line[0] !== sign).map((line) => line.slice(1));
  const before = without('+').map((text) => (name.includes('around') ? text.slice(2) : text));
  expect(wholeDiffOf(before, without('-')).map(({ sign = ' ', text }) => sign + text)).toEqual(diff);
});

test('a bracket or a blank line is not what a new line was edited from', () => {
  expect(marked(['retry(call);'], ['', ');'])).toEqual(['«retry(call);»']);
});

test('a short diff keeps every bracket, and shows where it leaves code out', () => {
  const diff = diffOf(['a();', 'b();'], ['a();', '', 'for (;;) {', '  if (c) {', '    b();', '  }', '}']);
  expect(diff.map(({ sign = ' ', text }) => sign + text)).toEqual([
    '+for (;;) {',
    '+  if (c) {',
    '     …',
    '+  }',
    '+}',
  ]);
});
