import { expect, test } from 'vitest';
import { memoize } from '../../../../core/search/memoize.ts';
import lesson from '../../../two-holders/lesson.ts';
import { meansFor } from '../../fixtures/means.ts';
import { replyToTry } from '../../story/replies.ts';
import type { BeatScript, ReaderPick } from '../../story/story.ts';
import { takeOf, takeWords } from './take.ts';

const simulate = memoize(meansFor(lesson).simulate);
const frozen = { variant: 'as-written', knobs: { silenceMs: 20_000 } };
const script: BeatScript = {
  variant: 'as-written',
  knobs: { silenceMs: 0 },
  fromMs: 1000,
  axisMs: 30_000,
  options: [
    { ...frozen, id: 'freeze', label: '', hold: { knob: 'silenceMs', from: 'ana-freezes' } },
    { ...frozen, id: 'fence', label: '', variant: 'corrected' },
  ],
  slider: { label: '', knob: 'silenceMs', steps: [] },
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
const remedies = { ...script, ...frozen, ghost: 'as-written' };
const take = (pick: ReaderPick) => takeWords(lesson, script, pick, simulate);
const said = (pick: ReaderPick) => take(pick).stops.map(({ html }) => html);

test('before a press, a beat rests at its start and says nothing', () => {
  expect(take({})).toMatchObject({ stops: [], from: { atMs: 1000 }, until: { atMs: 1000 } });
});

test('before a pick, remedies rest on the damage', () => {
  expect(takeWords(lesson, remedies, {}, simulate).from.atMs).toBeGreaterThan(22_000);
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
  expect(take({ option: 'freeze', value })).toMatchObject({ reply, grade });
});

test('a press and a release leave the past unchanged', () => {
  const past = (pick: ReaderPick, nowMs: number) =>
    simulate('as-written', take(pick).knobs).records.filter(({ kind, atMs }) => kind === 'step' && atMs <= nowMs);
  const pressed = { option: 'freeze' };
  const released = { ...pressed, heldMs: 6789 };
  const { fromMs, toMs } = take(released).held!;
  expect(toMs - fromMs).toBe(7000);
  expect(past(pressed, fromMs - 1)).toEqual(past({}, fromMs - 1));
  expect(past(released, fromMs + 6789)).toEqual(past(pressed, fromMs + 6789));
});

test('a fix has the broken run as its ghost, under the same fault and on the same axis', () => {
  const [broken, fixed] = ['freeze', 'fence'].map((option) => takeOf(lesson, remedies, { option }, simulate));
  expect(broken!.ghost).toBeUndefined();
  expect(fixed!.ghost!.figure).toEqual(broken!.figure);
  expect(structuredClone(fixed)).toMatchObject({ grade: 'well', figure: { endMs: 30_000 } });
});

test('an embedded figure says “just” only for the smallest value that causes an event', () => {
  const replies = [{ when: 'just late-write', html: 'Shortest.' }, ...script.replies];
  const run = (silenceMs: number) => simulate('as-written', { silenceMs });
  const reply = (ms: number) => replyToTry(lesson, replies, run(ms), () => run(ms - 500));
  expect([15_000, 15_500].map(reply)).toEqual(['Shortest.', 'Late after 15.5\u00a0s.']);
});
