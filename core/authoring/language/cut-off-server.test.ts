import { expect, test } from 'vitest';
import { rowText } from '../../pictures/sequence/sequence.ts';
import { run } from './index.ts';
import { sequenceOfText, stageOfText } from './stage.ts';

const election = `3 servers
ana and bo stand for leader, write the prices every 2.5 s, stop when disconnected
4 s: partition server-1 for 20 s`;

const laneOf = (text: string, id: string) => run(text).figure!.lanes.find((lane) => lane.id === id)!;

test('the timeline shows a cut-off server, and whom it serves until it notices', () => {
  const { faults, spans } = laneOf(election, 'server-1');
  expect(faults).toMatchObject([{ fromMs: 4000, toMs: 24_000 }]);
  expect(spans.map(({ fromMs, says }) => `${Math.round(fromMs / 1000)} s: ${says}`)).toEqual([
    '0 s: serves',
    '4 s: still serves Ana and Bo',
    '14 s: refuses clients',
    '24 s: serves',
  ]);
});

test('overlapping partitions of a server are drawn as one', () => {
  const { faults } = laneOf(`${election}\n6 s: partition server-1 for 2 s`, 'server-1');
  expect(faults).toMatchObject([{ fromMs: 4000, toMs: 24_000 }]);
});

test('the stage and the sequence diagram blame the server, not its clients', () => {
  const played = run(election);
  const { servers } = stageOfText(played)!.boxes.find((box) => box.kind === 'zookeeper')!;
  expect(servers.map(({ status }) => status.some(([, , { short }]) => short === 'cut off'))).toEqual([
    true,
    false,
    false,
  ]);
  expect(sequenceOfText(played).rows.map(rowText).join('\n')).toMatch(
    /still serves Ana and Bo.*stop at server 1: Ana/s,
  );
});

test.each([
  ['nobody else writes', election],
  [
    'its successor is frozen',
    'ana and bo stand for leader, write the prices every 1 s, stop when expired\n4 s: partition ana for 14 s\n11 s: pause bo for 60 s',
  ],
])('a replaced leader overwrites nothing if %s', (_, text) => {
  const played = run(`${text}\nexpect a false leader\nexpect no late write`);
  expect(played.judged!.map(({ holds }) => holds)).toEqual([true, true]);
  expect(JSON.stringify(played.figure)).not.toContain('"harm"');
});

test('a connection that breaks once is not drawn as an outage', () => {
  const { faults, notes } = laneOf('ana takes the lock, works 9 s\n2 s: cut ana', 'ana');
  expect(faults).toBeUndefined();
  expect(notes).toMatchObject([{ atMs: 2000 }]);
});
