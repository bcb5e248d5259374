import { actionForms } from '../parse/actions.ts';
import { counters, eventForms } from '../parse/events.ts';
import { faultForms } from '../parse/faults.ts';
import { firstWord, inSingular } from '../parse/form.ts';
import { clientsOn, hostWords } from '../parse/services.ts';
import { settingForms } from '../parse/settings.ts';

const forms = [...actionForms, ...faultForms, ...settingForms, ...eventForms];

/** Every word of the language. */
export const keywords: ReadonlySet<string> = new Set(
  [
    ...forms.map(({ pattern }) => pattern.replace(/\{\w+\}/g, '')),
    ...[...actionForms, ...eventForms].map((form) => inSingular(firstWord(form))),
    ...counters.flatMap(({ singular, plural }) => [singular, plural]),
    ...hostWords,
    ...Object.values(clientsOn).flat(),
    'expect when before after never always again somebody nobody everybody and the times seconds minutes permits failures',
  ].flatMap((words) => words.split(' ').filter(Boolean)),
);

/** English words that are one letter away from a keyword. */
const lookalikes =
  /^(?:change|expert|repeal|repent|clone|loader|reader|writer|listen|resister|refuel|led|lad|tie|sand)[sd]?$/;

/**
 * Whether a word is another one mistyped: two letters are swapped, or one is missing or doubled. Any other slip counts only in a long
 * word, since in a short one it often makes a real word (`plays`, `leaks`). The first letter and the digits must be right: `ever` is not
 * `never`, and `worker-3` is not `worker-2`.
 */
export function isTypoOf(word: string, meant: string): boolean {
  if (word === meant || meant.length < 3 || (word[0] !== meant[0] && word[0] !== meant[1])) return false;
  if (digitsOf(word) !== digitsOf(meant)) return false;
  let at = 0;
  while (word[at] === meant[at]) at++;
  const [typed, rest] = [word.slice(at), meant.slice(at)];
  // The last letter tells `node-a` from `node-b`.
  if (/[-_].?$/.test(meant.slice(0, at)) && rest.length <= 1) return false;
  if (typed === `${rest[1]}${rest[0]}${rest.slice(2)}`) return true;
  if (at === 0) return false;
  const hasExtra = typed.slice(1) === rest;
  if (typed === rest.slice(1) || (hasExtra && word[at] === word[at - 1])) return word.length > 2;
  return meant.length > 5 && rest.length > 1 && (hasExtra || typed.slice(1) === rest.slice(1));
}

const digitsOf = (word: string): string => word.replace(/\D/g, '');

/** @returns the known word that was mistyped, if there is exactly one. */
export function intendedWord(word: string, known: ReadonlySet<string>): string | undefined {
  if (known.has(word) || keywords.has(word) || lookalikes.test(word)) return undefined;
  const near = [...known].filter((candidate) => isTypoOf(word, candidate));
  // `writs` is near both `write` and `writes`.
  const alike = near.length > 1 ? near.filter((candidate) => candidate.at(-1) === word.at(-1)) : near;
  return alike.length === 1 ? alike[0] : undefined;
}
