import { expect, test } from 'vitest';
import type { Fault } from '../../scenario/faults.ts';
import { toBase64 } from '../../../zk/base64.ts';
import type { Request } from '../../../zk/messages.ts';
import { encodeUtf8 } from '../../../zk/utf8.ts';
import { asks, closes, create, only, run } from '../fixtures/ensemble-runs.ts';

/** Ana is on a follower, so the leader that ends her session holds none of her watches. */
function runOf(requests: Request[], faults: Fault[] = []) {
  const script = [...requests.map((request, at) => asks(100 + 50 * at, 'ana', `r${at}`, request)), closes(1000, 'ana')];
  return run({ clients: { ana: { timeoutMs: 4000, order: [0, 1, 2] } }, script, faults, endMs: 8000 });
}

function set(path: string, text: string): Request {
  return { op: 'setData', path, data: toBase64(encodeUtf8(text)), version: -1 };
}

test('a znode record has the version and the start of the data', () => {
  const trace = runOf([
    create('/a'),
    set('/a', 'ten'),
    set('/a', '🦓'.repeat(99)),
    { op: 'delete', path: '/a', version: -1 },
  ]);
  const records = only(trace, 'znode').filter(({ actor }) => actor === 'server-3');
  expect(records.map(({ data, version }) => [data, version])).toEqual([
    [undefined, 0],
    ['ten', 1],
    [`${'🦓'.repeat(40)}…`, 2],
    [undefined, undefined],
  ]);
});

const cutOff = [1, 2, 3].map((id): Fault => ({
  type: 'partition',
  between: ['ana', `server-${id}`],
  fromMs: 900,
  toMs: 9000,
}));

test.each([
  ['closed', []],
  ['expired', cutOff],
])('a session that is %s lists the watches that have not fired', (change, faults) => {
  const watch = (path: string): Request => ({ op: 'exists', path, watch: true });
  const trace = runOf([watch('/fired'), watch('/left'), create('/fired')], faults);
  expect(only(trace, 'session').filter(({ watches }) => watches)).toMatchObject([{ change, watches: ['/left'] }]);
});
