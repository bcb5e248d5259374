import { expect, test } from 'vitest';
import { markChanges } from './changes.ts';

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
