import { expect, test } from 'vitest';
import { readScript } from './read-script.ts';

const read = (text: string) => readScript(text, 'faults.txt', ['server-1']);

test('a script has a fault a line, and comments', () => {
  const faults = read('# ana loses her session\n\n2 s: expire ana\r\n  3 s: kill server-1\n');
  expect(faults.map(({ type, afterMs }) => [type, afterMs])).toEqual([
    ['expire', 2000],
    ['kill', 3000],
  ]);
});

test('what is wrong is said with file and line', () => {
  expect(() => read('# a comment\n2 s: stop ana')).toThrow(/^faults\.txt:2: "stop ana" is not a fault/);
});
