import { expect, test } from 'vitest';
import { readFault, readScript } from './fault-script.ts';

const servers = ['server-1', 'server-2', 'server-3'];

test('no-break spaces, tabs and blank lines change nothing', () => {
  const [clean] = readScript('when ana holds /lock: pause ana for 6 s', 'faults', servers);
  const pasted = readScript('\n\u00A0\nwhen ana\u00A0holds\t/lock:  pause ana for 6\u202Fs\u200B\n', 'faults', servers);
  expect(pasted).toEqual([{ ...clean, text: expect.any(String) }]);
});

test.each([
  ['2 s: stop ana', '"stop ana" is not a fault; try expire ana'],
  ['soon: expire ana', '"soon" is not a time; try 2 s'],
  ['pause ana for ever', '"ever" is not a time'],
  ['when ana leads: cut ana', 'serve can\'t wait for "ana leads"'],
  ['restart redis for 2 s', 'serve can\'t inject "restart redis for 2 s"'],
  [
    'kill ana',
    'serve can\'t inject "kill ana". It supports, for clients: partition, cut, expire, lose a reply; for one server: pause, kill, partition, cut; for the ensemble: restart the server, ',
  ],
  ['partition ana for 20.000 ms', '“20.000 ms” could mean two things'],
  ['kill server-4', 'there is no server-4; there is server-1, server-2, server-3'],
  ['when ana writes: cut ana', 'serve can\'t wait for "ana writes"'],
  ['2 s: expire them', '"expire them" doesn\'t say who that is; try when somebody holds /lock: expire them'],
  ['when ana writes /report: cut the next in line', '"cut the next in line" doesn\'t say for which lock'],
  ['expire server-1', 'serve can\'t inject "expire server-1"'],
])('%s is refused', (text, why) => {
  expect(() => readFault(text, servers)).toThrow(why);
});

test.each([
  ['2 s: restart the server for 2 s', { type: 'restart', afterMs: 2000, forMs: 2000 }],
  ['1 min: expire Ana, bo and client-3', { type: 'expire', afterMs: 60_000, targets: ['Ana', 'bo', 'client-3'] }],
  ['when ana holds the lock: cut ana', { event: { who: 'ana', lock: 'the lock' } }],
  ['1 s after ana gets /lock: cut ana', { afterMs: 1000, event: { who: 'ana', lock: '/lock' } }],
])('%s is read as in a text', (text, fault) => {
  expect(readFault(text, servers)).toMatchObject(fault);
});

test.each(['fail over for 2 s', 'partition server-1'])('%s needs several servers', (text) => {
  expect(() => readFault(text, ['server-1'])).toThrow('needs --servers 3');
});

const read = (text: string) => readScript(text, 'faults.txt', ['server-1']);

test('a script has one fault per line, and comments', () => {
  const faults = read('# ana loses her session\n\n2 s: expire ana\r\n  3 s: kill server-1\n');
  expect(faults.map(({ type, afterMs }) => [type, afterMs])).toEqual([
    ['expire', 2000],
    ['kill', 3000],
  ]);
});

test('an error names the file and the line', () => {
  expect(() => read('# a comment\n2 s: stop ana')).toThrow(/^faults\.txt:2: "stop ana" is not a fault/);
});

test.each([
  ['drop the next message from the server to ana', 'lose a reply to ana'],
  ['kill the server for 2 s', 'kill server-1 for 2 s'],
])('a text’s “%s” means “%s”', (sentence, served) => {
  expect(readFault(sentence, ['server-1'])).toEqual({ ...readFault(served, ['server-1']), text: sentence });
});

test.each(['kill ana', 'delay the next message from the server to ana by 3 s'])(
  'the refusal of “%s” names a fault that works',
  (sentence) => {
    expect(() => readFault(sentence, servers)).toThrow(/The nearest is "(expire ana|partition ana for 3 s)"$/);
  },
);
