import { expect, test } from 'vitest';
import { meansFor } from '../../lessons/kit/fixtures/means.ts';
import { takeOf, takeWords } from '../../lessons/kit/source/finished/take.ts';
import { storyOf } from '../../lessons/kit/story/story-of.ts';
import type { StagedBeat } from '../../lessons/kit/story/story.ts';
import lesson from '../../lessons/two-holders/lesson.ts';
import { speechOf } from '../pages/lesson/figure/figure-words.ts';
import type { TakeSource } from '../run/takes.ts';
import { carryInto } from './carry.ts';
import { FigureSource } from './figure-source.ts';

const story = `speed: 8

# Who holds the lock?
Two workers believe that they do.

::: your turn: Freeze her for longer. {#length}
fault: freeze at 2 s for 2 s
drag: length 2 s to 22 s by 5 s
plot: Frozen: {fault-length}
- goal harm [22 s]: Lose Bo's work.
- at 1 s: She works.
- at fault-ends: She wakes.
- at the end: It is over.
- if harm: Lost.
- else: Safe.
:::

::: ask: What happens? {#guess}
fault: freeze at 2 s for 20 s
wait: 1.5 s
press ana: Freeze Ana
- Harm ✓: Yes.
- Nothing [a lock is enough]: No.
:::

::: your turn: Freeze her. {#switch}
fault: freeze at 2 s for 22 s
switch ana: Freeze Ana, Wake her
wait: 1.9 s
drag: length 0 s to 22 s by 0.5 s
- goal harm: Lose Bo's work.
- at fault-starts: She is frozen.
- at 1 s after fault-starts: She still is.
- at the end: It is over.
- if harm: Lost.
- else: Safe.
:::

::: remedies: Fix it. {#fixes}
fault: freeze at 2 s for 20 s
carry: #length
- long-session: Patient.
- corrected: Fenced.
- goal not unfixed [long-session; corrected]: Try both.
- if unfixed and harm: Lost.
- if unfixed: Safe.
- else: Frozen {fault-length}.
:::

::: your turn: Watch her freeze. {#opening}
from: 1.5 s
fault: freeze at 2 s for 20 s
drag: length 2 s to 22 s by 5 s
rest: late-write
Ana is about to freeze.
- goal not harm [2 s]: Save Bo's work.
- at 10 s: She is frozen.
- if harm: Lost.
- else: Safe.
:::

::: end: Fence. {#end}
- corrected: Safe.
:::
`;
const means = meansFor(lesson);
const { beats } = storyOf(lesson, story, means);
const beatOf = (id: string) => beats.find((beat) => beat.id === id) as StagedBeat;
const takes: TakeSource = (script, pick) => Promise.resolve(takeOf(lesson, script, pick, means.simulate));
takes.judge = (script, pick) => Promise.resolve(takeWords(lesson, script, pick, means.simulate));

async function open(id: string, query = ''): Promise<FigureSource> {
  const source = new FigureSource(beatOf(id), { lesson: lesson.id, takes, isAtRest: false, query });
  await source.open();
  return source;
}

async function compared(source: FigureSource): Promise<number[]> {
  while (source.status().isComparing) await new Promise<void>((resolve) => (source.onchange = resolve));
  return source.status().slider!.rails[0]!.tries.map(({ plotted }) => plotted!.amount);
}

const drag = (source: FigureSource, value: number, isReleased: boolean) =>
  source.press({ is: 'drag', value, isReleased });
const wordsOf = (source: FigureSource, id: string) =>
  speechOf(beatOf(id), { status: source.status(), frame: source.frame(true), isPlaying: false, isDone: false }).html;
const sentence = (source: FigureSource) => source.status().sentences!.find(({ isCurrent }) => isCurrent)?.html;

test('a drag shows its result at once, and its release plays the run without giving the ending away', async () => {
  const source = await open('length');
  source.setActive(true);
  await drag(source, 22_000, false);
  expect(source.status()).toMatchObject({ verdict: { html: 'Lost.' }, isDone: false });
  expect(await drag(source, 22_000, true)).toEqual({ type: 'started' });
  expect(source.frame(true)!.progress).toBe(0);
  // The rest of the slider is simulated meanwhile, for the next drag.
  expect(source.status().isComparing).toBe(true);
  expect(source.status()).toMatchObject({
    verdict: undefined,
    goals: [{ isMet: false }],
    slider: { rails: [{ tries: [] }], plot: { current: undefined } },
  });
  expect(source.skip()).toEqual({ type: 'finished' });
  expect(source.status()).toMatchObject({ verdict: { html: 'Lost.' }, isDone: true });
});

test('a dragged run rests at its sentences only the first time', async () => {
  const source = await open('length');
  await drag(source, 22_000, true);
  expect(source.advance(Infinity)).toMatchObject({ type: 'sentenceReached' });
  await drag(source, 17_000, true);
  expect(source.advance(Infinity)).toBeUndefined();
});

test('the opening sentence is left to be read, and goes when the fault begins', async () => {
  const source = await open('opening');
  expect(source.advance(50)).toMatchObject({ type: 'sentenceReached' });
  expect(wordsOf(source, 'opening')).toBe('Ana is about to freeze.');
  source.seek(4000);
  expect(wordsOf(source, 'opening')).toMatch(/^At [\d.]+ s: Ana/);
  source.seek(Infinity);
  expect(wordsOf(source, 'opening')).toBe('Lost.');
  source.seek(15_000);
  expect(wordsOf(source, 'opening')).toBe('At 10 s: She is frozen.');
  source.step(-1);
  expect(wordsOf(source, 'opening')).toBe('She is frozen.');
});

test('the timeline opens on the ordinary part of its run, and has its whole axis from the fault on', async () => {
  const source = await open('opening');
  expect(source.frame(true)!.strip()!.strip).toMatchObject({ seenMs: 2000, period: { toMs: 4000 } });
  source.seek(3000);
  expect(source.frame(true)!.strip()!.strip.period.toMs).toBeGreaterThan(22_000);
});

test('the prompt goes while the reader’s own run plays, and comes back if that run misses the goal', async () => {
  const source = await open('fixes');
  await source.press({ is: 'option', index: 0 });
  expect(source.status().prompt).toBeUndefined();
  source.skip();
  expect(source.status().prompt).toContain('Try both.');
});

test('a figure isn’t done while it shows a run that no goal asks for', async () => {
  const source = await open('length');
  await drag(source, 22_000, true);
  source.skip();
  await drag(source, 2000, true);
  source.skip();
  expect(source.status()).toMatchObject({ isDone: false, prompt: 'Lose Bo’s work.' });
  await source.press({ is: 'conclude' });
  expect(source.status()).toMatchObject({ isDone: true, verdict: { html: 'Lost.' } });
});

test('finding the failure colours and plots the whole slider, but only while the figure is active', async () => {
  const source = await open('length');
  await drag(source, 22_000, true);
  source.skip();
  expect(await compared(source)).toEqual([22_000]);
  source.setActive(true);
  expect(await compared(source)).toEqual([2000, 7000, 12_000, 17_000, 22_000]);
});

test('steps go from sentence to sentence, and a link keeps the settings and the moment', async () => {
  const source = await open('length');
  expect(source.bookmark().link).toBe('#length?at=0');
  await drag(source, 7000, true);
  source.step(1);
  source.step(1);
  expect(sentence(source)).toBe('She wakes.');
  expect(source.status().verdict).toBeUndefined();
  expect(source.bookmark().link).toBe('#length?from=2000&for=7000&at=9000');
  expect(sentence(await open('length', 'from=2000&for=7000&at=9000'))).toBe('She wakes.');
});

test('a question stops before its answer, and the answer plays on from there', async () => {
  const source = await open('guess');
  expect(source.seek(Infinity)).toEqual({ type: 'blocked' });
  expect(source.frame(true)!.atMs).toBeCloseTo(1500);
  expect(source.status()).toMatchObject({ isAsking: true, isDone: false });
  await source.press({ is: 'answer' });
  expect(source.frame(true)!.atMs).toBeCloseTo(1500);
  source.seek(Infinity);
  expect(source.status()).toMatchObject({ isAnswerShown: true, isDone: true });
  expect(source.bookmark().link).toBe('#guess?option=Freeze+Ana&at=end');
});

test('a stored link to an answered question, which has only a moment, opens that moment', async () => {
  const answered = await open('guess', 'at=10800');
  expect([answered.frame(true)!.atMs, answered.status().isAsking]).toEqual([expect.closeTo(10_800), false]);
  expect((await open('guess', 'at=1000')).status().isAsking).toBe(true);
});

test('a switch waits to be pressed, plays through the start of its fault, and waits until ending it meets the goal', async () => {
  const source = await open('switch');
  const press = () => source.press({ is: 'control', id: source.status().controls[0]!.id, isPaused: false });
  expect(source.skip()).toEqual({ type: 'blocked' });
  await press();
  expect(source.advance(50)).toBeUndefined();
  expect(sentence(source)).toBe('She is frozen.');
  expect(source.status().slider!.value).toBeLessThan(1000);
  expect(source.skip()).toEqual({ type: 'blocked' });
  expect(sentence(source)).toBe('She still is.');
  expect(source.status().prompt).toBe('Now press “Wake her”.');
  await press();
  source.seek(Infinity);
  const { value } = source.status().slider!;
  source.seek(5000);
  expect(source.status().slider!.value).toBe(value);
  source.seek(Infinity);
  expect(source.status()).toMatchObject({ isDone: true, controls: [{ label: 'Start over' }] });
});

test('a fault is carried only if the figure then makes the same point', async () => {
  const carried = await carryInto(beatOf('fixes'), 'from=2000&for=22000', takes);
  expect(carried!.beat.script.fault!.timing).toEqual({ fromMs: 2000, forMs: 22_000 });
  expect(await carryInto(beatOf('fixes'), carried!.query, takes)).toEqual(carried);
  for (const query of ['from=2000&for=2000', 'carried=2000', 'carried=a_b', ''])
    expect(await carryInto(beatOf('fixes'), query, takes)).toBeUndefined();
});
