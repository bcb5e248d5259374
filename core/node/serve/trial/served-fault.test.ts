import { expect, test } from 'vitest';
import { readFault } from './served-fault.ts';

const servers = ['server-1', 'server-2', 'server-3'];

test.each([
  ['expire ana', { afterMs: 0, type: 'expire', target: 'ana' }],
  ['2 s: expire client-2', { afterMs: 2000, type: 'expire', target: 'client-2' }],
  ['500 ms: pause 0x1a for 6 s', { afterMs: 500, type: 'pause', target: '0x1a', forMs: 6000 }],
  ['partition ana for 6 s', { afterMs: 0, type: 'pause', target: 'ana', forMs: 6000 }],
  ['0 s: cut server-2 for 1.5 s', { afterMs: 0, type: 'cut', target: 'server-2', forMs: 1500 }],
  ['1 s: kill server-1', { afterMs: 1000, type: 'kill', target: 'server-1' }],
  [
    'when ana holds /lock: lose a reply to ana',
    { afterMs: 0, event: { who: 'ana', lock: '/lock' }, type: 'lose', target: 'ana' },
  ],
  [
    '1 s after ana holds /lock: cut ana',
    { afterMs: 1000, event: { who: 'ana', lock: '/lock' }, type: 'cut', target: 'ana' },
  ],
  [
    'when ana writes /report: cut ana',
    { afterMs: 0, event: { who: 'ana', path: '/report' }, type: 'cut', target: 'ana' },
  ],
  [
    '20 ms after somebody writes /report under /lock: expire them',
    { afterMs: 20, event: { who: 'somebody', path: '/report', lock: '/lock' }, type: 'expire', target: 'them' },
  ],
  [
    'when ana holds /lock: pause the next in line for 2 s',
    { afterMs: 0, event: { who: 'ana', lock: '/lock' }, type: 'pause', target: 'the next in line', forMs: 2000 },
  ],
])('%s', (text, fault) => {
  expect(readFault(text, servers)).toEqual({ text, ...fault });
});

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
