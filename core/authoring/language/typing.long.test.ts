import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import { parse } from './index.ts';

const guesses = JSON.parse(readFileSync(new URL('fixtures/guesses.json', import.meta.url), 'utf8')) as {
  text: string;
}[];

test('parsing never throws for a text that is cut off after any word', () => {
  const some = guesses.filter((_, at) => at % 5 === 0);
  for (const { text } of sampleOf(some, 5))
    for (const { index } of text.matchAll(/\s/g)) expect(() => parse(text.slice(0, index))).not.toThrow();
});
