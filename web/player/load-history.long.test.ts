import { expect, test } from 'vitest';
import { finishedStrip } from '../../core/pictures/strip/finished-strip.ts';
import type { CountRow } from '../../core/pictures/strip/strip.ts';
import { meansFor } from '../../lessons/kit/fixtures/means.ts';
import { takeOf } from '../../lessons/kit/source/finished/take.ts';
import { scriptIn } from '../../lessons/kit/story/script.ts';
import lesson from '../../lessons/retry-storm/lesson.ts';
import { LoadHistory } from './load-history.ts';

const { simulate } = meansFor(lesson);
const script = scriptIn([], lesson, (_line, _fallback, make) => make());

function show(history: LoadHistory, variant: string, isPassing = false): CountRow {
  const take = takeOf(lesson, { ...script, variant }, {}, simulate);
  history.add(variant, take, isPassing);
  return history
    .amender()(finishedStrip(take.figure))
    .rows.find((row) => row.kind === 'count')!;
}

test('a run keeps the scale of the one before it, which stays as a ghost through a drag and its release', () => {
  const history = new LoadHistory();
  const broken = show(history, 'spread');
  expect(broken.ghost).toBeUndefined();
  expect(show(new LoadHistory(), 'bounded').most).toBeLessThan(broken.most);
  for (const isPassing of [true, false])
    expect(show(history, 'bounded', isPassing)).toMatchObject({ most: broken.most, ghost: broken.stairs });
});
