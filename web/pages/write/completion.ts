import { actionForms } from '../../../core/language/parse/actions.ts';
import { eventForms, counters } from '../../../core/language/parse/events.ts';
import { inSingular } from '../../../core/language/parse/form.ts';
import { parseText } from '../../../core/language/parse/parse-text.ts';
import { settingForms } from '../../../core/language/parse/settings.ts';
import { strikeForms } from '../../../core/language/parse/faults.ts';

/** One way to finish the sentence at the caret. */
export interface Completion {
  /** The completed words: `pause ana for 20 s`. */
  says: string;
  /** The part of them that is already there. */
  written: string;
}

const most = 3;

const services = ['on Redis', 'on etcd', 'on Kubernetes', 'on Postgres'];

/** The verbs that can follow in the same sentence, by its first verb. */
const followers: Readonly<Record<string, readonly string[]>> = {
  take: ['work', 'write', 'give', 'repeat', 'stop', 'stay'],
  stand: ['write', 'step', 'stop'],
  register: ['wait'],
  call: ['give', 'try'],
  pay: ['give', 'try', 'use'],
};

/** @returns completions for the line at the caret, if the caret is at its end. The reader accepts each of them. */
export function completionsOf(text: string, caret: number): Completion[] {
  const [from, end] = [text.lastIndexOf('\n', caret - 1) + 1, text.indexOf('\n', caret)];
  const line = text.slice(from, caret);
  if ((end === -1 ? text.length : end) !== caret || line.trim() === '' || line.startsWith('#')) return [];
  const phrases = phrasesFor(line, text.slice(0, from) + text.slice(caret));
  const found: Completion[] = [];
  for (const start of startsIn(line)) {
    const written = line.slice(start);
    for (const says of phrases) {
      if (found.length === most) return found;
      const isNew = written !== '' || !found.some((completion) => firstWord(completion.says) === firstWord(says));
      if (isNew && goesOn(written, says) && isUnderstood(text, from, caret, line.slice(0, start) + says))
        found.push({ says, written });
    }
    if (found.length > 0) return found;
  }
  return found;
}

/** Where a completed phrase may begin: at each word, or after the last one if the line can’t end there. */
function startsIn(line: string): number[] {
  const words = [...line.matchAll(/(?<![^\s])\S/g)].map(({ index }) => index);
  return /(^expect|[:,]| and) $/.test(line) ? [...words, line.length] : words;
}

function goesOn(written: string, says: string): boolean {
  const isLong = written === '' || written.trimEnd().length >= 2;
  return isLong && says.length > written.length && says.toLowerCase().startsWith(written.toLowerCase());
}

function isUnderstood(text: string, from: number, caret: number, line: string): boolean {
  const at = text.slice(0, from).split('\n').length;
  const { diagnostics } = parseText(text.slice(0, from) + line + text.slice(caret));
  return !diagnostics.some((diagnostic) => diagnostic.line === at);
}

/** What can be expected of several. */
const wholeClaims = [
  ...['two holders', 'the job runs twice', 'the job runs once', 'at most 1 worker at once'],
  ...['everybody is done', 'nobody holds the lock at the end'],
];

/** In the order in which they are offered. @param others the text without this line. */
function phrasesFor(line: string, others: string): string[] {
  const { declarations } = parseText(others).script;
  const names = [...new Set(declarations.flatMap((cast) => cast.names))]
    .filter((name) => !name.startsWith('/'))
    .slice(0, 4);
  const actions = declarations.flatMap((cast) => cast.actions);
  const paths = actions.flatMap((action) => (action.does === 'take' ? [action.path] : []));
  const whoever = (example: string) => (names.length > 0 ? names : ['ana']).map((who) => example.replace('ana', who));
  const happenings = eventForms.flatMap(({ example }) => whoever(`ana ${example}`));
  if (/^expect\b/i.test(line)) {
    const counted = counters.filter(({ id }) => id !== 'job' && id !== 'worker');
    return [...counted.flatMap(({ singular: one }) => [`a ${one}`, `no ${one}`]), ...wholeClaims, ...happenings];
  }
  if (/^\s*(when|\d\S* ?m?s after) [^:]*$/.test(line))
    return happenings.map((happening) => `${happening}: kill ${happening.split(' ')[0]}`);
  if (line.includes(':')) return strikeForms.flatMap(({ example }) => whoever(example));
  const [verb, next] = Object.entries(followers).find(([one]) => new RegExp(`\\b${one}s? `).test(line)) ?? [];
  const isOne = /^(the )?[^\s\d,]+ (\w*|\w+s\b.*)$/.test(line);
  const said = actionForms
    .map(({ example }) => (paths[0] === undefined ? example : example.replace('/lock', paths[0])))
    .filter((phrase) => verb === undefined || next!.includes(firstWord(phrase)))
    .filter((phrase) => !new RegExp(`\\b${firstWord(phrase)}s? `).test(line))
    .map((phrase) => (isOne ? inSingular(phrase) : phrase));
  if (verb !== undefined) return said;
  const written = actions.flatMap((action) => (action.does === 'write' ? [`the ${action.what} checks tokens`] : []));
  const permits = paths.map((path) => `${path} has 2 permits`);
  return [
    ...settingForms.map(({ example }) => example),
    ...services,
    'expect no late write',
    ...written,
    ...permits,
    ...said,
  ];
}

const firstWord = (phrase: string) => phrase.split(' ', 1)[0]!;
