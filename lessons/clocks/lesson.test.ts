import { expect, test } from 'vitest';
import { meansFor, runOf } from '../kit/fixtures/means.ts';
import { draw } from '../kit/run.ts';
import { stageFor } from '../kit/stage.ts';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import lesson from './lesson.ts';
import { type Line, story } from '../../core/analysis/check/fixtures/story.ts';
import { claimed } from '../../core/analysis/check/fixtures/played.ts';
import { storyStage } from '../kit/story-stage.ts';
import { lastWriteKept } from './checks.ts';

/** What is stored, one after the other, in the words of the figure. */
function stored(variant: string, knobs = {}): string[] {
  const { lanes } = draw(lesson, runOf(lesson, variant, lesson.seed, knobs));
  return lanes.find(({ id }) => id === 'store')!.spans.map(({ says }) => says);
}

test('by a slow clock the typo stays; by any other count the correction replaces it, if Bo’s server has heard of the typo', () => {
  expect(stored('as-written')).toEqual(['empty', 'typo', 'still the typo']);
  for (const variant of ['accurate', 'counter', 'hybrid', 'vector'])
    expect(stored(variant)).toEqual(['empty', 'typo', 'correction']);
});

test('after a phone call a Lamport clock drops the correction, and a vector clock keeps both', () => {
  expect(stored('counter-phone')).toEqual(['empty', 'typo', 'still the typo']);
  expect(stored('vector-phone')).toEqual(['empty', 'typo', 'typo and correction']);
});

test('a clock may be slow by less than the time between the two writes', () => {
  expect(stored('as-written', { stampedMs: 5000 }).at(-1)).toBe('still the typo');
  expect(stored('as-written', { stampedMs: 5100 }).at(-1)).toBe('correction');
});

const made = (id: string): Line => [
  id,
  'say',
  'running',
  { type: 'post', to: 'store', message: { type: 'heard', id } },
];
const met = (id: string, time: number, ...stored: string[]): Line => [
  'store',
  'heard',
  'open',
  { type: stored.includes(id) ? 'kept' : 'dropped', clock: 'wall', id, time, stored },
];

test('a write that was made last and isn’t stored is lost, and its stamp says by how much', () => {
  expect(
    lastWriteKept(story([made('typo'), met('typo', 5000, 'typo'), made('fix'), met('fix', 3000, 'typo')])),
  ).toEqual({
    verdict: 'broken',
    why: 'the fix was written last, and the typo is stored',
    records: [2, 3],
    measured: 2000,
    unit: 'ms',
  });
});

test('it is kept beside another, or alone; and one that was made earlier may go, whenever it arrives', () => {
  expect(
    lastWriteKept(story([made('typo'), made('fix'), met('typo', 1, 'typo'), met('fix', 2, 'typo', 'fix')])).verdict,
  ).toBe('holds');
  expect(lastWriteKept(story([made('typo'), made('fix'), met('fix', 2, 'fix'), met('typo', 1, 'fix')])).verdict).toBe(
    'holds',
  );
});

test('without a write, or an end, there is nothing to say', () => {
  expect(lastWriteKept(story([made('typo')])).verdict).toBe('unknown');
  expect(lastWriteKept(story([made('typo'), met('typo', 1, 'typo')], { cutShort: true })).verdict).toBe('unknown');
});

test('a write that never arrives is lost, too', () => {
  expect(lastWriteKept(story([made('typo'), met('typo', 1, 'typo'), made('fix')]))).toMatchObject({
    verdict: 'broken',
    records: [2],
  });
});

test('that a typo is lost which was made last is another matter', () => {
  const how = { knobs: { stampedMs: 12_000 }, decisions: ['pause:ana@4900-8000'] };
  expect(claimed('clocks/as-written', 'correction-lost', how)).toMatchObject({ didNotOccur: true });
});

/** Each arrow as a line: when it was sent, and where on the axis it ends, in seconds. */
function arrows(variant: string): string[] {
  const s = (ms: number | null) => (Number(ms) / 1000).toFixed(1);
  return draw(lesson, meansFor(lesson).simulate(variant)).arrows.map(({ from, to, sentMs, arrivedMs, number, tone }) =>
    [from, to, `${s(sentMs)}→${s(arrivedMs)}`, number && `#${number}`, tone].filter(Boolean).join(' '),
  );
}

const reads = ['store bo 6.0→6.0 calls', 'store warehouse 9.0→9.0 calls'];

test('by a clock, a write’s arrow ends where its stamp says; a write that is thrown away does harm', () => {
  expect(arrows('as-written')).toEqual(['ana store 5.0→5.0 calls', 'bo store 7.0→3.0 harm', ...reads]);
  expect(arrows('hybrid')).toEqual(['ana store 5.0→5.0 calls', 'bo store 7.0→5.0 calls', ...reads]);
});

test('a count travels with its write, and a vector clock claims no time', () => {
  expect(arrows('counter')).toEqual(['ana store 5.0→5.0 #1 calls', 'bo store 7.0→7.0 #3 calls', ...reads]);
  expect(arrows('vector-phone')).toEqual(['ana store 5.0→5.0 calls', 'bo store 7.0→7.0 calls', reads[1]]);
});

test('what somebody has saved lasts until it is replaced; what was thrown away is a false belief', () => {
  const bars = (variant: string) =>
    draw(lesson, meansFor(lesson).simulate(variant))
      .lanes.slice(0, 2)
      .flatMap(({ spans }) =>
        spans
          .filter(({ look }) => look === 'bar')
          .map(({ toMs, says }) => `${says} until ${Math.round(toMs / 1000)} s`),
      );
  expect(bars('as-written')).toEqual(['saved the typo until 12 s', 'thinks it’s saved until 12 s']);
  expect(bars('counter')).toEqual(['saved the typo until 7 s', 'saved the correction until 12 s']);
  expect(bars('vector-phone')).toEqual(['saved the typo until 12 s', 'saved the correction until 12 s']);
});

test('a version check refuses Bo if he hasn’t seen the typo, and takes his second try', () => {
  const ofBo = (variant: string) => arrows(variant).filter((arrow) => arrow.startsWith('bo'));
  expect(ofBo('corrected')).toEqual(['bo store 7.0→7.0 #1 calls']);
  expect(ofBo('corrected-phone')).toEqual(['bo store 7.0→7.0 calls', 'bo store 7.8→7.8 #1 calls']);
  expect(stored('corrected-phone')).toEqual(['empty', 'typo', 'correction']);
});

test('a typo that comes late is refused, and that loses nothing', () => {
  expect(claimed('clocks/corrected', 'correction-kept', { decisions: ['pause:ana@4900-8000'] }).verdict).toBe('holds');
});

test.each([
  ['as-written', 'to the wrong address'],
  ['counter-phone', 'to the wrong address'],
  ['corrected-phone', 'to the right address'],
  ['vector-phone', 'held: two addresses'],
])('in %s the parcel is: %s', (variant, says) => {
  expect(draw(lesson, runOf(lesson, variant)).lanes.at(-1)!.spans.at(-1)!.says).toBe(says);
});

test('the stage shows both clocks, and blames Bo’s stamp only if his write is dropped', () => {
  const atBosWrite = (variant: string) => {
    const stage = stageFor(lesson, runOf(lesson, variant));
    return describeStage(
      stage,
      stage.steps.find(({ text }) => text.includes('“correction”'))!,
    ).join(' ');
  };
  expect(atBosWrite('as-written')).toMatch(/on time, 7\.0 s.*4 s slow, 3\.0 s.*Line 2 is at fault/);
  expect(atBosWrite('close')).not.toContain('at fault');
  expect(atBosWrite('hybrid')).toMatch(/seen 5 s, count 0.*seen 5 s, count 2/);
});

test.each([
  ['as-written', '21 Elm St, stamp 5 s, kept; 12 Elm St, stamp 3 s, dropped; 3 s < 5 s', '21 Elm St, typo'],
  [
    'hybrid',
    '21 Elm St, stamp 5 s #0, replaced; 12 Elm St, stamp 5 s #2, kept; 5 s #2 > 5 s #0',
    '12 Elm St, correction',
  ],
  ['vector-phone', '21 Elm St, stamp A1 B0, kept; 12 Elm St, stamp A0 B1, kept; conflict', 'held: two addresses'],
  ['corrected', '21 Elm St, version v1, replaced; 12 Elm St, version v2, kept; still v1? yes', '12 Elm St, correction'],
])('in %s the database shows both writes and what decided, and the parcel its address', (variant, writes, label) => {
  const stage = storyStage(lesson, runOf(lesson, variant));
  const [database, parcel] = describeStage(stage, stage.steps.at(-1)!).slice(2);
  expect(database).toContain(writes);
  expect(parcel).toContain(label);
});
