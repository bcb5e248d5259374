import { expect, test } from 'vitest';
import { readFault, readScript } from './fault-script.ts';

const servers = ['server-1', 'server-2', 'server-3'];

test.each([
  ['2 s: stop ana', '"stop ana" is not a fault; try expire ana'],
  ['soon: expire ana', '"soon" is not a time; try 2 s'],
  ['pause ana for ever', '"ever" is not a time'],
  ['when ana has /lock: cut ana', '"when ana has /lock" is not a time'],
  ['partition server-1 for 6 s', '"partition server-1 for 6 s" is not a fault'],
  ['kill ana', 'only a server can be killed, not "ana"'],
  ['kill server-4', 'there is no server-4; there is server-1, server-2, server-3'],
  ['when ana writes: cut ana', '"when ana writes" is not a time'],
  ['2 s: expire them', '"expire them" leaves open who that is; try when somebody holds /lock: expire them'],
  ['when ana writes /report: cut the next in line', '"cut the next in line" leaves open in which line'],
  ['expire server-1', '"expire server-1" needs a client, not a server'],
])('%s is refused', (text, why) => {
  expect(() => readFault(text, servers)).toThrow(why);
});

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
