import { expect, test } from 'vitest';
import { run } from '../index.ts';
import { coverageOf } from '../judge/untested.ts';
import { sequenceOfText } from '../stage.ts';

const retrying = 'gives up after 2 s, tries 2 times';

test.each([
  [`App calls API, ${retrying}\nAPI calls DB`, 'api', 'app'],
  [`App calls API every 5 s, ${retrying}\nAPI calls DB`, 'api', 'app'],
  [`App calls API, ${retrying}, backs off from 100 ms\nAPI calls DB`, 'api', 'app'],
  [`App calls API\nAPI calls Auth, ${retrying}\nAuth calls DB`, 'auth', 'api'],
])('every message of a chain can be dropped or delayed: %j', (chain, callee, caller) => {
  const callsAfter = (fault: string): number => {
    const played = run(`${chain}\n${fault}\nexpect no failed call`);
    expect(played.diagnostics).toEqual([]);
    expect(coverageOf(played).untested).toEqual([]);
    expect(played.judged).toMatchObject([{ holds: true }]);
    expect(sequenceOfText(played).rows.some((row) => row.is === 'message' && row.course)).toBe(true);
    const early = played.run!.trace.records.filter(({ atMs }) => atMs < 10_000);
    return early.filter((record) => record.kind === 'send' && record.to === 'service').length;
  };
  // Only a request that is lost spares the last service a second call.
  expect(callsAfter(`drop the next message from ${caller} to ${callee}`)).toBe(1);
  expect(callsAfter(`drop the next message from ${callee} to ${caller}`)).toBe(2);
  expect(callsAfter(`delay the next message from ${caller} to ${callee} by 3 s`)).toBe(2);
  expect(callsAfter(`delay the next message from ${callee} to ${caller} by 3 s`)).toBe(2);
});

test('two hops of one chain can each lose a reply', () => {
  const chain = `App calls API, gives up after 5 s, tries 2 times\nAPI calls Auth, ${retrying}\nAuth calls DB`;
  const faults = 'drop the next message from Auth to API\ndrop the next message from API to App';
  expect(run(`${chain}\n${faults}\nexpect 3 calls`).judged).toMatchObject([{ holds: true }]);
});

test('a breaker’s answer is no message, and the verdict says why', () => {
  const text = 'Web calls DB every 1 s\nthe breaker opens after 5 failures for 3 s';
  const { untested } = coverageOf(run(`${text}\ndrop the next message from the breaker to Web`));
  expect(untested[0]!.says).toContain('no network lies between the breaker and Web');
});
