import { expect, test } from 'vitest';
import { meansFor } from '../../lessons/kit/fixtures/means.ts';
import { storyOf } from '../../lessons/kit/story/story-of.ts';
import type { StagedBeat } from '../../lessons/kit/story/story.ts';
import lesson from '../../lessons/two-holders/lesson.ts';
import { type BeatReader, readerOf } from './fixtures/reader.ts';

const story = `speed: 8

# Who holds the lock?
Two workers believe that they do.

::: remedies: Attack them. {#attack}
fault: freeze at 2 s for 18 s
drag: length 2 s to 58 s by 8 s
- long-session: Patient.
- corrected ✓: Fenced.
- goal until harm [long-session, 50 s]: Drag until one breaks.
- goal corrected and long-freeze [corrected, 50 s]: Try that on the other.
- else: Frozen {fault-length}.
:::

::: end: Fence. {#end}
- corrected: Safe.
:::
`;
const means = { ...meansFor(lesson), scores: 'as-written 6 0 44\nlong-session 24 0 26\ncorrected 50 0 0' };
const open = readerOf(lesson, storyOf(lesson, story, means).beats[0] as StagedBeat, means.simulate);
const met = (reader: BeatReader) => reader.status().goals.map(({ isMet }) => isMet);

async function dragAfter(...options: string[]): Promise<BeatReader> {
  const reader = await open();
  for (const option of options) await reader.choose(option);
  expect(reader.status().verdict?.cost).toBeUndefined();
  await reader.setValue(58_000);
  return reader;
}

test('a fix that breaks in a comparison run counts', async () => {
  expect(met(await dragAfter('long-session', 'corrected'))).toEqual([true, true]);
});

test('a comparison doesn’t give away the reader’s next move', async () => {
  const reader = await dragAfter('corrected', 'long-session');
  expect(met(reader)).toEqual([true, false]);
  await reader.choose('corrected');
  expect(met(reader)).toEqual([true, true]);
});

test('until a dragged run arrives, the frame and the options’ results stay as they are', async () => {
  const reader = await dragAfter('long-session');
  const frame = reader.frame();
  const { options } = reader.status();
  const dragged = reader.press({ is: 'drag', value: 10_000, isReleased: false });
  expect(reader.status().slider!.value).toBe(10_000);
  expect.soft(reader.status().options).toEqual(options);
  expect(reader.frame() === frame).toBe(true);
  await dragged;
  expect(reader.status().options).not.toEqual(options);
});

test('breaking the run without a fix breaks no fix', async () => {
  expect(met(await dragAfter())).toEqual([false, false]);
});

test('a link keeps the fix and the fault, whatever else is appended to it', async () => {
  const query = 'option=corrected&from=2000&for=58000';
  expect((await dragAfter('corrected')).query()).toBe(query);
  expect((await open(`${query}&utm=x`)).status().verdict).toMatchObject({ html: 'Frozen 58\u00a0s.', mark: 'holds' });
});

test.each(['option=other', 'value=3', 'for=5000', 'from=2000&for=', 'from=2000&for=1e9', 'from=9&for=5000'])(
  'the link ?%s opens the beat afresh, and says why',
  async (query) => {
    expect((await open(query)).status()).toMatchObject({
      isTouched: false,
      prompt: expect.stringContaining('This link'),
    });
  },
);

test('an untried fix’s rail stays empty until the figure is solved', async () => {
  const reader = await dragAfter('long-session');
  expect(reader.status().slider!.rails.map(({ tries }) => tries.length > 0)).toEqual([true, false]);
  await reader.choose('corrected');
  expect(reader.status().slider!.rails.map(({ tries }) => tries.length)).toEqual([8, 8]);
});

test('each fix has a rail with only its own tries, which is empty until the reader acts', async () => {
  const gradesOf = (reader: BeatReader) =>
    reader.status().slider!.rails.map(({ tries }) => [...new Set(tries.map(({ grade }) => grade))]);
  expect(gradesOf(await open())).toEqual([[], []]);
  expect(gradesOf(await dragAfter('long-session', 'corrected'))).toEqual([
    expect.arrayContaining(['well', 'harm']),
    ['well'],
  ]);
});
