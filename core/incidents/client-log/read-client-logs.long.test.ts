import { describe, expect, test } from 'vitest';
import type { ReadOptions } from './client-log.ts';
import { readClientLogs } from './read-client-logs.ts';

const read = (text: string, options?: ReadOptions) =>
  readClientLogs([{ name: 'ana', lines: () => text.split('\n') }], options);
const only = (text: string, options?: ReadOptions) => read(text, options)[0]!;
const ms = (time: string) => Date.parse(`2026-12-17T${time}Z`);
const at = (atMs: number) => new Date(atMs).toISOString().slice(11, 19);

const established = (time: string, id = '0x1000') =>
  `${time} INFO ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181, session id = ${id}, negotiated timeout = 10000`;

describe('whose session it is', () => {
  test('the one that its library opened, not those of a queue that it lists', () => {
    const reply = (rest: string) =>
      `2026-12-17 02:00:01,000 DEBUG ClientCnxn - Reading reply session id: 0x1000, packet:: clientPath:null serverPath:null finished:false ${rest}`;
    const log = only(
      [
        established('2026-12-17 02:00:00,000'),
        reply(
          `header:: 3,1  replyHeader:: 3,8,0  request:: '/locks/a/lock-,#61,v{s{31,s{'world,'anyone}}},3  response:: '/locks/a/lock-0000000007`,
        ),
        reply(
          `header:: 4,12  replyHeader:: 4,9,0  request:: '/locks/a,F  response:: v{'lock-0000000006,'lock-0000000007},s{1,1,0x2000}`,
        ),
        reply(
          `header:: 5,1  replyHeader:: 5,9,0  request:: '/stays,#61,v{s{31,s{'world,'anyone}}},0  response:: '/stays`,
        ),
        '2026-12-17 02:00:02,000 INFO app - session 0x3000 of ben has the lock',
      ].join('\n'),
    );
    expect(log.sessions.map(({ id }) => id)).toEqual(['0x1000']);
    expect(log.created).toEqual(['/locks/a/lock-0000000007']);
  });

  test('kazoo names znodes and, at most, a decimal id', () => {
    const log = only(`2026-12-17 02:00:00,000 INFO kazoo.client Zookeeper connection established, state: CONNECTED
2026-12-17 02:00:00,001 DEBUG kazoo.client Received response(xid=4): '/report/da93a85619bf4a2b8d2f56e57ddb4e69__lock__0000000000'
2026-12-17 02:00:00,002 Level 5 kazoo.client Session created, session_id: 72057597046030337 session_passwd: b'00'`);
    expect(log.sessions).toMatchObject([{ id: '0x1000000b34c0001', end: undefined }]);
    expect(log.created).toEqual(['/report/da93a85619bf4a2b8d2f56e57ddb4e69__lock__0000000000']);
  });

  test('one after the other, and how each ended', () => {
    const log = only(
      [
        established('2026-12-17 02:00:00,000'),
        '2026-12-17 02:01:00,000 WARN ClientCnxn - Unable to reconnect to ZooKeeper service, session 0x1000 has expired',
        established('2026-12-17 02:01:01,000', '0x2000'),
        '2026-12-17 02:02:00,000 INFO ZooKeeper - Session: 0x2000 closed',
      ].join('\n'),
    );
    expect(log.sessions).toMatchObject([
      { id: '0x1000', end: 'expired', toMs: ms('02:01:00') },
      { id: '0x2000', end: 'closed', toMs: ms('02:02:00'), opened: true },
    ]);
  });
});

describe('a clock that is off', () => {
  const openedMs = new Map([['0x1000', ms('02:00:00')]]);
  const work = 'INFO report - writing page 1';

  test.each([
    ['another zone', '2026-12-17 03:00:00,060', '2026-12-17 03:10:30,000', 3_600_000],
    ['New York', '2026-12-16 21:00:00,060', '2026-12-16 21:10:30,000', -18_000_000],
    ['a clock that is slow', '2026-12-17T01:59:30.000Z', '2026-12-17T02:10:00.000Z', -30_000],
    ['a line later than the record', '2026-12-17T02:00:00.300Z', '2026-12-17T02:10:30.000Z', 0],
    ['no date at all', '02:00:00.060', '02:10:30.000', 0],
  ])('%s', (_, opened, written, offMs) => {
    const log = only(`${established(opened)}\n${written} ${work}`, { openedMs });
    expect(log.clock).toEqual({ knownBy: 'record', offMs });
    expect(at(log.entries.at(-1)!.atMs)).toBe('02:10:30');
  });

  test('a session that it took up again says nothing of its clock', () => {
    const log = only(established('2026-12-17T02:07:12.000Z'), { openedMs });
    expect(log.clock).toEqual({ knownBy: 'zone', offMs: 0 });
  });
});

describe('who wrote', () => {
  test.each([
    [
      'pods',
      `[pod/etl-7c9d-x2x/etl] 2026-05-11T02:00:00.060Z INFO a - writing page 1
[pod/etl-7c9d-q8q/etl] 2026-05-11T02:00:00.080Z INFO a - got the lock`,
      ['etl-7c9d-x2x', 'etl-7c9d-q8q'],
    ],
    [
      'services of docker compose, with colours',
      `\u001b[36mworker-1  | \u001b[0m2026-05-11T02:00:00.060Z INFO a - writing page 1
\u001b[33mworker-2  | \u001b[0m2026-05-11T02:00:00.080Z INFO a - got the lock`,
      ['worker-1', 'worker-2'],
    ],
    [
      'a journal of two machines',
      `Dec 17 02:11:05 host-1 report[812]: INFO a - writing page 1
Dec 17 02:11:06 host-2 report[93]: INFO a - got the lock`,
      ['host-1 report[812]', 'host-2 report[93]'],
    ],
    [
      'one process, named by its journal',
      `Dec 17 02:11:05 host-1 report[812]: INFO a - writing page 1
Dec 17 02:11:06 host-1 report[812]: INFO a - got the lock`,
      ['ana'],
    ],
    [
      'instances in a cloud',
      `2026-12-17T02:11:04.123456+00:00 app[worker.1]: writing page 1
2026-12-17T02:11:05.123456+00:00 app[worker.2]: got the lock`,
      ['app[worker.1]', 'app[worker.2]'],
    ],
    ['levels are nobody', `INFO | 2026-05-11 02:00:00 | writing\nWARN | 2026-05-11 02:00:01 | slow`, ['ana']],
  ])('%s', (_, log, names) => {
    expect(read(log).map(({ name }) => name)).toEqual(names);
  });

  test('each has its own lines', () => {
    const [one, other] = read(`[pod/a-x2x/etl] 2026-05-11T02:00:00Z INFO a - writing page 1
[pod/a-q8q/etl] 2026-05-11T02:00:01Z INFO a - got the lock`);
    expect(one!.entries.map(({ kind }) => kind)).toEqual(['wrote']);
    expect(other!.entries).toMatchObject([{ kind: 'acquired', text: 'INFO a - got the lock' }]);
  });
});

test('a log that was rotated is one log, in whichever order its files are given', () => {
  const files = [
    '2026-12-17T02:11:05.000Z INFO a - writing page 3\n2026-12-17T02:11:08.000Z WARN kazoo.client: Session has expired',
    `${established('2026-12-17T02:00:00.060Z')}\n2026-12-17T02:10:48.000Z INFO a - writing page 2`,
  ];
  const logs = readClientLogs(files.map((text) => ({ name: 'ana', lines: () => text.split('\n') })));
  expect(logs).toHaveLength(1);
  expect(logs[0]!.covers.map((span) => [at(span.fromMs), at(span.toMs)])).toEqual([
    ['02:00:00', '02:10:48'],
    ['02:11:05', '02:11:08'],
  ]);
  expect(logs[0]!.entries.map(({ kind }) => kind)).toEqual(['connected', 'wrote', 'wrote', 'disconnected', 'expired']);
});

describe('files that were put into one', () => {
  const lines = (from: number, id: string) =>
    Array.from({ length: 5 }, (_, i) => `2026-12-17 02:0${from + i}:00,000 INFO a - writing page ${i}`)
      .concat(
        `2026-12-17 02:0${from + 5}:00,000 WARN ClientCnxn - Unable to reconnect to ZooKeeper service, session ${id} has expired`,
      )
      .join('\n');

  test('of the same time: they are of two processes', () => {
    const logs = read(`${lines(0, '0x1000')}\n${lines(0, '0x2000')}`);
    expect(logs.map(({ name, sessions }) => [name, sessions.map(({ id }) => id)])).toEqual([
      ['ana', ['0x1000']],
      ['ana (2)', ['0x2000']],
    ]);
  });

  test('the newer one first: they are of one', () => {
    const logs = read(`${lines(4, '0x1000')}\n2026-12-17 02:00:00,000 INFO a - writing page 0`);
    expect(logs).toHaveLength(1);
    expect(logs[0]!.covers.map(({ fromMs }) => at(fromMs))).toEqual(['02:00:00', '02:04:00']);
  });
});

test.each([
  ['a line of its own for the time', 'Dec 17, 2026 2:11:04 AM com.acme.Report run\nINFO: writing page 3'],
  ['lines that were only printed', '2026-12-17 02:11:04 INFO a - starts\nwriting page 3'],
])('%s: work is found all the same', (_, log) => {
  expect(only(log).entries).toMatchObject([{ kind: 'wrote', atMs: ms('02:11:04') }]);
});

test('a stack trace is not work', () => {
  const trace = `2026-12-17 02:11:04 ERROR a - lost it
com.acme.StoreException: write rejected
	at com.acme.Store.write(Store.java:12)
Caused by: java.io.IOException: writing failed`;
  expect(only(trace).entries).toEqual([]);
});

test('concurrent sessions are detected', () => {
  const one = established('2026-12-17 02:00:00,000');
  expect(only(`${one}\n${established('2026-12-17 02:00:01,000', '0x2000')}`).isShared).toBe(true);
  const ended =
    '2026-12-17 02:00:01,000 WARN ClientCnxn - Unable to reconnect to ZooKeeper service, session 0x1000 has expired';
  expect(only(`${one}\n${ended}\n${established('2026-12-17 02:00:02,000', '0x2000')}`).isShared).toBe(false);
});

test('a program that is started again has another session, whether its library names it or not', () => {
  const start = (time: string) => `${time},000 INFO kazoo.client Connecting to zk1(10.0.0.1):2181, use_ssl: False
${time},050 INFO kazoo.client Zookeeper connection established, state: CONNECTED`;
  const { sessions } = only(`${start('2026-12-17 02:00:00')}\n${start('2026-12-17 02:10:00')}`);
  expect(sessions.map(({ fromMs }) => at(fromMs))).toEqual(['02:00:00', '02:10:00']);
});

test('Windows line ends are read', () => {
  const text = `${established('2026-12-17T02:00:00.060Z')}\r\n2026-12-17T02:10:48.000Z INFO a - writing page 2\r\n`;
  expect(only(text).sessions[0]!.id).toBe('0x1000');
  expect(only(text).entries.map(({ kind }) => kind)).toEqual(['connected', 'wrote']);
});

test('a long log keeps the work in the intervals of interest, by the ensemble’s clock', { tags: 'nightly' }, () => {
  const openedMs = new Map([['0x1000', ms('02:00:00')]]);
  // An hour later by its own clock.
  const around = [{ fromMs: ms('05:25:00'), toMs: ms('05:25:59') }];
  const lines = function* () {
    yield established('2026-12-17 03:00:00,000');
    for (let minute = 0; minute < 210; minute++) {
      const time = `2026-12-17 ${String(3 + Math.floor(minute / 60)).padStart(2, '0')}:${String(minute % 60).padStart(2, '0')}`;
      for (let i = 0; i < 1000; i++) yield `${time}:${String(i % 60).padStart(2, '0')} DEBUG http - GET /health 200`;
      yield `${time}:59 INFO a - writing page ${minute}`;
    }
  };
  const [log] = readClientLogs([{ name: 'ana', lines }], { openedMs, around });
  expect(log!.clock.offMs).toBe(3_600_000);
  const pages = log!.entries.filter(({ atMs }) => atMs > ms('05:21:00')).map(({ text }) => text);
  expect(pages).toEqual(['INFO a - writing page 205']);
  expect(at(log!.covers.at(-1)!.toMs)).toBe('05:29:59');
});

test.each([
  ['an hour ahead', '2026-12-17 03:10:07', 1],
  ['five hours behind', '2026-12-16 21:10:07', -5],
  ['in UTC, and slow to learn of it', '2026-12-17 02:25:07', 0],
])('a log that begins after its session, %s: the end of the session shows the zone', (_what, time, hours) => {
  const lines = [`${time},000 WARN Unable to reconnect to ZooKeeper service, session 0x100 has expired`];
  const openedMs = new Map([['0x100', Date.parse('2026-12-17T02:00Z')]]);
  const expiredMs = new Map([['0x100', Date.parse('2026-12-17T02:10Z')]]);
  const [log] = readClientLogs([{ name: 'ana', lines: () => lines }], { openedMs, expiredMs });
  expect(log!.clock).toEqual({ knownBy: 'record', offMs: 3_600_000 * hours });
});
