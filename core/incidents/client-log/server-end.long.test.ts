/** What a server's log adds to the diagnosis of a client's lost session. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { diagnoseLogs } from './diagnose.ts';

const id = '0x39511aa00c40021';
const stamp = (atMs: number): string =>
  new Date(Date.UTC(2025, 2, 9, 16) + atMs).toISOString().replace('T', ' ').replace('.', ',').replace('Z', '');

const opened = `${stamp(-3_600_000)} INFO ClientCnxn: Session establishment complete on server zk3/192.0.2.13:2181, sessionid = ${id}, negotiated timeout = 40000`;
const hungUp = `${stamp(2)} INFO ClientCnxn: Unable to read additional data from server sessionid ${id}, likely server has closed socket`;
const expired = `${stamp(400)} WARN ClientCnxn: Unable to reconnect to ZooKeeper service, session ${id} has expired`;

const expiring = (session: string): string => `Expiring session ${session}, timeout of 40000ms exceeded`;
const terminations = [
  (session: string): string => `Processed session termination for sessionid: ${session}`,
  (session: string): string => `Submitting global closeSession request for session ${session}`,
];

/** @param servers the messages of each server, which are logged at `atMs`. */
function diagnosisOf(client: string[], servers: string[][], atMs = 0): string {
  const files = [
    client,
    ...servers.map((messages) => messages.map((text) => `${stamp(atMs)} [myid:3] - INFO - ${text}`)),
  ];
  const logs = diagnoseLogs(files.map((lines, at) => ({ name: at === 0 ? 'app' : `zk${at}`, lines: () => lines })));
  return logs.find(({ name }) => name === 'app')!.judgement!.text;
}

test('the line that ended this very session is cited, and no cause that it rules out is offered', () => {
  const cases = fc.record({
    client: fc.constantFrom([opened, hungUp, expired], [opened, expired], [opened, hungUp], [hungUp, expired]),
    termination: fc.constantFrom(...terminations),
    hasTimedOut: fc.boolean(),
    isSplit: fc.boolean(),
    zoneMs: fc.constantFrom(0, 7_200_000, -3_600_000),
  });
  fc.assert(
    fc.property(cases, ({ client, termination, hasTimedOut, isSplit, zoneMs }) => {
      const linesAbout = (session: string): string[][] => {
        const messages = [...(hasTimedOut ? [expiring(session)] : []), termination(session)];
        return isSplit ? messages.reverse().map((message) => [message]) : [messages];
      };
      const text = diagnosisOf(client, linesAbout(id), zoneMs);
      expect(text).toContain(`“${(hasTimedOut ? expiring : termination)(id)}” (zk`);
      expect(text).toContain(stamp(zoneMs));
      expect(text).not.toMatch(/may still be alive|don’t say why/);
      if (hasTimedOut) expect(text).not.toContain('closed the session');
      else if (client.includes(expired) || zoneMs === 0)
        expect(text).toMatch(/^A client most likely closed the session/);
      expect(diagnosisOf(client, linesAbout('0x39511aa00c40022'), zoneMs)).toBe(diagnosisOf(client, []));
    }),
    { numRuns: sampled(500) },
  );
});

test('the end of a session that survived the loss explains nothing', () => {
  const client = [opened, hungUp, opened.replace(stamp(-3_600_000), stamp(500))];
  expect(diagnosisOf(client, [[terminations[0]!(id)]], 900)).toBe(diagnosisOf(client, []));
});
