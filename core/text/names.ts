import { formatDuration } from './duration.ts';
import { capitalize } from './sentence.ts';

/** Follows the name of a participant that is called like a part of the simulation: `server-1~`. No text can contain such a name. */
export const namesakeMark = '~';

/** @returns a participant's name without that mark. */
export function writtenName(participant: string): string {
  return participant.endsWith(namesakeMark) ? participant.slice(0, -1) : participant;
}

/** @returns a participant as a reader calls it: `caller-3` → `caller 3`, `ana` → `Ana`. */
export function nameOf(participant: string): string {
  const name = writtenName(participant);
  if (/-|^$|^etcd$/.test(name) || things.has(name)) return name.replaceAll('-', ' ');
  return capitalize(name);
}

/** @returns a participant as it stands in a sentence: `caller 3`, `Ana`, `the model`. */
export function whoIs(participant: string): string {
  const name = writtenName(participant);
  return things.has(name) ? `the ${name}` : nameOf(participant);
}

/**
 * Nouns that take “the”. The list is frozen, since any stored text may use them and must keep its figure.
 * A lesson gets the same effect for another noun from the participant's name: `the-fridge`.
 */
const things = new Set([
  ...['model', 'resource', 'limiter', 'gate', 'network', 'service', 'breaker', 'ensemble', 'run'],
  ...['cache', 'store', 'source', 'bank', 'grantor', 'gateway', 'pool', 'shop', 'website', 'customers', 'users'],
  ...['app', 'framework', 'library', 'database', 'bulkhead', 'budget', 'call', 'stock', 'warehouse'],
]);

/** Orders names as a reader counts: `caller-2` before `caller-10`. */
export function byName(a: string, b: string): number {
  const [, wordA = a, numberA = ''] = /^(.*?)(\d*)$/.exec(a) ?? [];
  const [, wordB = b, numberB = ''] = /^(.*?)(\d*)$/.exec(b) ?? [];
  if (wordA !== wordB) return wordA < wordB ? -1 : 1;
  return Number(numberA) - Number(numberB);
}

/** @returns a text in which no line can break inside a name such as `Worker 2` or `Billing A`. */
export function withUnbrokenNames(text: string): string {
  return text.replace(/(?<=\p{Lu}\p{L}*) (?=(?:\p{Lu}|\d+)(?:’s|[,:]|$| (?!m?s\b|min\b)))/gu, '\u00a0');
}

/** How one run refers to its participants and instants. */
export interface Naming {
  nameOf: (participant: string) => string;
  whoIs: (participant: string) => string;
  /** For a sentence that may begin with a name. */
  capitalize: (sentence: string) => string;
  /** Whether a text begins with a name that its author spelled, which must stay as it is. */
  startsWithName: (text: string) => boolean;
  /** The author's spelling of a name, if it isn't a plain word. */
  spellingOf: (id: string) => string | undefined;
  /** `22 s`, or `02:14:26`. */
  instant: (atMs: number) => string;
}

/** What a row, a box or a column is called. */
export interface Heading {
  /** Without an article: `Ana`, `Stock`, `50 callers`. */
  name: string;
  /** For the start of a sentence, if it has an article there: `The stock`. */
  fullName?: string;
}

/** An article stays only if the author made it part of the name, as in `"The Hague"`. */
export function headingOf(fullName: string, naming: Naming): Heading {
  const bare = fullName.replace(/^The |^An? (?=\p{Ll})/u, '');
  if (bare === fullName || naming.startsWithName(fullName)) return { name: fullName };
  // After an article it is a common noun, unless it has the author's spelling or that of a host.
  const isKept = naming.startsWithName(bare) || /^\S*[-_\d]/.test(bare);
  return { name: isKept ? naming.capitalize(bare) : capitalize(bare), fullName };
}

export const plainNaming: Naming = {
  nameOf,
  whoIs,
  capitalize,
  startsWithName: () => false,
  spellingOf: () => undefined,
  instant: formatDuration,
};
