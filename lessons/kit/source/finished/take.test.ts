import { expect, test } from 'vitest';
import lesson from '../../../two-holders/lesson.ts';
import { meansFor } from '../../fixtures/means.ts';
import { replyToTry } from '../../story/replies.ts';
import type { BeatScript, ReaderPick } from '../../story/story.ts';
import { lifetimeIn } from '../../story/script-items.ts';
import { currentCaptions } from './current-captions.ts';
import { takeOf, takeWords } from './take.ts';

const { simulate } = meansFor(lesson);
const frozen = { variant: 'as-written', knobs: { silenceMs: 20_000 } };
const script: BeatScript = {
  variant: 'as-written',
  knobs: { silenceMs: 0 },
  fromMs: 1000,
  axisMs: 30_000,
  options: [
    { ...frozen, id: 'freeze', label: '', box: 'ana' },
    { ...frozen, id: 'fence', label: '', box: 'resource', variant: 'corrected' },
  ],
  captions: [],
  goals: [{ when: 'harm and not fence', html: '', moves: [] }],
  values: { label: '', knob: 'silenceMs', steps: [] },
  stops: [
    { at: 'late-write', look: [], html: 'Late.' },
    { at: 'bo-takes-the-lock', look: ['bo'], html: 'Bo.' },
    { at: 'the end', option: 'fence', look: [], html: 'Not at {~ ghost/late-write}.' },
  ],
  replies: [
    { when: 'late-write', html: 'Late after {silenceMs}.' },
    { when: 'two-believe', isAmiss: true, option: 'freeze', html: 'Two holders.' },
    { when: 'else', html: 'Fine.' },
  ],
  shown: { option: 'fence' },
};
const remedies = {
  ...script,
  ...frozen,
  ghost: 'as-written',
  options: [{ id: 'fence', label: '', variant: 'corrected', knobs: {} }],
};
const take = (pick: ReaderPick) => takeWords(lesson, script, pick, simulate);
const said = (pick: ReaderPick) => take(pick).stops.map(({ html }) => html);

test('before a press, a beat rests at its start and says nothing', () => {
  expect(take({})).toMatchObject({ stops: [], from: { atMs: 1000 }, until: { atMs: 1000 } });
});

test('before a pick, remedies rest on the damage', () => {
  expect(takeWords(lesson, remedies, {}, simulate).until.atMs).toBeGreaterThan(22_000);
});

test('the run without a remedy gets no reply that was written for one', () => {
  const replyWith = (...more: BeatScript['replies']) =>
    takeWords(lesson, { ...remedies, replies: [...script.replies, ...more] }, {}, simulate).verdict!.reply;
  expect(replyWith()).toBeUndefined();
  expect(replyWith({ when: 'unfixed and harm', html: 'Lost.' })).toBe('Lost.');
});

test.each([
  ['since bo-takes-the-lock', [13, 21, 29]],
  ['from ana-freezes to ana-wakes-up', [5, 13, 21]],
  ['from ana-freezes to ana-wakes-up, bo-takes-the-lock', [5]],
  ['from ana-freezes to write-refused', [5, 13, 21, 29]],
  ['from ana-wakes-up to bo-takes-the-lock', []],
  ['while bo/lock is held', [13]],
  ['while bo/lock is failed', []],
])('a caption "%s" shows at the seconds %j', (text, seconds) => {
  const captioned = { ...script, captions: [{ lifetime: lifetimeIn(text), box: 'bo', mark: 'holds', html: '' }] };
  const { captions } = takeWords(lesson, captioned, { option: 'freeze' }, simulate);
  const isShown = (second: number) => currentCaptions(captions, ({ atMs }) => atMs <= 1000 * second).length > 0;
  expect([1, 5, 13, 21, 29].filter(isShown)).toEqual(seconds);
});

test('stops come in the order of the run, without those that it lacks or that belong to another press', () => {
  expect(said({ option: 'freeze' })).toEqual(['Bo.', 'Late.']);
  expect(said({ option: 'freeze', value: 5000 })).toEqual(['Bo.']);
  expect(said({ option: 'fence' })).toEqual(['Bo.', 'Not at 22\u00a0s.']);
});

test.each([
  [5000, 'Fine.', 'well'],
  [14_500, 'Two holders.', 'late'],
  [20_000, 'Late after 20\u00a0s.', 'harm'],
])('a freeze of %i ms gets the first reply that fits: %s', (value, reply, grade) => {
  expect(take({ option: 'freeze', value }).verdict).toMatchObject({ reply, grade, goals: [grade === 'harm'] });
});

test('the proof frame is the first of its moments that the run has', () => {
  const resting = { ...script, rest: ['late-write', '9 s'] };
  const restMs = (value: number) => takeWords(lesson, resting, { option: 'freeze', value }, simulate).until.atMs;
  expect(restMs(5000)).toBe(9000);
  expect(restMs(20_000)).toBeGreaterThan(22_000);
});

test('a try without a result of its own gets the judge’s whole sentence', () => {
  expect(take({ option: 'freeze' }).verdict?.result).toBe('Ana writes over Bo, at 22 s');
});

test('a fix meets the same fault on the same axis, and its take can leave a worker', () => {
  const fixed = structuredClone(takeOf(lesson, remedies, { option: 'fence' }, simulate));
  expect(fixed).toMatchObject({ knobs: frozen.knobs, verdict: { grade: 'well' }, figure: { endMs: 30_000 } });
});

test('an embedded figure says “just” only for the smallest value that causes an event', () => {
  const replies = [{ when: 'just late-write', html: 'Shortest.' }, ...script.replies];
  const run = (silenceMs: number) => simulate('as-written', { silenceMs });
  const reply = (ms: number) => replyToTry(lesson, replies, run(ms), () => run(ms - 500));
  expect([15_000, 15_500].map(reply)).toEqual(['Shortest.', 'Late after 15.5\u00a0s.']);
});
