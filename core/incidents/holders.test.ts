import { expect, test } from 'vitest';
import { EphemeralTracker } from './ephemeral-tracker.ts';
import { explainIncidents } from './explain.ts';
import { serverFilesIn } from './files.ts';
import { serverLog } from './fixtures/server-log.ts';
import { incidentsIn } from './incident.ts';
import { namesFromData } from './names.ts';
import { waitingIn } from './no-loss-headline.ts';
import { readHistory } from './read-history.ts';

function read(text: string): { held: string; says: string } {
  const history = readHistory(serverFilesIn(serverLog(text)), { path: () => true, data: true });
  const names = namesFromData(history.queues.flatMap(({ ephemerals }) => ephemerals));
  const { incident, nameOf, headline } = explainIncidents(history, { names, evidence: [] })[0]!;
  const second = (atMs: number): number => (atMs / 1000) % 60;
  const held = incident.holdings.map(
    ({ ephemeral, fromMs, toMs }) => `${nameOf(ephemeral.session)} ${second(fromMs)}-${second(toMs)}`,
  );
  return { held: held.join(', '), says: headline.text };
}

/** Ana asks for the read lock while she has the write lock, and Ben is queued. */
const downgrade = (writer: string, reader: string, [first, last] = ['ben', 'ana']): string => `
  02:00:01 ana enters /rw as ${writer}
  02:00:02 ben enters /rw as b${writer}
  02:00:03 ana creates /rw/${reader}
  02:00:04 ana leaves /rw
  02:00:13 ${first} leaves /rw
  02:00:20 ${last} leaves /rw`;

test.each([
  ['kazoo', 'a__lock__', 'c__rlock__'],
  ['zootrope/client', '_c_1f-1__lock__', '_c_1f-2__rlock__'],
  ['the lock machine', '_c_1f-ana-write-', '_c_1f-ana-read-'],
])('%s makes the writer’s own reader wait for a queued writer', (_, writer, reader) => {
  expect(read(downgrade(writer, `${reader}0000000002`))).toEqual({
    held: 'ana 1-4, ben 4-13, ana 13-20',
    says: 'Every holder of /rw released it; no session expired while it was in line. The logs end at 2026-12-17 02:00:20 UTC.',
  });
});

test.each([
  ['a__lock__', 'c__rlock__', 3],
  ['a__WRIT__', 'c__READ__', 2],
  ['_c_1f-ana-write-', '_c_1f-ana-read-', 2],
  ['_c_1f-ana-write-', '_c_1f-other-read-', 3],
])('with nobody between %s and %s, the reader holds from second %i', (writer, reader, from) => {
  const { held } = read(`
    02:00:01 ana enters /rw as ${writer}
    02:00:02 ana enters /rw as ${reader}
    02:00:03 ana leaves /rw
    02:00:04 ana leaves /rw`);
  expect(held).toBe(`ana 1-3, ana ${from}-4`);
});

test.each([
  ['ben', 'ana'],
  ['ana', 'ben'],
])('a downgrade in Curator before 5.5 is reported if %s leaves before %s', (first, last) => {
  const { held, says } = read(downgrade('a__WRIT__', 'c__READ__0000000002', [first, last]));
  expect(held).toContain('ben 4-');
  expect(says).toMatch(
    /^ana and ben may both have held \/rw for 9 s from 02:00:04 UTC.* Nobody lost \/rw\. The logs end/,
  );
});

test('since Curator 5.5, the next writer waits for a downgraded lock', () => {
  expect(read(downgrade('a__WRIT__', 'c__READ__0000000000', ['ana', 'ben']))).toEqual({
    held: 'ana 1-4, ana 3-13, ben 13-20',
    says: 'Every holder of /rw released it; no session expired while it was in line. The logs end at 2026-12-17 02:00:20 UTC.',
  });
});

test.each([
  ['a downgrade since Curator 5.5', ['ben /rw/b__WRIT__0000000001', 'ana /rw/a__READ__0000000000'], ['ben']],
  [
    'a second thread at Curator’s semaphore',
    ['ana /s/locks/a-lock-0000000001', 'ana /s/leases/a-lease-0000000000', 'ana /s/leases/b-lease-0000000001'],
    ['ana'],
  ],
  ['a second thread at kazoo’s semaphore', ['ana /s-__lock__/a__lock__0000000001', 'ana /s/abc'], ['ana']],
  ['a kazoo holder that has yet to leave the queue', ['ana /s-__lock__/a__lock__0000000000', 'ana /s/abc'], []],
])('a snapshot shows who holds and who waits: %s', (_, znodes, waiting) => {
  const tracker = new EphemeralTracker({ path: () => true });
  const ephemerals = znodes.map((znode, at) => {
    const [owner = '', path = ''] = znode.split(' ');
    return { owner, path, czxid: at + 1, ctimeMs: at, data: null };
  });
  tracker.addSnapshot({ zxid: Infinity, sessions: new Map(), ephemerals });
  const { holdings, queue } = incidentsIn(tracker.queues())[0]!;
  expect(holdings.map(({ ephemeral }) => ephemeral.session)).toEqual(['ana']);
  expect(waitingIn(queue.ephemerals).map(({ session }) => session)).toEqual(waiting);
});

test('transactions that only check a znode change nothing, whether or not they succeed', () => {
  const log = `
    02:00:01 ana enters /x
    02:00:02 ben enters /x
    02:00:03 ana checks /x/0000__lock__0000000000
    02:00:04 ben checks /
    02:00:20 ana expires
    02:00:21 ana checks /x/0000__lock__0000000000
    02:00:30 ben leaves /x`;
  expect(read(log)).toEqual(read(log.replaceAll(/.* checks .*/g, '')));
});
