import { capitalize } from './sentence.ts';

/** @returns a participant as a reader calls it: `caller-3` → `caller 3`, `ana` → `Ana`. */
export function nameOf(participant: string): string {
  if (/-|^$|^etcd$/.test(participant) || things.has(participant)) return participant.replaceAll('-', ' ');
  return capitalize(participant);
}

/** @returns a participant as it stands in a sentence: `caller 3`, `Ana`, `the model`. */
export function whoIs(participant: string): string {
  return things.has(participant) ? `the ${participant}` : nameOf(participant);
}

/** Those who are no persons. */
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
