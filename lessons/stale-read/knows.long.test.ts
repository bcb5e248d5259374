import { expect, test } from 'vitest';
import { meansFor, runOf } from '../kit/fixtures/means.ts';
import { choose } from '../kit/choose.ts';
import { draw, play } from '../kit/run.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import { stageFor } from '../kit/stage.ts';
import lesson from './lesson.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { claimed, played } from '../../core/analysis/check/fixtures/played.ts';
import { actsOnLatest, readsLatest, readsTold } from './checks.ts';

const { simulate } = meansFor(lesson);
const asWritten = draw(lesson, simulate('as-written'));
const corrected = draw(lesson, simulate('corrected'));

/** A lane as lines of text: `2.1–5.5 ground Elm St`, in seconds, without what is too short to be seen. */
function lane({ lanes }: Timeline, id: string): string[] {
  const s = (ms: number) => (ms / 1000).toFixed(1);
  return lanes
    .find((lane) => lane.id === id)!
    .spans.filter(({ fromMs, toMs }) => toMs - fromMs > 100)
    .map(({ fromMs, toMs, look, tone, wrong, label }) =>
      [`${s(fromMs)}–${s(toMs)}`, look, tone, wrong && 'wrong', label].filter(Boolean).join(' '),
    );
}

test('a server that is cut off has the old value until it catches up, and the two disagree', () => {
  expect(lane(asWritten, 'server-1')).toEqual(['0.2–5.5 ground done Elm St', '5.5–10.0 ground holds Oak Ave']);
  const [band, ...more] = asWritten.bands;
  expect(more).toEqual([]);
  expect(band).toMatchObject({ between: ['server-3', 'server-1'], toMs: asWritten.lanes[2]!.spans[1]!.fromMs });
});

test('a stale read comes without an error, in a session that stays connected', () => {
  const trace = simulate('as-written');
  expect(readsLatest(trace).verdict).toBe('broken');
  const replies = stepsOf(trace, 'bo/reader').filter(({ event }) => event.type === 'replied');
  expect(replies.map(({ event, to }) => [event['error'] ?? null, to])).toEqual([[null, 'working']]);
  const news = stepsOf(trace, 'bo/session').flatMap(({ effects }) => effects.map(({ type }) => type));
  expect(news.filter((type) => ['connected', 'suspended', 'expired'].includes(type))).toEqual(['connected']);
});

test('it is marked when the server is cut off, and when it is back', () => {
  const faults = asWritten.lanes.map((lane) => lane.faults?.map(({ label, fromMs, toMs }) => [label, fromMs, toMs]));
  expect(faults).toEqual([undefined, undefined, [['cut off', 1500, 5500]], undefined]);
});

test('what somebody knows is wrong once a newer value is confirmed, and to act on it does harm', () => {
  expect(lane(asWritten, 'bo')).toMatchInlineSnapshot(`
    [
      "0.0–3.0 none done",
      "3.0–4.5 bar holds wrong packs",
      "4.5–10.0 bar harm shipped to Elm St",
    ]
  `);
  expect(asWritten.arrows.filter(({ tone }) => tone === 'harm')).toMatchObject([{ from: 'server-1', to: 'bo' }]);
});

test('servers have the number of a version, which travels with what is read and marked', () => {
  const numbers = ({ spans }: Timeline['lanes'][number]) => spans.map(({ label, number }) => `${number} ${label}`);
  expect(numbers(corrected.lanes[1]!)).toEqual(['0 Elm St', '1 Oak Ave', '2 Oak Ave, shipped']);
  const ofBo = corrected.arrows.filter(({ from, to }) => to === 'bo' || from === 'bo');
  expect(ofBo.filter(({ from }) => from !== 'ana').map(({ label, refused = false }) => [label, refused])).toEqual([
    ['version 0', false],
    ['still 0? refused', true],
    ['version 1', false],
    ['still 1? yes', false],
  ]);
});

test('a write that names an old version is refused', () => {
  expect(lane(corrected, 'bo')).toMatchInlineSnapshot(`
    [
      "0.0–3.0 none done",
      "3.0–4.5 bar holds wrong packs",
      "4.5–5.6 thin calls",
      "5.6–7.1 bar holds packs again",
      "7.1–10.0 ground holds shipped to Oak Ave",
    ]
  `);
  expect(corrected.arrows.filter(({ refused }) => refused)).toMatchObject([{ from: 'bo', to: 'server-3' }]);
});

test('after a second change, shipping to the first is harm', () => {
  const choices = choose(lesson, { variant: 'sync', knobs: [['trouble', 'second change']] });
  expect(lane(draw(lesson, play(lesson, choices)), 'bo').at(-1)).toMatch(/harm shipped to Oak Ave$/);
});

test('a reader who cannot see the figure is told who read what, and what came of it', () => {
  const texts = asWritten.told.map(({ text }) => text);
  expect(texts.slice(-6)).toEqual([
    'Ana: wrote Oak Ave.',
    'Bo: reads.',
    'Bo’s server: version 0. Bo: packs for Elm St.',
    'Bo: shipped to Elm St.',
    'Bo’s server: back.',
    'Bo’s server: Oak Ave.',
  ]);
});

const value = (type: string, version: number) => ({ type, version, value: `v${version}`, zxid: version });
const writes = (version: number): Line => ['ana/writer', 'replied', 'telling', value('knows', version)];
const asks: Line = ['bo/reader', 'start', 'reading'];
const reads = (version: number): Line => ['bo/reader', 'replied', 'working', value('knows', version)];
const acts = (version: number): Line => ['bo/reader', 'work', 'acted', value('acts', version)];

test('a value that was replaced before it was asked for is old, and by how much', () => {
  const trace = story([writes(0), writes(1), asks, reads(0), acts(0)]);
  expect(readsLatest(trace)).toMatchObject({
    verdict: 'broken',
    why: 'bo reads version 0 after version 1 was confirmed',
    records: [3],
    measured: 1,
    unit: 'ms',
  });
  expect(actsOnLatest(trace)).toMatchObject({ verdict: 'broken', records: [4], measured: 3 });
});

test('one that is replaced later was read in time, and is acted on too late', () => {
  const trace = story([writes(0), asks, writes(1), reads(0), acts(0)]);
  expect(readsLatest(trace).verdict).toBe('holds');
  expect(actsOnLatest(trace).verdict).toBe('broken');
});

test('a change after the act does no harm', () => {
  expect(actsOnLatest(story([writes(0), asks, reads(0), acts(0), writes(1)])).verdict).toBe('holds');
});

test('where nobody reads there is nothing to say', () => {
  expect(readsLatest(story([writes(0)])).verdict).toBe('unknown');
});

test('a value is replaced when ZooKeeper has the next one, and not when its writer hears of that', () => {
  const answer = played('stale-read/as-written').records.find((record) => {
    if (record.kind !== 'send' || record.to !== 'ana/session') return false;
    return (record.message as { type: string; body?: { op: string } | null }).body?.op === 'setData';
  })!;
  const how = { decisions: [`delay:${answer.seq}+4000`] };
  expect(claimed('stale-read/as-written', 'ships-to-the-old', how).verdict).toBe('holds');
});

test('a mark of one’s own is no newer value', () => {
  expect(claimed('stale-read/corrected', 'ships-to-the-latest').verdict).toBe('holds');
});

test('a client that was told of a version reads that version, unless it was told of none', () => {
  const told = (version: number): Line => ['bo/reader', 'told', 'idle', { type: 'none', version }];
  const readsAfter = (lines: Line[]) => {
    const trace = story(lines);
    for (const record of trace.records)
      if (record.kind === 'step' && record.event.type === 'told')
        record.event['version'] = record.effects[0]!['version'];
    return readsTold(trace);
  };
  expect(readsAfter([told(1), reads(1)]).verdict).toBe('holds');
  expect(readsAfter([told(1), reads(0)])).toMatchObject({ verdict: 'broken', records: [1] });
  expect(readsAfter([reads(0), told(1)])).toMatchObject({ didNotOccur: true });
});

test('nobody who ships nothing ships to the latest address', () => {
  const dies = { decisions: ['kill:bo@2500'] };
  expect(claimed('stale-read/corrected', 'ships-to-the-latest', dies)).toMatchObject({ didNotOccur: true });
});

test('a change after the parcel has left is not drawn as harm', () => {
  const figure = draw(lesson, runOf(lesson, 'version', lesson.seed, { trouble: 1, againAtMs: 8000 }));
  expect(lane(figure, 'bo').at(-1)).toContain('holds shipped to Oak Ave');
});

test.each([
  ['as-written', 'a parcel for Elm St (read v0 at 3.0 s)'],
  ['sync', 'a parcel for Oak Ave (synced, read v1 at 5.6 s)'],
  ['corrected', 'a parcel for Elm St (still v0? refused), a parcel for Oak Ave (still v1? yes)'],
])('in %s, Bo ends with %s', (variant, parcels) => {
  const stage = stageFor(lesson, runOf(lesson, variant));
  expect(describeStage(stage, stage.steps.at(-1)!).at(-1)).toContain(parcels);
});
