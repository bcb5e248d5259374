import { expect, test } from 'vitest';
import { type Line, story } from './fixtures/story.ts';
import { getsTheLock, handedOn, passedOn } from './handed-on.ts';
import { claimed, played, unheard } from './fixtures/played.ts';

const anaHolds: Line[] = [
  ['ana/lock', 'acquire', 'joining'],
  ['ana/lock', 'replied', 'held'],
  ['bo/lock', 'acquire', 'joining'],
];
const anaLetsGo: Line = ['ana/lock', 'release', 'releasing'];
const boHolds: Line = ['bo/lock', 'replied', 'held'];
const pause: Line[] = [
  ['model', 'call', 'accepting'],
  ['model', 'worked', 'accepting'],
];

test('the wait counts from the release, or from when the next one asked', () => {
  expect(handedOn(3)(story([...anaHolds, anaLetsGo, ...pause, boHolds]))).toMatchObject({
    verdict: 'holds',
    measured: 3,
    unit: 'ms',
  });
  expect(handedOn(2)(story([...anaHolds, anaLetsGo, ...pause, boHolds]))).toMatchObject({ verdict: 'broken' });
  const asksLate: Line[] = [...anaHolds.slice(0, 2), anaLetsGo, ...pause, anaHolds[2]!, boHolds];
  expect(handedOn(2)(story(asksLate))).toMatchObject({ verdict: 'holds', measured: 1 });
});

test('a killed holder does not hold any more', () => {
  const trace = story([...anaHolds, ...pause, boHolds]);
  const dies = { type: 'kill', process: 'ana', fromMs: 3 } as const;
  trace.records[3] = {
    seq: 3,
    atMs: 3,
    actor: 'run',
    kind: 'fault',
    cause: null,
    change: 'begins',
    fault: dies,
  };
  expect(handedOn(2)(trace)).toMatchObject({ verdict: 'holds', measured: 2 });
});

test('a free lock that a waiter never gets breaks it', () => {
  expect(handedOn()(story([...anaHolds, anaLetsGo]))).toMatchObject({
    verdict: 'broken',
    why: 'nobody holds the lock, and bo never gets it',
  });
  const boGivesUp: Line = ['bo/lock', 'replied', 'cleaning', { type: 'failed', why: 'deadline' }];
  expect(handedOn()(story([...anaHolds, boGivesUp, anaLetsGo]))).toMatchObject({ verdict: 'holds', measured: 0 });
  expect(handedOn()(story(anaHolds, { cutShort: true }))).toMatchObject({ verdict: 'unknown' });
});

test('the lock is free from when its znode goes, whenever its holder hears of that', () => {
  const how = unheard('orphan-lock/corrected', 'ana', 'cleo', 500);
  expect(claimed('orphan-lock/corrected', 'handed-on', how).verdict).toBe('holds');
  expect(handedOn()(played('orphan-lock/corrected', how)).measured).toBeLessThan(100);
});

test('a client that joins the line behind a dead holder waits for a free lock', () => {
  const how = { decisions: ['kill:ana@900'] };
  expect(claimed('orphan-lock/corrected', 'handed-on', how).verdict).toBe('broken');
});

test('“the next one gets the lock” is told only of a lock that was handed on', () => {
  const how = { decisions: ['pause:bo@6000-590000'] };
  expect(claimed('dead-holder/killed', 'handed-on', how)).toMatchObject({ verdict: 'broken', didNotOccur: true });
  expect(passedOn()(story([...anaHolds, anaLetsGo, boHolds])).verdict).toBe('holds');
});

test('a holder who lets go in another way has not closed her session', () => {
  const freezes = { knobs: { fate: 2 } };
  expect(claimed('dead-holder/told-to-stop', 'goodbye', freezes)).toMatchObject({
    verdict: 'broken',
    didNotOccur: true,
  });
});

test.each([4000, 40_000])(
  'a dead holder keeps the lock for about as long as her session lasts: %i ms',
  (sessionTimeoutMs) => {
    const { verdict, measured } = claimed('dead-holder/killed', 'dead-and-holding', {
      knobs: { sessionTimeoutMs },
    });
    expect(verdict).toBe('holds');
    expect(Math.abs(measured! - sessionTimeoutMs)).toBeLessThan(sessionTimeoutMs / 2);
  },
);

test('only a dead holder does, and only a hung one keeps it for ever', () => {
  const boDies = { decisions: ['kill:bo@3000'] };
  expect(claimed('dead-holder/killed', 'dead-and-holding', { knobs: { fate: 2 } }).didNotOccur).toBe(true);
  expect(claimed('dead-holder/hung', 'hung-forever').verdict).toBe('holds');
  expect(claimed('dead-holder/hung', 'hung-forever', boDies)).toMatchObject({ didNotOccur: true });
});

test('a later holder that never learns it has the lock doesn’t shorten anyone’s earlier wait', () => {
  const stands = (seq: number, who: string, change: 'created' | 'deleted') => {
    const where = { path: `/lock/${who}-000000000${who === 'ana' ? 0 : who === 'bo' ? 1 : 2}`, zxid: seq, owner: who };
    return { seq, atMs: seq, actor: 'server-1', cause: null, kind: 'znode', change, ...where } as const;
  };
  const hears = (who: string, number: number): Line => {
    return [`${who}/lock`, 'replied', 'held', { type: 'held', path: `/lock/${who}-000000000${number}` }];
  };
  // Ana has the lock until 4, and Bo hears of his at 7; Cleo’s place goes before she hears of hers.
  const steps = story([hears('ana', 0), hears('bo', 1)]).records;
  const at = (record: (typeof steps)[number], seq: number) => ({ ...record, seq, atMs: seq });
  const lines = ['ana', 'bo', 'cleo'].map((who, seq) => stands(seq, who, 'created'));
  const ends = [at(steps[1]!, 7), stands(8, 'bo', 'deleted'), stands(9, 'cleo', 'deleted'), at(steps[2]!, 10)];
  const records = [...lines, at(steps[0]!, 3), stands(4, 'ana', 'deleted'), ...ends];
  expect(handedOn(2)({ ...story([]), records })).toMatchObject({ verdict: 'broken', measured: 3 });
});

test('a run that is over before the dead holder’s session can’t tell', () => {
  const dies = (atMs: number) => ({ knobs: { fate: 3 }, decisions: [`kill:ana@${atMs}`] });
  expect(handedOn()(played('dead-holder/killed', dies(598_000)))).toMatchObject({ verdict: 'unknown' });
  expect(handedOn()(played('dead-holder/killed', dies(500_000)))).toMatchObject({ verdict: 'holds' });
});

test('a lock that is handed on once and then hangs is not handed on to all', () => {
  const [startsLate, asksAgain] = ['kill:ana@100-3000', 'kill:bo@12000-13000'];
  const hangs = { fate: 3, atMs: 15_000, workMs: 10_000 };
  const of = (...decisions: string[]) => claimed('dead-holder/killed', 'handed-on', { knobs: hangs, decisions });
  expect(of(startsLate).verdict).toBe('holds');
  expect(of(startsLate, asksAgain)).toMatchObject({
    verdict: 'broken',
    why: 'bo still waits for the lock in the end',
  });
});

const asks: Line = ['bo/lock', 'acquire', 'queued.waiting'];
const gets: Line = ['bo/lock', 'notified', 'held'];

test('it measures the wait, to the end of the run if the lock never comes', () => {
  expect(getsTheLock('bo')(story([asks, gets]))).toMatchObject({ verdict: 'holds', measured: 1, unit: 'ms' });
  expect(getsTheLock('bo')(story([asks, ['ana/lock', 'replied', 'held']]))).toMatchObject({
    verdict: 'broken',
    measured: 2,
    why: 'bo never gets the lock',
  });
});

test('the verdict is unknown if the run was cut short or the client never asked', () => {
  expect(getsTheLock('bo')(story([asks], { cutShort: true })).verdict).toBe('unknown');
  expect(getsTheLock('cleo')(story([asks, gets])).verdict).toBe('unknown');
});
