import { describe, expect, test } from 'vitest';
import type { LogFile, LossDiagnosis } from './client-log.ts';
import { diagnoseLogs } from './diagnose.ts';

type Line = [second: number, text: string];

function fileOf(file: string, lines: Line[], from = 0): LogFile {
  const stamp = (second: number): string =>
    new Date(Date.UTC(2026, 4, 4) + 1000 * second).toISOString().slice(from, -1);
  return { name: 'app', file, lines: () => lines.map(([second, text]) => `${stamp(second)} ${text}`) };
}

const judge = (...lines: Line[]): LossDiagnosis => diagnoseLogs([fileOf('app.log', lines)])[0]!.judgement!;

const java = (id: string): string =>
  `INFO ClientCnxn - Session establishment complete on server zk1, session id = ${id}, negotiated timeout = 6000`;
const silent = 'WARN ClientCnxn - Client session timed out, have not heard from server in 4001ms for session id 0x1a';
const state = (name: string): string => `INFO ConnectionStateManager - State change: ${name}`;
const kazoo = 'INFO kazoo.client Zookeeper connection established, state: CONNECTED';
const kazooId = (id: number): string => `Level 5 kazoo.client Session created, session_id: ${id} session_passwd: b'00'`;
const dropped = 'WARNING kazoo.client Connection dropped: outstanding heartbeat ping not received';
const go = (id: number): string => `authenticated: id=${id}, timeout=6000`;
const goSilent = 'recv loop terminated: read tcp: i/o timeout';

test.each<[string, Line[]]>([
  [
    'the same id after an outage of an hour',
    [
      [0, java('0x1a')],
      [60, silent],
      [3660, java('0x1a')],
    ],
  ],
  [
    'the id of the failure',
    [
      [60, silent],
      [61, java('0x1a')],
    ],
  ],
  [
    'the same id after Curator’s line',
    [
      [60, silent],
      [61, state('RECONNECTED')],
      [61, java('0x1a')],
    ],
  ],
  [
    'a reply at the level DEBUG',
    [
      [60, silent],
      [62, 'DEBUG ClientCnxn - Got ping response for session id: 0x1a'],
    ],
  ],
  [
    'kazoo’s id',
    [
      [0, kazooId(1e10)],
      [0, kazoo],
      [60, dropped],
      [61, kazooId(1e10)],
      [61, kazoo],
    ],
  ],
  [
    'the same id after Curator 2’s LOST',
    [
      [0, java('0x1a')],
      [60, silent],
      [90, state('LOST')],
      [95, java('0x1a')],
    ],
  ],
])('%s proves that the session survived', (_, lines) => {
  expect(judge(...lines)).toMatchObject({
    survived: true,
    expired: false,
    text: expect.stringContaining('The session survived'),
  });
});

test.each<[string, string, Line[]]>([
  [
    'Curator reconnects late',
    'can’t tell',
    [
      [0, java('0x1a')],
      [60, silent],
      [336, state('RECONNECTED')],
    ],
  ],
  [
    'Curator reconnects at once',
    'unless a line with LOST',
    [
      [0, java('0x1a')],
      [60, silent],
      [61, state('RECONNECTED')],
    ],
  ],
  [
    'a new Curator connects',
    'Another session',
    [
      [60, state('SUSPENDED')],
      [61, state('CONNECTED')],
    ],
  ],
  [
    'kazoo connects at once',
    'can’t tell',
    [
      [0, kazoo],
      [60, dropped],
      [61, kazoo],
    ],
  ],
  [
    'kazoo connects much later',
    'can’t tell',
    [
      [0, kazoo],
      [60, dropped],
      [2700, kazoo],
    ],
  ],
  [
    'kazoo gets another id',
    'another session id',
    [
      [0, kazooId(1e10)],
      [0, kazoo],
      [60, dropped],
      [61, kazooId(2e10)],
      [61, kazoo],
    ],
  ],
  [
    'the id before the failure is cut off',
    'no earlier line',
    [
      [60, goSilent],
      [61, go(7)],
    ],
  ],
  [
    'the next session is resumed',
    'no earlier line',
    [
      [60, goSilent],
      [90, go(7)],
      [200, goSilent],
      [201, go(7)],
    ],
  ],
  [
    'Node connects again',
    'can’t tell',
    [
      [60, 'zookeeper state: DISCONNECTED'],
      [61, 'zookeeper state: SYNC_CONNECTED'],
    ],
  ],
  [
    'one of two Go clients comes back',
    'about another one',
    [
      [0, go(7)],
      [1, go(8)],
      [60, goSilent],
      [61, go(7)],
    ],
  ],
  [
    'the lines are in reverse order',
    'was silent',
    [
      [60, silent],
      [30, java('0x1a')],
    ],
  ],
])('there is no proof if %s', (_, says, lines) => {
  const { text, survived } = judge(...lines);
  expect(text).toContain(says);
  expect(text).not.toContain('session survived');
  expect(survived).toBeUndefined();
});

test('files without dates may be in any order', () => {
  const files = [fileOf('app.log', [[3600, silent]], 11), fileOf('app.log.1', [[50_000, java('0x1a')]], 11)];
  expect(diagnoseLogs(files)[0]!.judgement!.text).not.toContain('survived');
});

test('a survival doesn’t hide a later failure', () => {
  expect(judge([0, java('0x1a')], [60, silent], [90, java('0x1a')], [600, silent]).text).toMatch(
    /session survived.* But no line proves the same after another failure at \S+T00:10:00/,
  );
});

describe('a kazoo client that gives up', () => {
  const lines: Line[] = [
    [0, kazoo],
    [60, dropped],
    [61, 'WARNING kazoo.client Connection dropped: socket connection error: Network is unreachable'],
    [80, 'WARNING kazoo.client Failed connecting to Zookeeper within the connection retry policy.'],
    [80, 'INFO kazoo.client Zookeeper session closed, state: CLOSED'],
  ];

  test('gets another session if it connects again', () => {
    expect(judge(...lines, [120, kazoo]).text).toContain(
      'closed its session, 20 s after the failure. Another session was established, 60 s after',
    );
  });

  test('isn’t taken for a clean shutdown if the earlier lines are missing', () => {
    expect(judge(...lines.slice(-2)).text).toContain('gave up waiting');
  });
});

test.each([
  ['closed', 'INFO ZooKeeper - Session: 0x1a closed'],
  ['ended', 'INFO ZooKeeperServer - Expiring session 0x1a, timeout of 6000ms exceeded'],
])('a session that was %s isn’t said to be alive', (verb, line) => {
  const { text } = judge([0, java('0x1a')], [60, state('SUSPENDED')], [70, line]);
  expect(text).toContain(verb);
  expect(text).not.toContain('may still be alive');
});
