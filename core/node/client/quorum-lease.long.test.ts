import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ErrorName } from '../../zk/errors.ts';
import { noPassword, noSession, type Request } from '../../zk/messages.ts';
import { probeRequests } from '../../zk/probe.ts';
import { QuorumLease } from './quorum-lease.ts';

const timeoutMs = 1200;
const idlePingMs = timeoutMs / 3;
const probeRequest = probeRequests.root;
const ping: Request = { op: 'ping' };
const sync: Request = { op: 'sync', path: '/' };
const create: Request = { op: 'create2', path: '/a', data: '', mode: 'ephemeral' };

/** A session that was opened at time 0. */
function opened() {
  const time = { nowMs: 0, sleptMs: 0 };
  const lease = new QuorumLease(
    () => time.nowMs,
    () => time.nowMs + time.sleptMs,
  );
  let xids = 0;
  function connect(atMs: number, sessionId = '0x1') {
    time.nowMs = atMs;
    lease.sent({ type: 'connect', sessionId, timeoutMs, lastZxidSeen: 0, password: noPassword });
    lease.connected({ type: 'connected', sessionId: '0x1', timeoutMs, password: noPassword });
  }
  /** @returns a function that answers it. */
  function send(atMs: number, request: Request) {
    const xid = ++xids;
    time.nowMs = atMs;
    lease.sent({ type: 'request', xid, request });
    return (reply = {}) => lease.answered({ type: 'reply', xid, zxid: 1, error: null, body: { op: 'ping' }, ...reply });
  }
  connect(0, noSession);
  return { lease, time, connect, send, endMs: () => time.nowMs + lease.leftMs() };
}

test.each<[string, Record<number, Request>, number]>([
  ['a new session lasts from its handshake', {}, 1200],
  ['pings and syncs prove nothing', { 400: ping, 800: sync, 1100: sync }, 1200],
  ['a probe proves the one before it', { 400: probeRequest, 800: probeRequest }, 1600],
  ['but not if they are too close for a report', { 400: probeRequest, 600: probeRequest }, 1200],
  ['an old session’s create proves an earlier ping', { 8000: ping, 8400: ping, 8500: create }, 9200],
])('%s', (_title, requests, expectedMs) => {
  const { send, endMs } = opened();
  for (const [atMs, request] of Object.entries(requests)) send(Number(atMs), request)();
  expect(endMs()).toBe(expectedMs);
});

const checkFails = (error: ErrorName) => ({ body: { op: 'multi', results: [{ op: 'error', error }] } });

test.each([
  ['an unreadable root', checkFails('NoAuth'), 1600],
  ['a server without /zookeeper/config', checkFails('NoNode'), 1600],
  ['an expired session', checkFails('SessionExpired'), 1200],
  ['an overloaded server', { error: 'Throttled', body: null }, 1200],
])('a probe that meets %s', (_title, reply, expectedMs) => {
  const { send, endMs } = opened();
  send(400, ping)();
  send(800, probeRequest)(reply);
  expect(endMs()).toBe(expectedMs);
});

test('a message that was still unanswered may have arrived together with the write', () => {
  const { send, endMs } = opened();
  for (const answer of [send(400, ping), send(800, create)]) answer();
  expect(endMs()).toBe(1200);
});

test('a message that was answered late may have arrived late', () => {
  const { send, time, endMs } = opened();
  const answer = send(400, probeRequest);
  time.nowMs = 780;
  answer();
  send(800, probeRequest)();
  expect(endMs()).toBe(1200);
});

test('a slow commit extends a lease that still runs', () => {
  const { send, time, endMs } = opened();
  send(400, probeRequest)();
  const answer = send(800, probeRequest);
  time.nowMs = 1150;
  answer();
  expect(endMs()).toBe(1600);
});

test('after the lease has ended, a slow commit counts only once another has followed it', () => {
  const { send, time, endMs } = opened();
  send(8000, ping)();
  const endsMs = [8400, 8600].map((atMs) => {
    const answer = send(atMs, create);
    time.nowMs += 200;
    answer();
    return endMs();
  });
  expect(endsMs).toEqual([1200, 9200]);
});

test('a resumed session counts from its handshake only after a commit', () => {
  const { connect, send, endMs, lease } = opened();
  connect(1000);
  expect([endMs(), lease.nextProbeInMs() <= 0]).toEqual([1200, true]);
  send(1001, probeRequest)();
  expect(endMs()).toBe(2200);
});

test('a sleep of the computer ends the lease', () => {
  const { lease, time } = opened();
  time.sleptMs = timeoutMs;
  expect(lease.leftMs()).toBe(0);
});

test('after a long silence, one write is not enough to go on', () => {
  const { lease, send } = opened();
  send(900, create)();
  expect([lease.leftMs(), lease.canBeExtended()]).toEqual([300, false]);
  send(900, probeRequest)();
  expect(lease.nextProbeInMs()).toBe(360);
  send(1260, probeRequest)();
  expect(lease.canBeExtended()).toBe(true);
});

test('whenever a healthy session takes a lock, it needs no probe at first, and then three for each timeout, or four if it reads', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 5000 }),
      fc.oneof(fc.constant(idlePingMs), fc.integer({ min: 5, max: idlePingMs })),
      (lockMs, readEveryMs) => {
        const { lease, time, send } = opened();
        const probesMs: number[] = [];
        let leastLeftMs = Infinity;
        for (let atMs = readEveryMs; atMs < lockMs; atMs += readEveryMs) send(atMs, ping)();
        send(lockMs, create)();
        expect(lease.canBeExtended()).toBe(true);
        for (; time.nowMs < lockMs + 10 * timeoutMs; time.nowMs++) {
          leastLeftMs = Math.min(leastLeftMs, lease.leftMs());
          if (time.nowMs % readEveryMs === 0) send(time.nowMs, ping)();
          if (lease.nextProbeInMs() > 0) continue;
          probesMs.push(time.nowMs);
          send(time.nowMs, probeRequest)();
        }
        expect(probesMs[0]! - lockMs).toBeGreaterThan(timeoutMs / 10);
        expect(probesMs.length).toBeLessThanOrEqual(1 + 10 * (readEveryMs === idlePingMs ? 3 : 4));
        expect(leastLeftMs).toBeGreaterThanOrEqual(timeoutMs / 4);
      },
    ),
  );
});

test('the lease never outlasts the leader’s, whenever the follower is cut off', () => {
  const traffic = fc.array(fc.tuple(fc.nat(500), fc.constantFrom(ping, sync, create, probeRequest)));
  fc.assert(
    fc.property(traffic, fc.integer({ min: 30, max: timeoutMs / 4 }), (messages, leaderPingMs) => {
      const { time, send, endMs } = opened();
      const reportsMs = [0];
      for (const [gapMs, request] of messages) {
        send(time.nowMs + gapMs, request)();
        expect(endMs()).toBeLessThanOrEqual(reportsMs.findLast((atMs) => atMs <= time.nowMs)! + timeoutMs);
        reportsMs.push((Math.floor(time.nowMs / leaderPingMs) + 1) * leaderPingMs);
      }
    }),
  );
});
