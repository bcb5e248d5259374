/** No client is accused by a clock that may be wrong, and no all-clear covers time that was not read. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { encodeUtf8 } from '../zk/utf8.ts';
import type { NamedFile } from './files.ts';
import { serverLog } from './fixtures/server-log.ts';
import { reportLines, reportOf } from './report.ts';
import { classifyFiles, explainSources, readSources, whyNoIncidents } from './sources.ts';

const ms = (time: string) => Date.parse(`2026-12-17T${time}Z`);

function textFile(name: string, text: string): NamedFile {
  const bytes = encodeUtf8(text);
  return { name, bytes: bytes.length, head: bytes.subarray(0, 300), pieces: () => [bytes] };
}

function report(files: readonly NamedFile[], { from, to }: { from?: string; to?: string } = {}): string {
  const sources = classifyFiles(files, () => true);
  const history = readSources(sources, { path: () => true, data: true, ...(to && { toMs: ms(to) }) });
  const options = { data: true, sessionHint: '', sinceMs: from ? ms(from) : undefined };
  const [first] = explainSources(sources, history, options).incidents;
  return first ? reportLines(reportOf(first, history), '').join('\n') : whyNoIncidents(history);
}

const queue = `
  02:00:00 ana opens 10 s
  02:00:00 ben opens 10 s
  02:00:01 ana enters /x
  02:00:02 ben enters /x`;
const lost = `${queue}\n 02:10:00 ana expires\n 02:20:00 ben leaves /x`;
const released = `${queue}\n 02:10:00 ana leaves /x\n 02:20:00 ben leaves /x`;

describe('a client’s clock', () => {
  afterEach(() => vi.unstubAllEnvs());

  const id = '0x10000075abc0000';
  const lines = {
    connected: `INFO ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181, session id = ${id}, negotiated timeout = 10000`,
    paused: `WARN ClientCnxn - Client session timed out, have not heard from server in 15000ms for session id ${id}`,
    expired: `WARN ClientCnxn - Unable to reconnect to ZooKeeper service, session ${id} has expired`,
    kazooConnected: 'INFO kazoo.client Zookeeper connection established, state: CONNECTED',
    kazooExpired: 'WARNING kazoo.client Session has expired',
    wrote: 'INFO report - writing a page',
  };
  type Line = [time: string, kind: keyof typeof lines];

  /** @param entries at their true times. */
  function logOf(entries: readonly Line[], aheadS: number, zone = 'Z', name = 'ana.log'): NamedFile {
    const stamp = (time: string) => new Date(ms(time) + 1000 * aheadS).toISOString().replace('Z', zone);
    const sorted = entries.toSorted(([a], [b]) => a.localeCompare(b));
    return textFile(name, sorted.map(([time, kind]) => `${stamp(time)} ${lines[kind]}`).join('\n'));
  }

  const early: Line[] = [
    ['02:09:40', 'wrote'],
    ['02:09:49', 'wrote'],
  ];
  const late: Line[] = [
    ['02:10:30', 'wrote'],
    ['02:10:40', 'wrote'],
  ];
  const sessions: Record<string, Line[]> = {
    'Java from its opening': [
      ['02:00:00.050', 'connected'],
      ['02:10:04', 'paused'],
      ['02:10:05', 'expired'],
    ],
    'Java after a rotation': [
      ['02:10:04', 'paused'],
      ['02:10:05', 'expired'],
    ],
    kazoo: [
      ['02:00:00.050', 'kazooConnected'],
      ['02:10:05', 'kazooExpired'],
    ],
  };
  const skews = [-18_030, -1200, -240, -30, -3, 0, 3, 30, 240, 1200, 3630, 20_700];

  describe.each(Object.entries(sessions))('%s', (_, session) => {
    test.each(['Z', ''])('never turns early writes into late ones, with the zone "%s"', (zone) => {
      for (const aheadS of skews)
        expect(report([...serverLog(lost), logOf([...session, ...early], aheadS, zone)]), `${aheadS} s`).not.toMatch(
          /ana wrote|still writes/,
        );
    });

    test.each(['Z', ''])('never hides late writes, with the zone "%s"', (zone) => {
      for (const aheadS of skews)
        expect(
          report([...serverLog(lost), logOf([...session, ...early, ...late], aheadS, zone)]),
          `${aheadS} s`,
        ).toMatch(/ana wrote 2 times|don’t say what it did then|doesn’t show whether/);
    });

    test.each([0, 30, 240])('counts the late writes when it is %i s fast', (aheadS) => {
      expect(report([...serverLog(lost), logOf([...session, ...early, ...late], aheadS)])).toContain(
        'ana wrote 2 times',
      );
    });
  });

  test('a log that ends before its client notices the loss gives no all-clear', () => {
    const skipped = textFile('ana.log.1', '2026-12-17T02:10:01.000Z INFO report - skipping the write of page 3');
    const text = report([...serverLog(lost), logOf([['02:00:00', 'connected'], ...early], 0), skipped]);
    expect(text).toMatch(/If ana was still running, both believed they held it\. By its own log, ana skipped a write/);
  });

  test('the doubt is stated', () => {
    const log = logOf([['02:00:00', 'connected'], ...early], 30);
    expect(report([...serverLog(lost), log])).toMatch(/doesn’t show whether it worked[^]*may be up to 30 s fast/);
  });

  test.each<[string, Line[]]>([
    ['no line about its session', []],
    ['only the news of its expiry', [['02:10:05', 'kazooExpired']]],
  ])('a log with %s isn’t trusted for naming its zone', (_, session) => {
    const text = report([...serverLog(lost), logOf([...session, ...early], 30)]);
    expect(text).toMatch(/doesn’t show whether it worked[^]*may be up to (5 min|35 s) fast/);
    expect(text).not.toMatch(/ana wrote|still writes/);
  });

  test('a zone that nothing shows is this machine’s, and accuses nobody', () => {
    vi.stubEnv('TZ', 'Asia/Tokyo');
    const text = report([...serverLog(lost), logOf([...early, ...late], 9 * 3600, '')]);
    expect(text).toContain('was read in this machine’s, UTC+9');
    expect(text).not.toContain('ana wrote');
  });

  test('a log in another zone without session ids still shows when its session expired', () => {
    const [utc, berlin] = [0, 3600].map((aheadS) =>
      report([...serverLog(lost), logOf([...sessions['kazoo']!, ...early], aheadS, '')]),
    );
    expect(berlin!.replace(/^ana\.log is in UTC\+1.*\n/m, '')).toBe(utc);
  });

  test('a copy of a log doesn’t cancel the log', () => {
    const all: Line[] = [['02:00:00', 'connected'], ...early, ...late];
    const text = report([...serverLog(lost), logOf(all.slice(0, -1), 0, 'Z', 'copy.log'), logOf(all, 0)]);
    expect(text).toMatch(/ana wrote 2 times[^]*The log of copy is a copy of that of ana/);
  });

  test.each([
    ['was not read', `${queue}\n 02:10:00 ana expires\n 02:10:20 ben leaves /x`, '02:10:10'],
    [
      'is missing',
      `${queue}\n 02:10:00 ana expires\n--- lost\n 02:10:20 ben leaves /x\n--- found\n 02:30:00 ben works`,
      undefined,
    ],
  ])('a client may have got the lock back in time that %s', (_, server, to) => {
    const regained = textFile('ana.log.1', '2026-12-17T02:10:25.000Z INFO report - acquired the lock');
    const files = [...serverLog(server), logOf([['02:00:00', 'connected'], ...early, ...late], 0), regained];
    expect(report(files, { ...(to && { to }) })).not.toContain('ana wrote');
  });
});

describe('time that was not read', () => {
  const snapshot = {
    ...textFile('version-2/snapshot.20', ''),
    head: Uint8Array.of(0x5a, 0x4b, 0x53, 0x4e, 0, 0, 0, 2),
  };
  const inGap = `${queue}\n--- lost\n 02:03:00 ana expires\n--- found\n 02:20:00 ben leaves /x`;
  const list = '02:00:00 ana opens\n 02:00:01 ana creates /web/a\n 02:10:00 ana expires';
  const beginsLate = '--- lost\n 01:00:00 ana opens\n--- found\n 02:00:01 ana enters /x\n 02:10:00 ana leaves /x';
  const [whole] = serverLog(`${queue}\n 02:10:00 ana expires`);
  const cut = { ...whole!, pieces: () => [...whole!.pieces()].map((bytes) => bytes.subarray(0, -9)) };

  test.each<[string, NamedFile[], { from?: string; to?: string }, RegExp]>([
    [
      '--to before a loss',
      serverLog(lost),
      { to: '02:05' },
      /^ana held \/x at \S+ 02:05:00 UTC\. Nobody had lost it by then\.[^]*not read further/,
    ],
    ['--to before a list’s loss', serverLog(list), { to: '02:05' }, /^\/web lost no entry up to \S+ 02:05:00 UTC/],
    ['--to in a gap', serverLog(inGap), { to: '02:05' }, /is not in these logs[^]*Transactions are missing/],
    [
      '--to after the end',
      serverLog(released),
      { to: '05:00' },
      /^Nobody lost \/x up to \S+ 02:20:00 UTC[^]*The logs end at/,
    ],
    ['--to before the beginning', [...serverLog(lost), snapshot], { to: '01:00' }, /^these logs have no lock/],
    ['--from after the end', serverLog(queue), { from: '05:00' }, /^ana held .* The time that was asked for is not in/],
    [
      '--from before the beginning',
      serverLog(beginsLate),
      { from: '00:30' },
      /^Nobody lost \/x after \S+ 02:00:01 UTC[^]*begin only/,
    ],
    ['logs that begin late', serverLog(beginsLate), {}, /^Nobody lost \/x after \S+ 02:00:01 UTC/],
    [
      'a gap before the first holder',
      serverLog(`01:00:00 cy opens\n--- lost\n 01:10:00 cy works\n--- found${released}`),
      {},
      /part of its history is missing/,
    ],
    ['a newer snapshot', [...serverLog(released), snapshot], {}, /history is missing[^]*snapshot\.20 is newer/],
    ['a last record that is cut off', [cut], {}, /^ana holds .* Part of its history is missing/],
    [
      'a damaged last log',
      [...serverLog(released), textFile('version-2/log.7', '\0\0\0')],
      {},
      /^.* Not every file could be read\.\n[^]*log\.7/,
    ],
    ['snapshots alone', [snapshot], {}, /^the transaction logs are missing(?!.*1970)/],
  ])('%s', (_, files, range, expected) => {
    expect(report(files, range)).toMatch(expected);
  });
});

test.each<[string, string, boolean, string[]?]>([
  ['zk3/version-2', 'zk3/version-2.bak', false],
  ['zk3/version-2', 'zk3 (1)/version-2', false],
  ['zk3/version-2', 'sent.zip/zk3/version-2', false],
  ['2026-12-17/zk3', '2026-12-18/zk3', false],
  ['copy-1/version-2', 'copy-2/version-2', false, ['3', '3']],
  ['zk1/version-2', 'zk2/version-2', true],
  ['zk-a/version-2', 'zk-b/version-2', true],
  ['north/version-2', 'south/version-2', true, ['1', '2']],
])('%s and %s confirm each other: %s', (one, other, confirms, ids = []) => {
  const logs = [one, other].flatMap((folder) => serverLog(released, { folder, epoch: 1 }));
  const idFiles = ids.map((id, at) => textFile([one, other][at]!.replace('version-2', 'myid'), id));
  expect(report([...logs, ...idFiles]).includes('may never have been committed')).toBe(!confirms);
});

test('events on several days have their dates', () => {
  const text = report(serverLog(`${queue}\n 24:00:00 ana expires`));
  expect(text).toMatch(/^ {2}2026-12-17 02:00:01\.000 {2}ana gets[^]*^ {2}2026-12-18 00:00:00\.000 {2}ben gets/m);
});
