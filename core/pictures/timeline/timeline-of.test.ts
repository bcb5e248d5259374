import { expect, test } from 'vitest';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lateWriteHarms } from '../../../lessons/kit/outcome/locks.ts';
import { writesOf } from '../../analysis/facts/writes.ts';
import { readTrace } from '../../trace/ndjson.ts';
import type { Trace } from '../../trace/record.ts';
import { harmThroughout } from '../fixtures/harm-throughout.ts';
import type { Words } from '../words/state-words.ts';
import { holdersRun } from '../fixtures/holders-run.ts';
import { bothHold } from './lanes/bands.ts';
import { beliefs } from './lanes/beliefs.ts';
import { lock } from './lanes/lock.ts';
import { stored } from './lanes/stored.ts';
import { callers } from './lanes/callers.ts';
import { byHand } from '../fixtures/by-hand.ts';
import { burstRun } from '../fixtures/lock-run.ts';
import { timelineOf, describeEvents } from './timeline-of.ts';
import { emptyLane, type Timeline, type Lane } from './timeline.ts';

function draw([trace, words]: [Trace, Words]): Timeline {
  const lanes = [lock('The lock'), beliefs('ana'), beliefs('bo'), stored('report', 'The report', 'numbers')];
  return timelineOf(trace, {
    harms: lateWriteHarms(writesOf(trace)),
    lanes,
    words,
    bands: [bothHold(['ana', 'bo'], 'both hold', 'two')],
    endMs: 25_000,
  });
}

/** A lane as a line of text: `12.0–21.1 ground Bo’s`, in seconds. */
function lane({ lanes }: Timeline, id: string): string[] {
  const s = (ms: number) => (ms / 1000).toFixed(1);
  const { spans = [] } = lanes.find((lane) => lane.id === id) ?? {};
  return spans.map(({ fromMs, toMs, look, tone, wrong, label, number }) =>
    [`${s(fromMs)}–${s(toMs)}`, look, tone, wrong && 'wrong', label, number].filter(Boolean).join(' '),
  );
}

const frozen = draw(holdersRun());

test('the lock lane shows ZooKeeper’s holder, and a belief becomes wrong when that changes', () => {
  expect(lane(frozen, 'lock')).toEqual([
    '0.3–12.0 ground holds held by Ana',
    '12.0–21.1 ground holds held by Bo',
    '21.1–25.0 gap done free',
  ]);
  expect(lane(frozen, 'ana')).toEqual([
    '0.0–0.2 none done',
    '0.2–0.3 thin calls',
    '0.3–2.0 bar holds',
    '2.0–12.0 hatched holds holds the lock',
    '12.0–22.0 hatched holds wrong thinks it still holds the lock',
    '22.0–22.0 bar holds wrong thinks it still holds the lock',
    '22.0–22.2 thin calls',
    '22.2–25.0 none done',
  ]);
  expect(frozen.lanes[1]!.faults).toEqual([{ fromMs: 2000, toMs: 22_000, label: 'frozen' }]);
  expect(frozen.bands).toEqual([
    { between: ['ana', 'bo'], fromMs: 12_030, toMs: 21_063, label: 'both hold', short: 'two' },
  ]);
});

test('ZooKeeper counts from the last message it got, not from the fault', () => {
  const [wedge, ...more] = frozen.lanes[0]!.wedges;
  expect(more).toEqual([]);
  expect(wedge!.fromMs).toBeLessThan(400);
  expect(wedge!.toMs).toBe(12_000);
  expect(wedge!.stoppedMs).toBeUndefined();
});

test('a silence that ends in time stops the countdown, and the holder keeps the lock', () => {
  const short = draw(holdersRun({ frozenMs: 6000 }));
  expect(short.lanes[0]!.wedges[0]).toMatchObject({ toMs: 12_000, stoppedMs: expect.closeTo(8010, -2) as number });
  expect(short.bands).toEqual([]);
  expect(lane(short, 'ana').join()).not.toContain('wrong');
});

test('what is stored stays until the next write is taken, and a late one is harm', () => {
  expect(lane(frozen, 'report')).toEqual([
    '0.0–16.5 ground done empty',
    '16.5–22.0 ground done Bo’s numbers',
    '22.0–25.0 ground harm Ana’s old numbers',
  ]);
  expect(frozen.arrows.map(({ from, tone }) => `${from} ${tone}`)).toEqual(['bo calls', 'bo calls', 'ana harm']);
});

test('fencing numbers appear on the lock and on each write, and explain a refusal', () => {
  const fenced = draw(holdersRun({ checks: true }));
  expect(lane(fenced, 'lock').slice(0, 2)).toEqual([
    '0.3–12.0 ground holds held by Ana 1',
    '12.0–21.1 ground holds held by Bo 2',
  ]);
  expect(fenced.arrows.map(({ number, refused, label }) => [number, refused ?? false, label])).toEqual([
    [2, false, undefined],
    [2, false, undefined],
    [1, true, '1 < 2: refused'],
  ]);
  expect(lane(fenced, 'report')[1]).toBe('16.5–25.0 ground done Bo’s numbers');
});

test('a killed holder keeps the lock as a ghost until its session ends', () => {
  const faults = [{ type: 'kill', process: 'ana', fromMs: 3000, toMs: 100_000 } as const];
  const killed = draw(holdersRun({ frozenMs: 0, faults }));
  expect(lane(killed, 'lock').slice(0, 2)).toEqual([
    '0.3–3.0 ground holds held by Ana',
    expect.stringContaining('ghost holds'),
  ]);
  expect(killed.lanes[1]!.marks).toEqual([{ atMs: 3000, look: 'cross', tone: 'done' }]);
  expect(lane(killed, 'ana').slice(-2)).toEqual(['0.3–3.0 bar holds', '3.0–25.0 none done']);
  expect(killed.lanes[1]!.spans.at(-1)!.says).toBe('killed');
});

test('a recording of a real run, which knows only what clients heard, gives the same picture', () => {
  const file = join(import.meta.dirname, '../../../lessons/two-holders/recorded/as-written.ndjson');
  const real = draw([readTrace(readFileSync(file, 'utf8')), holdersRun()[1]]);
  expect(lane(real, 'lock').map((line) => line.replace(/^\S+ /, ''))).toEqual([
    'ground holds held by Ana',
    'ground holds held by Bo',
    'gap done free',
  ]);
  expect(real.lanes[0]!.wedges).toMatchObject([{ toMs: real.lanes[0]!.spans[0]!.toMs }]);
  expect(real.arrows.at(-1)).toMatchObject({ from: 'ana', tone: 'harm' });
});

test('a figure is a few kB', () => {
  expect(JSON.stringify(frozen).length).toBeLessThan(4000);
});

const lines = ({ told }: Pick<Timeline, 'told'>) =>
  told.map(({ atMs, text, decisive }) => `${atMs} ${decisive ? '! ' : ''}${text}`);

test('a figure’s events use its own labels, and include ZooKeeper’s decisions', () => {
  const [trace, words] = holdersRun();
  const lanes = [lock('The lock'), beliefs('ana'), beliefs('bo'), stored('report', 'The report', 'numbers')];
  const bands = [bothHold(['ana', 'bo'], 'both think they hold it', 'two')];
  expect(lines(timelineOf(trace, { harms: lateWriteHarms(writesOf(trace)), lanes, bands, words }))).toEqual([
    '0 The report: empty.',
    '200 Ana: asks for the lock.',
    '259 The lock: Ana’s.',
    '290 ! Ana: holds the lock.',
    '1000 Bo: asks for the lock.',
    '1068 Bo: waits for the lock.',
    '2000 ! Ana: frozen.',
    '12000 ! ZooKeeper ends Ana’s session. The lock: Bo’s.',
    '12014 Bo: asks for the lock.',
    '12030 ! Bo: holds the lock. Both think they hold it.',
    '16538 The report: Bo’s numbers.',
    '21063 Bo: gives the lock back.',
    '21069 The lock: nobody’s.',
    '21080 Bo: done.',
    '22000 ! Ana: still acts as holder.',
    '22013 ! Ana: late write. The report: Ana’s old numbers.',
    '22021 Ana: gives the lock back.',
    '22232 Ana: done.',
  ]);
});

test('in a stack, only the first row to reach a state is reported', () => {
  const lanes = [callers('callers', 'The callers')];
  expect(lines(timelineOf(burstRun(), { harms: harmThroughout, lanes, words: byHand }))).toEqual([
    '0 The callers: one waits.',
    '10 The callers: one is served.',
    '20 ! The callers: 1 refused call.',
  ]);
});

test('a count is reported each time it grows by half, and at the end; its first harm is decisive', () => {
  const marks = Array.from({ length: 20 }, (_, i) => {
    return { atMs: 10 * (i + 1), look: 'tick', tone: i < 3 ? 'calls' : 'harm' } as const;
  });
  const lane: Lane = { ...emptyLane, id: 'app', name: 'The app', marks, counts: 'tries' };
  expect(lines({ told: describeEvents({ lanes: [lane], bands: [], arrows: [], endMs: 300 }, []) })).toEqual([
    '10 The app: 1 try.',
    '20 The app: 2 tries.',
    '30 The app: 3 tries.',
    '50 ! The app: 5 tries.',
    '80 The app: 8 tries.',
    '120 The app: 12 tries.',
    '180 The app: 18 tries.',
    '300 The app: 20 tries.',
  ]);
});
