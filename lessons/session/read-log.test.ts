import { expect, test } from 'vitest';
import { variantOf } from '../kit/model.ts';
import { choicesOf, play } from '../kit/run.ts';
import lesson, { loggedInTime, logsSilence } from './lesson.ts';
import { readLog } from './read-log.ts';
import { clientPresets } from '../../core/machines/session/behaviour.ts';
import { header, sessions } from '../../core/machines/fixtures/sessions.ts';
import type { Fault } from '../../core/simulator/scenario/faults.ts';
import { simulate } from '../../core/simulator/sim/simulate.ts';

const java = (silentMs: number) =>
  `WARN ClientCnxn: Client session timed out, have not heard from server in ${silentMs}ms for session id 0x100000`;

/** Whether the client of the run that a reading names logs in time: then the network was silent. */
function verdictOf(log: string): string {
  const { variant: id, knobs } = readLog(log)!;
  const trace = play(lesson, choicesOf(lesson, variantOf(lesson, id), knobs, 7));
  return loggedInTime(trace).verdict;
}

test.each([
  [6667, '10 s'],
  [6696, '10 s'],
  [20_045, '30 s'],
  [4010, '6 s'],
])('%i ms is two thirds of %s: the server or the network was silent, as in the run that is opened', (ms, timeout) => {
  expect(readLog(java(ms))?.says).toContain(`two thirds of ${timeout}`);
  expect(verdictOf(java(ms))).toBe('holds');
});

test.each([9152, 9948, 64_195])('%i ms is no such thing: the process itself stood still', (ms) => {
  expect(readLog(java(ms))?.says).toContain('Most likely your own process was paused');
  expect(verdictOf(java(ms))).toBe('broken');
});

test('the timeout that the log names decides', () => {
  const granted = 'Session establishment complete on server, negotiated timeout = 4000';
  expect(readLog(`${granted}\n${java(6667)}`)?.says).toContain('more than two thirds of your session timeout of 4 s');
});

test.each([
  ['WARNING: Connection dropped: outstanding heartbeat ping not received', 'A heartbeat got no answer'],
  ['Connection dropped: socket connection broken\nSession has expired', 'don’t show which side'],
  [
    'Unable to read additional data from server sessionid 0x1, likely server has closed socket',
    'The server closed the connection',
  ],
  ['INFO ConnectionStateManager: State change: LOST', 'These lines don’t say why'],
  ['WARN ConnectionState: Session expired event received', 'These lines don’t say why'],
  [
    'WARN ConnectionStateManager: Session timeout has elapsed while SUSPENDED. Injecting a session expiration.',
    'gave up its session',
  ],
  ['WARNING: Connection time-out: socket time-out during read', 'a server didn’t answer in time'],
  ['INFO ConnectionStateManager: State change: SUSPENDED', 'may still be alive'],
])('%s', (line, says) => {
  expect(readLog(line)?.says).toContain(says);
});

const opening = 'INFO ClientCnxn: Opening socket connection to server zk1/10.0.0.1:2181.';
const established = `${opening}
INFO ClientCnxn: Session establishment complete on server zk1, session id = 0x100000, negotiated timeout = 6000`;
const closed = `WARN ClientCnxn: Session 0x100000 for server zk1, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
org.apache.zookeeper.ClientCnxn$`;
const hungUp = `${closed}EndOfStreamException: Unable to read additional data from server sessionid 0x100000, likely server has closed socket
\tat org.apache.zookeeper.ClientCnxnSocketNIO.doIO(ClientCnxnSocketNIO.java:75)`;

test.each([
  [
    'all servers stopped, client 3.9.5',
    [established, hungUp, opening, `${closed}ConnectException: Connection refused`, java(9930)],
    '9.9 s without contact, the client gave up its session',
  ],
  [
    'the server stopped, and an attempt timed out',
    [established, hungUp, opening, java(6004)],
    'The server closed the connection',
  ],
  [
    'one of three attempts timed out',
    [established, `${closed}IOException: reset`, opening, java(2003)],
    'failed: no answer in time',
  ],
  ['there has never been a session', [java(9948).replace('0x100000', '0x0')], 'was trying to connect'],
])('a client that lost its server before was not standing still: %s', (_, lines, says) => {
  expect(readLog(lines.join('\n'))?.says).toContain(says);
  expect(readLog(lines.join('\r'))?.says).not.toContain('was paused');
});

test('the first silence decides, in the words of any version', () => {
  const since393 = `${closed}ConnectionTimeoutException: Client connection timed out, have not heard from server in 4006ms for session id 0x100000`;
  const log = [established, since393, opening, java(8012)].join('\n');
  expect(readLog(log)?.says).toContain('4 s is two thirds of your session timeout of 6 s');
  expect(readLog([since393, opening, java(8012)].join('\n'))?.says).toContain('4 s is two thirds of 6 s');
  expect(readLog([established, java(9152)].join('\n'))?.says).toContain('Your own process was paused');
});

test('a line that can mean two things alone says so', () => {
  expect(readLog(java(9152))?.says).toContain('possible that the client was not connected at the time');
  expect(readLog([established, java(9152)].join('\n'))?.says).not.toContain('not connected at the time');
});

test.each([
  ['have not heard from server in 26680ms', 'two thirds of 40 s'],
  ['likely server has closed socket', 'The server closed the connection'],
  ['ZOO_ERROR@handle_socket_error_msg connection timed out', 'heard nothing'],
])('a part of a line is enough: %s', (part, says) => {
  expect(readLog(part)?.says).toContain(says);
});

test('other lines say nothing', () => {
  expect(readLog('Connected to the endpoint')).toBeUndefined();
  expect(readLog('java.net.ConnectException: Connection refused')).toBeUndefined();
});

const silent = (fault: Fault) => {
  const ana = { timeoutMs: 10_000, servers: 1, behaviour: clientPresets.zooKeeper38 };
  return simulate({
    header: header('sim', 7),
    scenario: sessions({ ana }, { script: [], faults: [fault], endMs: 20_000, tickTimeMs: 2000 }),
  });
};

test('a silent link or server is given up after two thirds of the timeout, and the log says so', () => {
  const cut = silent({ type: 'partition', between: ['ana', 'server-1'], fromMs: 4000, toMs: 12_000 });
  expect(loggedInTime(cut)).toEqual({ verdict: 'holds', measured: 6667 });
  const stopped = silent({ type: 'pause', process: 'server-1', fromMs: 4000, toMs: 12_000 });
  expect(loggedInTime(stopped)).toEqual({ verdict: 'holds', measured: 6667 });
});

test('a client that stood still looks at the clock late, and logs more', () => {
  const found = loggedInTime(silent({ type: 'pause', process: 'ana', fromMs: 4000, toMs: 12_000 }));
  expect(found.verdict).toBe('broken');
  // It last heard from its server before it froze.
  expect(found.measured).toBeGreaterThan(8000);
});

test('where no server was given up there is no such line', () => {
  const found = loggedInTime(silent({ type: 'pause', process: 'ana', fromMs: 4000, toMs: 5000 }));
  expect(found.verdict).toBe('unknown');
});

test('of a whole run without such a line, that it did not come', () => {
  const short = silent({ type: 'pause', process: 'ana', fromMs: 4000, toMs: 5000 });
  expect(logsSilence(short)).toMatchObject({ verdict: 'broken', didNotOccur: true });
});
