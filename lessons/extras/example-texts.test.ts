import { expect, test } from 'vitest';
import { simulate } from '../../core/sim/simulate.ts';
import { play } from '../../core/language/index.ts';
import { verdictOf } from '../../core/language/judge/verdict.ts';
import { beginnings } from './example-texts.ts';

test('texts to begin with are played, and some expect what isn’t so', () => {
  const verdicts = beginnings.map(({ name, text }) => {
    const played = play(text, simulate);
    expect(played.mistakes, name).toEqual([]);
    return verdictOf(played)?.is;
  });
  expect(new Set(verdicts)).toEqual(new Set(['true', 'untrue']));
});
