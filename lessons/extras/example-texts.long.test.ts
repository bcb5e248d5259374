import { expect, test } from 'vitest';
import { run } from '../../core/authoring/language/index.ts';
import { headlineOf } from '../../core/authoring/language/judge/verdict.ts';
import { exampleTexts } from './example-texts.ts';

test('texts to begin with are played, and some expect what isn’t so', () => {
  const verdicts = exampleTexts.map(({ name, text }) => {
    const played = run(text);
    expect(played.diagnostics, name).toEqual([]);
    return headlineOf(played)?.verdict?.status;
  });
  expect(new Set(verdicts)).toEqual(new Set(['holds', 'broken']));
});
