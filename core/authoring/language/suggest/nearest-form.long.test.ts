import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from '../index.ts';
import { errorIn } from './correct-sentence.ts';
import { nearestForm, sampleSentences } from './nearest-form.ts';

const names = ['ana', 'api', 'breaker'];

test('every form that can be shown parses', () => {
  expect(sampleSentences.filter((sentence) => errorIn(sentence, names))).toEqual([]);
});

test('with a stray word, a sentence is nearest to its own form', () => {
  for (const sentence of sampleSentences) {
    const line = sentence.replace(/(?=: kill ana$)(?<!2 s)|$/, ' somehow');
    expect.soft(nearestForm(line, errorIn(line, names)!, names)).toBe(sentence);
  }
});

const mutations: ((words: string[], at: number) => string[])[] = [
  (words, at) => words.toSpliced(at, 1),
  (words, at) => words.toSpliced(at, 0, 'is'),
  (words, at) => words.with(at, 'blah'),
  (words, at) => words.with(at, words[at]!.replace(/(.)(.)$/, '$2$1')),
  (words, at) => [...words.slice(at), ...words.slice(0, at)],
];

test('a mutated sentence that isn’t understood gets a correction, or a form that parses', () => {
  const parts = [fc.constantFrom(...sampleSentences), fc.constantFrom(...mutations), fc.nat()] as const;
  const property = fc.property(...parts, (sentence, mutate, at) => {
    const words = sentence.split(' ');
    const [found] = parse(`ana takes /lock\n${mutate(words, at % words.length).join(' ')}`).diagnostics;
    fc.pre(['not-understood', 'unknown-event', 'uncheckable', 'syntax'].includes(found?.code ?? ''));
    const shown = found!.suggestion ?? /“(.*?)”/.exec(found!.notes!.at(-1)!)![1]!;
    expect(errorIn(shown, names)).toBeUndefined();
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});
