import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from './suggest/diagnose.ts';

const guesses = JSON.parse(readFileSync(new URL('fixtures/guesses.json', import.meta.url), 'utf8')) as {
  text: string;
}[];

test('a text is read while somebody writes it, up to any word', () => {
  const some = guesses.filter((_, at) => at % 5 === 0);
  for (const { text } of some)
    for (const { index } of text.matchAll(/\s/g)) expect(() => parse(text.slice(0, index))).not.toThrow();
});
