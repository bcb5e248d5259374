import { describe, expect, test } from 'vitest';
import { diagnoseLogs } from './diagnose.ts';

type Line = [second: number, text: string];

function says(...lines: Line[]): string {
  const timed = lines.map(
    ([second, text]) => `${new Date(Date.UTC(2026, 4, 4) + 1000 * second).toISOString()} ${text}`,
  );
  return diagnoseLogs([{ name: 'app', lines: () => timed }])[0]!.judgement!.text;
}

const c = 'ZOO_ERROR@handle_socket_error_msg@1644: Socket [127.0.0.1:2181] zk retcode=';
const java = 'WARN ClientCnxn - Session 0x1a for server zk/10.0.0.1:2181, Closing socket connection.';
const kazoo = 'WARNING kazoo.client Connection dropped: socket connection';

describe.each([
  ['kazoo', `${kazoo} broken`, `${kazoo} error: Connection refused`],
  ['C', `${c}-7, errno=110(Connection timed out): connection timed out`, `${c}-4, errno=111(Connection refused)`],
  ['Java', `${java} Connection reset`, `${java} Connection refused`],
  [
    'Java after a silence',
    'WARN Client session timed out, have not heard from server in 6667ms for session id 0x1a',
    `${java} Connection refused`,
  ],
  [
    'Go',
    'recv loop terminated: read tcp: i/o timeout',
    'failed to connect to 10.0.0.1:2181: dial tcp: connection refused',
  ],
  ['Curator', 'INFO ConnectionStateManager - State change: SUSPENDED', `${java} Connection refused`],
])('%s, without lines about reconnections', (_, dropped, refused) => {
  const outage = (from: number, seconds: number): Line[] =>
    Array.from({ length: seconds + 1 }, (_, at) => [from + at, at === 0 ? dropped : refused]);

  test.each([30, 2400])('two drops, %i s apart, are no outage', (apart) => {
    const text = says([0, dropped], [apart, dropped]);
    expect(text).toContain('2 separate times');
    expect(text).not.toMatch(/over the next|connecting again/);
  });

  test('two outages keep their own lengths', () => {
    expect(says(...outage(0, 100), ...outage(3000, 20))).toMatch(/failed over the next 100 s.* 2 separate times/);
  });

  test('a client that backs off is in one outage', () => {
    const text = says([0, dropped], ...[1, 3, 7, 15, 31, 63, 120].map((second): Line => [second, refused]));
    expect(text).toMatch(/failed over the next 2 min.* It may have connected after that/);
  });
});

const expired = 'WARNING kazoo.client Session has expired';

test('an expiry isn’t blamed on a drop long before it', () => {
  expect(says([0, `${kazoo} broken`], [2400, expired])).toMatch(/^The session is gone/);
});

test('a second expiry is found, although the second session’s start wasn’t logged', () => {
  expect(says([0, `${kazoo} broken`], [1, expired], [2400, `${kazoo} broken`], [2401, expired])).toContain('T00:40:00');
});

test('Curator isn’t called stuck for giving up two sessions, far apart', () => {
  const injects =
    'WARN Session timeout has elapsed while SUSPENDED. Elapsed ms: 9000. Adjusted session timeout ms: 9000';
  expect(says([0, injects], [2400, injects])).not.toContain('stuck');
});

test('a server that was behind twice hasn’t lost its data', () => {
  const behind = (zxid: string): string =>
    `INFO Refusing session request as it has seen zxid ${zxid} our last zxid is 0x4`;
  expect(says([0, behind('0x5')], [2400, behind('0x9')])).toContain('only catching up');
});

test('sessions that fail together count as one time', () => {
  const other = java.replace('0x1a', '0x1b');
  expect(says([0, java], [0, other], [30, java], [30, other])).toContain('2 separate times');
});
