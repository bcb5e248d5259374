import { stemmer } from 'stemmer';
import { isMeaningful, wordsIn } from './words.ts';

/** They make a sentence a question, and say nothing of its subject. */
const fillers = new Set(
  `actually also am any anyone anything ask being could did doing else ever exactly getting he here him his im into
  ive just know let like may might mine much must need needs please possible properly really she should some
  somehow something specific them these thing things those too us very via want way were whats where who would`.split(
    /\s+/,
  ),
);

const negation = /\b(?:(?:do|does|did|is|are|was|were|has|have|should|would|could|wo|ca)n['’]?t|cannot)\b/gi;

/** @returns a command's options, such as `--seeds`. */
const flagsIn = (text: string): string[] => text.match(/(?<![\w-])--[a-z][a-z-]*/g) ?? [];

/** The stemmer knows only American endings. */
const americanised = (word: string): string =>
  word.replace(/(?<=\w{3})is(?=(e[ds]?|ing|ation)$)/, 'iz').replace(/(?<=\w{3})our(?=s?$)/, 'or');

/** @returns the stems of the words that say something, and the flags. */
export function manualTermsIn(text: string): string[] {
  const words = wordsIn(text.replace(negation, 'not').replace(/(?<=\w)['’]s\b/g, ''));
  const meaningful = words.filter((word) => isMeaningful(word) && !fillers.has(word));
  return [...meaningful.map((word) => stemmer(americanised(word))), ...flagsIn(text)];
}
