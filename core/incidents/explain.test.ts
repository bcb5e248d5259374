/** What is said of an incident, from the files of the servers alone. */
import { expect, test } from 'vitest';
import { serverLog } from './fixtures/server-log.ts';
import { namesFromData } from './names.ts';
import { readHistory } from './read-history.ts';
import { type NamedFile, serverFilesIn } from './files.ts';
import { explainIncidents } from './explain.ts';

function tell(files: readonly NamedFile[], sinceMs?: number) {
  const read = readHistory(serverFilesIn(files), { path: () => true, data: true });
  const ephemerals = read.queues.flatMap((line) => line.ephemerals);
  const told = explainIncidents(read, { names: namesFromData(ephemerals), evidence: [], sinceMs });
  return {
    notes: read.notes,
    says: told.map(({ headline: sentence }) => sentence.text),
    purposes: told.map(purposeOf),
  };
}

const purposeOf = ({ incident }: ReturnType<typeof explainIncidents>[number]) => `${incident.purpose} ${incident.path}`;

const three = `
  02:00:00 ana opens 10 s
  02:00:00 ben opens 10 s
  02:00:00 cy opens 10 s`;
const queue = `${three}
  02:00:01 ana enters /jobs/x
  02:00:02 ben enters /jobs/x
  02:00:03 cy enters /jobs/x`;

test.each([
  [
    'a lock passes on when its holder’s session expires',
    `${queue}
    02:11:00 ana expires`,
    /^ana lost \/jobs\/x .* not heard from it for 10 s .* ben got it at once. If ana was still running, both believed/,
  ],
  [
    'all sessions expire at once: who came first for a moment has lost nothing',
    `${queue}
    02:11:00.000 ana expires
    02:11:00.009 ben expires
    02:11:00.018 cy expires
    02:11:04 dee opens 10 s
    02:11:04 dee enters /jobs/x`,
    /^ana lost \/jobs\/x .* dee got it 4 s later/,
  ],
  [
    'a client that was silent before its turn never knew that it held',
    `${queue}
    02:10:00 ana leaves /jobs/x
    02:10:04 ben expires`,
    /^Nobody had \/jobs\/x for 4 s: ben was next .* since before its turn. At 02:10:04 UTC its session expired, and cy got it/,
  ],
  [
    'another client deletes the holder’s znode',
    `${queue}
    02:10:00 cy deletes ana at /jobs/x
    02:20:00 ben leaves /jobs/x`,
    /^ana lost \/jobs\/x .* session 0x10000075abc0002, deleted its znode at 02:10:00 UTC. ben got it .* may have believed/,
  ],
  [
    'a lock is taken and released within transactions',
    `${three}
    02:00:01 ana makes /jobs
    + enters /jobs/x
    02:00:02 ben enters /jobs/x
    02:10:00 ana makes /result
    + leaves /jobs/x
    02:20:00 ben leaves /jobs/x`,
    /^Every holder of \/jobs\/x released it; no session expired while it was in line\. The logs end at \S+ 02:20:00 UTC\.$/,
  ],
  [
    'a client waits for a znode that it left behind',
    `${three}
    02:00:01 ana enters /jobs/x
    02:00:09 ana enters /jobs/x
    02:00:12 ben enters /jobs/x
    04:00:00 cy works`,
    /^ana has two znodes in line for \/jobs\/x: .* since 02:00:09 UTC .* ben has been waiting/,
  ],
  [
    'the leader’s clock is set back while somebody holds',
    `${queue}
    01:05:00 cy works
    01:06:00 ana expires`,
    /^ana lost \/jobs\/x .* ben got it at once/,
  ],
  [
    'no client could reach ZooKeeper before the session expired',
    `${queue}
    02:05:00 cy works
    --- next file
    02:35:00 ana expires`,
    /^ana lost \/jobs\/x .* perhaps no client could reach it between 02:05:00 UTC and 02:35:00 UTC\. ben got it/,
  ],
  [
    'part of the log is missing, and the lock may have changed hands there',
    `${queue}
    --- lost
    02:01:00 ana leaves /jobs/x
    02:02:00 ana enters /jobs/x
    --- found
    02:10:00 ben expires`,
    /^ben’s session expired at 02:10:00 UTC while it was in line .* Whether it held it is not in these logs/,
  ],
  [
    'ZooKeeper deletes the lock itself, a container',
    `${three}
    02:00:01 ana enters /jobs/x
    02:01:00 ana leaves /jobs/x
    02:02:00 ZooKeeper sweeps /jobs/x`,
    /released it; no session expired.* ZooKeeper itself deleted \/jobs\/x at 02:02:00 UTC, .* NoNode/,
  ],
  [
    'others still wait when the log ends',
    `${queue}
    04:00:00 ana works`,
    /^ana holds \/jobs\/x when the log ends\. .* ben and cy have been waiting for it, the first since 02:00:02 UTC/,
  ],
  [
    'somebody deletes the whole queue, one after the other: only the first in it held',
    `${queue}
    02:10:00.000 dee deletes ana at /jobs/x
    02:10:00.004 dee deletes ben at /jobs/x
    02:10:00.008 dee deletes cy at /jobs/x
    02:10:01 ben enters /jobs/x`,
    /^ana lost \/jobs\/x .* deleted its znode at 02:10:00 UTC\. ben got it 1 s later/,
  ],
  [
    'readers take nothing from each other',
    `${three}
    02:00:01 ana enters /db as x__READ__
    02:10:00 ana expires
    02:10:01 ben enters /db as y__READ__`,
    /^ana lost \/db while holding it as a reader: .* ended its session\.$/,
  ],
  [
    'an election whose znodes have names of their own',
    `${three}
    02:00:01 ana enters /election as c_
    02:00:02 ben enters /election as c_
    02:10:00 ana expires`,
    /^ana lost \/election .* ben got it at once/,
  ],
  [
    'the same session registers again after somebody has deleted its entry',
    `${three}
    02:00:01 ana creates /web/host-1
    02:10:00 ben deletes ana at /web/host-1
    02:10:01 ana creates /web/host-1`,
    /^ana disappeared from \/web: .* registered again 1 s later, by the same session/,
  ],
])('%s', (_what, log, says) => {
  expect(tell(serverLog(log)).says[0]).toMatch(says);
});

test.each([
  [
    'one znode that clients have in turn is a lock, whatever its name',
    `${three}
    02:00:01 ana creates /app/nightly
    02:10:00 ana leaves /app/nightly
    02:10:01 ben creates /app/nightly`,
    'lock /app/nightly',
  ],
  [
    'the same znode, made again by a program that was restarted, is a registration',
    `${three}
    02:00:01 ana creates /app/host-1
    02:10:00 ana expires
    02:10:01 ana-2 opens 10 s
    02:10:01 ana-2 creates /app/host-1`,
    'list /app',
  ],
  [
    'what stands side by side and leaves in any order is a list',
    `${three}
    02:00:01 ana enters /group as member-
    02:00:01 ben enters /group as member-
    02:00:02 cy enters /group as member-
    02:10:00 ben leaves /group`,
    'list /group',
  ],
  [
    'a product’s sign of life is no lock',
    `${three}
    02:00:01 ana creates /clickhouse/tables/t/replicas/r1/is_active
    02:10:00 ana leaves /clickhouse/tables/t/replicas/r1/is_active
    02:10:01 ben creates /clickhouse/tables/t/replicas/r1/is_active`,
    'list /clickhouse/tables/t/replicas/r1',
  ],
])('%s', (_what, log, purpose) => {
  expect(tell(serverLog(log)).purposes).toEqual([purpose]);
});

test('what was lost before the time that was asked for is mentioned, and not denied', () => {
  const log = serverLog(`${queue}
    02:10:00 ana expires
    03:10:00 ben leaves /jobs/x
    03:11:00 cy leaves /jobs/x`);
  const { says } = tell(log, Date.parse('2026-12-17T02:30Z'));
  expect(says).toEqual([
    'Nobody lost /jobs/x after 2026-12-17 02:30:00 UTC. The logs end at 2026-12-17 03:11:00 UTC. Earlier, ana lost it at 02:10:00 UTC.',
  ]);
});

test('of copies in one folder, those with another name are another server’s', () => {
  const common = `${three}
    02:00:01 ana enters /jobs/x
    02:00:02 ana leaves /jobs/x`;
  const copy = (text: string, server: string) =>
    serverLog(text, { epoch: 1, folder: 'copies' }).map((file) => ({ ...file, name: `${file.name}.${server}` }));
  const next = '--- next leader\n 02:00:20 cy enters /jobs/x';
  const deposed = copy(`${common}\n 02:00:03 ben enters /jobs/x`, 'zk1');
  const { says } = tell([...deposed, ...copy(`${common}\n${next}`, 'zk2'), ...copy(`${common}\n${next}`, 'zk3')]);
  expect(says).toEqual([expect.stringMatching(/^cy holds \/jobs\/x/)]);
});

test('a damaged record is passed over, and another server has it', () => {
  const text = `${queue}
    02:10:00 ana leaves /jobs/x
    02:20:00 ben leaves /jobs/x
    02:30:00 cy leaves /jobs/x`;
  const [one] = serverLog(text, { folder: 'zk1' });
  const [other] = serverLog(text, { folder: 'zk2' });
  const [bytes] = [...one!.pieces()];
  // In the record that has her leave.
  const at = Buffer.from(bytes!).lastIndexOf('/jobs/x/0000__lock__0000000000');
  const damaged = { ...one!, pieces: () => [bytes!.with(at, 0xff)] };
  expect(tell([damaged]).says[0]).toMatch(/part of its history is missing/);
  expect(tell([damaged]).notes).toEqual([
    expect.stringMatching(/^zk1\/log.1 is damaged at byte \d+, and was read from the next/),
  ]);
  expect(tell([damaged, other!]).says[0]).toMatch(/^Every holder of \/jobs\/x released it; no session expired/);
});

test('of two that waited before the log began, the second has it only when the first has gone', () => {
  const read = readHistory(
    serverFilesIn(
      serverLog(`
    --- lost
    02:00:01 ana enters /jobs/x
    02:00:02 ben enters /jobs/x
    --- found
    02:08:00 cy works
    02:09:00 ana leaves /jobs/x
    02:15:00 ben expires`),
    ),
    { path: () => true },
  );
  const [told] = explainIncidents(read, { names: new Map(), evidence: [] });
  expect(told!.incident.lost!.fromMs).toBe(Date.parse('2026-12-17T02:09Z'));
});

test('a lock that is never released is told with its age', () => {
  const { says } = tell(
    serverLog(`${three}
    02:00:01 ana enters /jobs/x
    02:00:02 ben enters /jobs/x
    02:30:01 ben leaves /jobs/x`),
  );
  expect(says[0]).toMatch(/ana got it 30 min earlier, at 02:00:01/i);
});
