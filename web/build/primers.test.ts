import { expect, test } from 'vitest';
import { stepOf, storyAfter } from '../../lessons/extras/path.ts';
import { primers } from '../../lessons/primers.ts';
import { readPrimer } from './primers.ts';

test.each(primers)(
  'the ending of $id recommends the next lesson, and only lessons of its own chapter or later',
  (primer) => {
    const ids = readPrimer('.', primer).ending.lessons.map(({ id }) => id);
    expect(ids).toContain(storyAfter(primer.id).id);
    expect(ids.filter((id) => stepOf(id).number < stepOf(primer.id).number)).toEqual([]);
  },
);
