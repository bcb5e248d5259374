import { expect, test } from 'vitest';
import type { LossDiagnosis } from './client-log.ts';
import { diagnoseLogs } from './diagnose.ts';

const judge = (lines: string[]): LossDiagnosis => diagnoseLogs([{ name: 'app', lines: () => lines }])[0]!.judgement!;
const at = (second: string, text: string): string => `2026-05-04 09:10:${second} ${text}`;

const reached = 'Connected to 10.0.0.2:2181';
const handshake = (call: string, port = 2181): string =>
  `Authentication failed: ${call} tcp 10.0.0.9:40112->10.0.0.2:${port}: i/o timeout`;
const connecting = 'INFO kazoo.client Connecting to zk1(10.0.0.2):2181, use_ssl: False';
const timedOut = 'WARNING kazoo.client Connection time-out: socket time-out during read';
const asked = (ms: number): string => `ZOO_INFO Initiating client connection, host=zk1:2181 sessionTimeout=${ms}`;
const cTimedOut = (lateMs: number): string =>
  `ZOO_ERROR@handle_socket_error_msg@1643: connection to zk1:2181 timed out (exceeded timeout by ${lateMs}ms)`;
const javaTimedOut = (ms: number): string =>
  `WARN Client session timed out, have not heard from server in ${ms}ms for session id 0x0`;

test.each<[string, string[]]>([
  ['Go’s first write', [at('01', reached), at('01', handshake('write'))]],
  ['Go’s first write to another port', [at('01', handshake('write', 2182))]],
  [
    'Go’s first write, after a server that is down',
    [at('01', 'Failed to connect to zk1:2181: dial tcp: connection refused'), at('03', handshake('write'))],
  ],
  ['Go’s first read, in the same second', [at('01', reached), at('01', handshake('read'))]],
  ['kazoo, after 3 ms', [at('01,000', connecting), at('01,003', timedOut)]],
  [
    'kazoo’s socket',
    [at('01,222', connecting), at('01,222', 'WARNING Connection dropped: socket connection error: None')],
  ],
  ['Java, after 10 ms', [at('01,000', javaTimedOut(10))]],
  ['C, which asked for 30 ms', [at('01,000', asked(30)), at('01,020', cTimedOut(0))]],
  [
    'Curator',
    [at('01,000', 'ERROR Connection timed out for connection string (zk1:2181) and timeout (15) / elapsed (20)')],
  ],
  ['zkclient', [at('01,000', 'ZkTimeoutException: Unable to connect to zookeeper server within timeout: 30')]],
  ['ClickHouse', [at('01,000', 'Coordination::Exception: Operation timeout (no response in 10 ms) for request Get')]],
])('the client’s own timeout is too short: %s', (_, lines) => {
  const { whose, text } = judge(lines);
  expect(whose).toBe('client');
  expect(text).toMatch(/^The client’s own timeout/);
  expect(text).not.toMatch(/firewall|paused/);
});

test.each<[string, LossDiagnosis['whose'], string[]]>([
  ['Go waits for 40 s', 'ensemble', [at('01', reached), at('41', handshake('read'))]],
  ['kazoo waits for 10 s', 'ensemble', [at('01,000', connecting), at('11,003', timedOut)]],
  ['Java waits for 2 s', 'ensemble', [at('01,000', javaTimedOut(2003))]],
  ['kazoo’s warning alone', 'unknown', [at('11,003', timedOut)]],
  ['whole seconds', 'unknown', [at('01', connecting), at('01', timedOut)]],
  ['lines without a time of their own', 'unknown', [at('01,003', 'INFO app - starting'), connecting, timedOut]],
  [
    'a traceback',
    'unknown',
    [at('01,003', connecting), 'kazoo.handlers.threading.KazooTimeoutError: Connection time-out'],
  ],
  ['a pause while connecting', 'client', [at('01,000', asked(6000)), at('31,000', cTimedOut(26_000))]],
])('nothing shows that it is too short: %s', (_, whose, lines) => {
  expect(judge(lines)).toMatchObject({ whose, text: expect.not.stringMatching(/^The client’s own timeout/) });
});
