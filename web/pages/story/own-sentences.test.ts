import { expect, test } from 'vitest';
import { findLesson } from '../../../lessons/kit/choose.ts';
import { lessons } from '../../../lessons/index.ts';
import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
import { ownSentences } from './own-sentences.ts';

const storyOf = (id: string) => ({ id, knobs: defaultKnobs(findLesson(lessons, id)) });

test('the reader’s own numbers are in the sentences', () => {
  expect(ownSentences(storyOf('two-holders'), { silenceMs: 14_900 })).toContain('pause ana for 14.9 s');
  expect(ownSentences(storyOf('did-it-happen'), { network: 0, serviceMs: 1500 })).toContain('the bank takes 1.5 s');
});

test('what no sentence says is not left out of their run: then it is the one that was told', () => {
  const told = ownSentences(storyOf('did-it-happen'), {});
  expect(ownSentences(storyOf('did-it-happen'), { network: 2, serviceMs: 1000 })).toBe(told);
  expect(ownSentences(storyOf('clocks'), {})).toBeUndefined();
});
