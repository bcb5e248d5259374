import { expect, test } from 'vitest';
import type { ClientMessage } from '../../zk/messages.ts';
import { requestQueue } from './request-queue.ts';

const list: ClientMessage = { type: 'request', xid: 1, request: { op: 'getChildren', path: '/', watch: false } };
const ping: ClientMessage = { type: 'request', xid: -2, request: { op: 'ping' } };

test('a server that takes no time has no queue', () => {
  expect([requestQueue(), requestQueue({ servers: 3 })]).toEqual([undefined, undefined]);
});

test('a heartbeat waits behind the lists, and takes no time itself', () => {
  const queue = requestQueue({ listMs: 100 })!;
  expect([list, list, ping, list].map((message) => queue('server-1', message, 0))).toEqual([100, 200, 200, 300]);
  expect([queue('server-2', list, 0), queue('server-1', ping, 1000)]).toEqual([100, 1000]);
});

test('with `requestMs`, every message takes time', () => {
  const queue = requestQueue({ requestMs: 10 })!;
  expect([ping, list].map((message) => queue('server-1', message, 0))).toEqual([10, 20]);
});
