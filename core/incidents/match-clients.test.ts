/** What clients’ logs add to those of the servers. */
import { expect, test } from 'vitest';
import { encodeUtf8 } from '../zk/utf8.ts';
import { serverLog } from './fixtures/server-log.ts';
import { classifyFiles, readSources, explainSources } from './sources.ts';
import { nameLogs } from './match-clients.ts';
import { fewNotes } from './wording.ts';
import type { NamedFile } from './files.ts';

const servers = serverLog(`
  02:00:00 ana opens 10 s
  02:00:00 ben opens 10 s
  02:00:01 ana enters /jobs/x
  02:00:02 ben enters /jobs/x
  02:10:00 ana expires
  02:20:00 ben leaves /jobs/x`);

function textFile(name: string, text: string): NamedFile {
  const bytes = encodeUtf8(text);
  return { name, bytes: bytes.length, head: bytes.subarray(0, 300), pieces: () => [bytes] };
}

/** Ana’s log: she got her session at 02:00, and wrote twice after 02:10. @param aheadMs how far its clock is ahead. */
function logOf(aheadMs: number, isNamed = true): NamedFile {
  const session = isNamed ? ', session id = 0x10000075abc0000, negotiated timeout = 10000' : '';
  const lines = [
    ['02:00:00.000', 'INFO ClientCnxn - Initiating client connection, connectString=zk1:2181 sessionTimeout=10000'],
    ['02:00:00.040', `INFO ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181${session}`],
    ['02:09:48.000', 'INFO report - writing page 1'],
    ['02:10:02.000', 'INFO report - writing page 2'],
    ['02:10:04.000', 'INFO report - writing page 3'],
  ];
  const timed = lines.map(([time, text]) => {
    return `${new Date(Date.parse(`2026-12-17T${time}Z`) + aheadMs).toISOString()} ${text}\n`;
  });
  return textFile('ana.log', timed.join(''));
}

function tell(log: NamedFile, session?: string) {
  const found = classifyFiles([...servers, log], () => true);
  if (session !== undefined) found.clients[0]!.session = session;
  const read = readSources(found, { path: () => true });
  const { incidents } = explainSources(found, read, { sessionHint: 'say which one' });
  return { says: incidents[0]!.headline.text, notes: read.notes.join(' '), asides: read.asides };
}

const [minuteMs, hourMs] = [60_000, 3_600_000];
const dayMs = 24 * hourMs;

test.each([
  [-5 * hourMs, 'in UTC−5'],
  [5 * hourMs + 45 * minuteMs, 'in UTC+5:45'],
  [-3 * minuteMs, '3 min slow'],
  [9 * hourMs + 20_000, 'in UTC+9 and 20 s fast'],
])('a log that is off by %i ms still shows what its client did', (aheadMs, is) => {
  const { says, notes, asides } = tell(logOf(aheadMs));
  expect(says).toMatch(/ana wrote 2 times after the lock had passed to/);
  expect({ notes, asides }).toEqual({ notes: '', asides: [`ana.log is ${is}; its times have been converted`] });
});

test.each([
  ['3 days earlier', -3 * dayMs],
  ['3 days later', 3 * dayMs],
  ['20 h later', 20 * hourMs],
  ['37 min later', 37 * minuteMs],
])('a log that has its session %s blames no client', (off, aheadMs) => {
  const { says, notes } = tell(logOf(aheadMs));
  expect(says).toMatch(/^ana lost \/jobs\/x .* If ana was still running, both .* they don’t say what it did then\.$/);
  expect(notes).toContain(`are ${off} than ZooKeeper’s record of the same session`);
});

test('it blames no client even when the user names its session', () => {
  expect(tell(logOf(3 * dayMs, false), '0x10000075abc0000').says).toMatch(/are 3 days off/);
});

test('unusable files are named, but a server’s usual files are not', () => {
  const png = { ...textFile('incident/shot.png', ''), bytes: 9, head: Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 13, 10) };
  const others = [png, textFile('incident/notes.md', 'Ana says …'), textFile('incident/myid', '1')];
  const { leftOut } = classifyFiles([...servers, ...others], () => false);
  expect(leftOut).toEqual([
    'Ignored incident/shot.png (a picture), incident/notes.md: not recognised as a server’s file or a log',
  ]);
});

const connects = (time: string, session: number) =>
  `2026-12-17T${time}.010Z INFO ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x10000075abc000${session}, negotiated timeout = 10000`;
const logs = (time: string, text: string) => `2026-12-17T${time}.000Z INFO report - ${text}`;
const ana = [connects('02:00:00', 0), logs('02:09:48', 'writing page 1'), logs('02:10:02', 'writing page 2')];
const ben = [connects('02:00:00', 1), logs('02:10:03', 'writing page 1'), logs('02:10:04', 'writing page 2')];

const recordOf = (line: string) => ({
  labels: { app: 'report' },
  message: line.slice(25),
  timestamp: line.slice(0, 24),
});

function saysOf(texts: Record<string, string>): string {
  const found = classifyFiles(
    [...servers, ...Object.entries(texts).map(([name, text]) => textFile(name, text))],
    () => true,
  );
  return explainSources(found, readSources(found, { path: () => true }), { sessionHint: '' }).incidents[0]!.headline
    .text;
}

test.each<[string, Record<string, string>]>([
  ['with carriage returns alone', { 'ana.log': ana.join('\r') }],
  ['indented', { 'ana.log': ana.map((line) => `    ${line}`).join('\n') }],
  ['numbered', { 'ana.log': ana.map((line, at) => `     ${at + 1}\t${line}`).join('\n') }],
  ['as a JSON list', { 'ana.json': JSON.stringify(ana.map(recordOf), null, 2) }],
  ['in a JSON envelope', { 'ana.json': JSON.stringify({ events: ana.map(recordOf), next: 'f/1' }, null, 4) }],
  ['by jq', { 'ana.json': ana.map((line) => JSON.stringify(recordOf(line), null, 2)).join('\n') }],
  ['twice', { 'ana.log': ana.join('\n'), 'ana.log.1': ana.join('\n') }],
  ['by tail', { 'all.txt': ['==> ana.log <==', ...ana, '', '==> ben.log <==', ...ben].join('\n') }],
  [
    'by grep',
    { 'all.txt': [...ana.map((line) => `ana.log:${line}`), ...ben.map((line) => `ben.log:7:${line}`)].join('\n') },
  ],
])('a log that was saved %s says the same', (_, texts) => {
  expect(saysOf(texts)).toMatch(/for at least 2 s that .* ana wrote once after the lock had passed/);
});

test('a session that is chosen for the log of several clients gets a note', () => {
  const lines = [...ana.map((line) => `ana-1  | ${line}`), ...ben.map((line) => `ben-1  | ${line}`)];
  const log = textFile('all.log', lines.join('\n'));
  expect(tell(log).notes).toBe('');
  expect(tell(log, '0x10000075abc0001').notes).toMatch(/all\.log was ignored.* a file of their own/);
});

test('no choice of session is offered for a part of a log, where it would have no effect', () => {
  const line = '2026-12-17T02:00:00.010Z INFO kazoo.client Zookeeper connection established, state: CONNECTED';
  const found = classifyFiles([...servers, textFile('all.log', `job-1  | ${line}\njob-2  | ${line}`)], () => true);
  const history = readSources(found, { path: () => true });
  expect(explainSources(found, history, { sessionHint: 'say which one' }).unmatched).toEqual([]);
  expect(history.notes[0]).toMatch(/^job-1 of all\.log .* a file of their own$/);
});

test('logs of one name in folders side by side are those of two clients', () => {
  const says = saysOf({ 'in/a/logs/app.log': ana.join('\n'), 'in/b/logs/app.log': ben.join('\n') });
  expect(says).toContain('a/app wrote once after the lock had passed to b/app.');
});

test('a file that is opened twice, as in an archive and in its folder, counts once', () => {
  const once = { 'logs/ana.log': ana.join('\n'), 'logs/ben.log': ben.join('\n') };
  expect(saysOf({ 'b.tgz/logs/ana.log': ana.join('\n'), 'b.tgz/logs/ben.log': ben.join('\n'), ...once })).toBe(
    saysOf(once),
  );
});

test('a folder inside the other has older files of the same client', () => {
  const says = saysOf({ 'logs/old/ana.log': ana.slice(0, 2).join('\n'), 'logs/ana.log': ana[2]! });
  expect(says).toContain(' ana wrote once');
});

test('what a program writes after it was started again is not a late write', () => {
  const again = [...ana.slice(0, 2), connects('02:10:05', 9), logs('02:10:06', 'wrote its settings')];
  expect(saysOf({ 'ana.log': again.join('\n') })).toMatch(/^ana lost .* perhaps with writes: .*its settings/);
});

test('a false belief is a lower bound unless the log shows its end, and no possible write follows', () => {
  expect(saysOf({ 'ana.log': ana.join('\n') })).toMatch(/believed for at least \d/);
  const expired = 'Unable to reconnect to ZooKeeper service, session 0x10000075abc0000 has expired';
  const ends = [...ana, logs('02:10:05', expired).replace('report', 'ClientCnxn')];
  expect(saysOf({ 'ana.log': ends.join('\n') })).toMatch(/believed for 5 s/);
  const goesOn = [...ends, logs('02:10:30', 'saved invoice 12')];
  expect(saysOf({ 'ana.log': goesOn.join('\n') })).toMatch(/believed for at least 5 s/);
});

test('a log that the next holder writes to as well neither clears nor accuses', () => {
  const says = saysOf({ 'all.log': [...ana, ...ben].sort().join('\n') });
  expect(says).toMatch(/^all \(0000\) lost .* perhaps with writes/);
});

test.each(['incident.tbz2', 'ana.log.2.zst'])('%s is called an archive', (name) => {
  expect(classifyFiles([...servers, textFile(name, 'packed')], () => true).leftOut[0]).toContain(
    `${name} (an archive)`,
  );
});

test('a log is named with enough folders to tell it from its namesakes', () => {
  expect(nameLogs(['x/a/logs/app.log', 'x/a/logs/old/app.log.1', 'x/b/logs/app.log', 'x/b/gc.log'])).toEqual([
    { name: 'a/app', file: 'a/logs/app.log' },
    { name: 'a/app', file: 'a/logs/old/app.log.1' },
    { name: 'b/app', file: 'b/logs/app.log' },
    { name: 'gc', file: 'gc.log' },
  ]);
});

test('many unrelated logs share one note', () => {
  const logs = Array.from({ length: 50 }, (_, i) =>
    textFile(`pods/p${i}/app.log`, `2026-12-17 02:00:00 INFO started p${i}`),
  );
  const found = classifyFiles([...servers, ...logs], () => false);
  const history = readSources(found, { path: () => true });
  explainSources(found, history, { sessionHint: '' });
  expect(fewNotes(history.notes)).toEqual([
    'p0/app.log names none of the sessions involved, and was left out (and 49 more like it)',
  ]);
});

test('a drop long before the loss was no warning, in a log that doesn’t show reconnections', () => {
  const says = (time: string): string => {
    const dropped = `2026-12-17T${time}.000Z WARN ClientCnxn - Unable to read additional data from server sessionid 0x10000075abc0000`;
    const expired =
      '2026-12-17T02:10:00.500Z WARN ClientCnxn - Unable to reconnect to ZooKeeper service, session 0x10000075abc0000 has expired';
    return saysOf({ 'ana.log': `${dropped}\n${expired}` });
  };
  expect(says('02:09:51')).toContain('had known since');
  expect(says('02:01:00')).not.toContain('had known since');
});

test('a log without a session isn’t offered that of another log', () => {
  const notesWith = (...logs: NamedFile[]) => {
    const found = classifyFiles([...servers, { ...logOf(0, false), name: 'other.log' }, ...logs], () => true);
    const read = readSources(found, { path: () => true });
    explainSources(found, read, { sessionHint: 'say which one' });
    return read.notes.join(' ');
  };
  expect(notesWith()).toContain('0x10000075abc0000');
  expect(notesWith(logOf(0))).not.toContain('0x10000075abc0000');
});
