/** Finds the form of the grammar that has the most in common with a sentence that doesn't parse. */
import { actionForms } from '../parse/actions.ts';
import type { ParseError } from '../parse/diagnostic.ts';
import { counters, eventForms, lockHarms, type Counter } from '../parse/events.ts';
import { faultForms } from '../parse/faults.ts';
import { inSingular, isVerb, withoutArticles } from '../parse/form.ts';
import { settingForms } from '../parse/settings.ts';
import { tokenize } from '../parse/tokens.ts';
import { applyEdits, relatedWords, synonyms } from './edits.ts';
import { isTypoOf, keywords } from './typos.ts';

/** The words of a sentence, with `{time}`, `{number}`, `{share}` and `{path}` for its values. */
const wordsOf = (sentence: string): string[] =>
  withoutArticles(tokenize(sentence)).flatMap(({ kind, text }) =>
    kind === 'mark' ? [] : kind === 'word' ? text : `{${kind}}`,
  );

/** Who does this. The properties of things have their examples in the singular. */
function subjectOf(example: string): string {
  if (/open|trial/.test(example)) return 'the breaker';
  if (example !== inSingular(example)) return 'ana';
  return example.endsWith('permits') ? '/lock' : example.endsWith('tokens') ? 'the report' : 'the api';
}

const actions = actionForms.map(({ example }) => `${subjectOf(example)} ${inSingular(example)}`);
const events = eventForms.map(({ example }) => `${/open|close/.test(example) ? 'the breaker' : 'ana'} ${example}`);

/** People copy the nearest form, so none may allow what its author meant to forbid, as `at most 1 false leader` would. */
function countsOf({ id, singular }: Counter): string[] {
  if (id === 'holder' || id === 'leader') return [`at most 1 ${singular}`];
  return lockHarms.some((harm) => harm === id) ? [`no ${singular}`] : [`no ${singular}`, `at most 1 ${singular}`];
}

const claims = [...events, ...counters.flatMap(countsOf)];

const sampleNote = 'note at 3 s: Full GC';

/** A whole sentence for each form. Of two that are equally near, the earlier wins. */
export const sampleSentences: readonly string[] = [
  ...actions,
  ...faultForms.map(({ example }) => `2 s: ${example}`),
  ...settingForms.map(({ example }) => example),
  'on Redis',
  sampleNote,
  ...claims.flatMap((claim) => [`expect ${claim}`, `expect ${claim} before 15 s`]),
  ...events.map((event) => `when ${event}: kill ana`),
];

const isValue = (word: string): boolean => word.startsWith('{');

const sampleNames = ['ana', 'api', 'payments', 'bank', 'report', 'prices'];

const samples = sampleSentences.map((sentence) => ({
  sentence,
  words: wordsOf(sentence.replace(/^2 s: |: .*/, '')).filter((word) => !sampleNames.includes(word)),
}));

const vocabulary = new Set(samples.flatMap(({ words }) => words));

const fillers = 'expect when is it that than over at to of for from in on with by no most after before'.split(' ');
const isTelling = (word: string): boolean => !isValue(word) && !fillers.includes(word);

function resembles(written: string, word: string): boolean {
  if (isVerb(written, word) || isVerb(word, written)) return true;
  const stem = (each: string) => each.replace(/(?<=...)(?:ing|e[sd]?|s)$/, '');
  if (vocabulary.has(written) || keywords.has(written)) return false;
  return stem(written) === stem(word) || isTypoOf(written, word) || isTypoOf(written, word.replace(/s$/, ''));
}

/** Shared words count for a form, its verb most, and missing words against it. @param written what each word resembles. */
function scoreOf(words: readonly string[], written: readonly string[][]): number {
  const left = [...written];
  const verbAt = words.findIndex(isTelling);
  let [score, isRelated] = [0, false];
  for (const [at, word] of words.entries()) {
    const weight = at === verbAt ? 4 : isTelling(word) || word === '{path}' ? 3 : 1;
    const found = left.findIndex((each) => each.includes(word));
    score += found === -1 ? -weight / 3 : weight;
    if (found !== -1) left.splice(found, 1);
    isRelated ||= found !== -1 && weight > 1;
  }
  return isRelated ? score : -Infinity;
}

/** @returns a sample sentence; undefined if none shares more than fillers with the words at fault. */
export function nearestForm(sentence: string, error: ParseError, names: readonly string[]): string | undefined {
  if (/^note\b/i.test(sentence) && !names.includes('note')) return sampleNote;
  const isExpectation = /^expect\b/i.test(sentence);
  const isTrigger = !isExpectation && error.code === 'unknown-event';
  const wrong = isTrigger ? sentence.split(': ')[0]! : (error.words ?? sentence).replace(/^\d.*?: /, '');
  const written = wordsOf(applyEdits(wrong, [...synonyms, ...relatedWords]));
  const unnamed = written.filter((word) => word === 'breaker' || !names.includes(word));
  const alike = unnamed.map((each) => [...vocabulary].filter((word) => resembles(each, word)));
  const scores = samples.map(({ words }) => {
    const fits = isExpectation ? words[0] === 'expect' : isTrigger === (words[0] === 'when');
    // Without `expect`, a line is seldom meant as a claim.
    const penalty = !isExpectation && words[0] === 'expect' ? 2.5 : 0;
    return fits ? scoreOf(words, alike) - penalty : -Infinity;
  });
  const best = Math.max(...scores);
  if (best === -Infinity) return isTrigger ? `when ${events[0]}: kill ana` : undefined;
  return withLimitOf(sentence, samples[scores.indexOf(best)]!.sentence);
}

/** Keeps the author's upper limit in a sample that has one. */
function withLimitOf(sentence: string, sample: string): string {
  const limit = /\b(?:at most|no more than) (\d+) /i.exec(sentence)?.[1] ?? '1';
  const counter = counters.find(({ singular }) => sample.includes(`at most 1 ${singular}`));
  return counter && Number(limit) > 1
    ? sample.replace(`at most 1 ${counter.singular}`, `at most ${limit} ${counter.plural}`)
    : sample;
}
