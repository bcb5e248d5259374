/** How verdicts and figures refer to the participants, the store and the instants of a text. */
import type { LaneOf } from '../../../pictures/timeline/run-view.ts';
import { formatClock, formatDuration, formatTimeOfDay } from '../../../text/duration.ts';
import { nameOf, type Naming, whoIs, writtenName } from '../../../text/names.ts';
import { capitalize } from '../../../text/sentence.ts';
import type { Script } from '../parse/script.ts';
import type { Spelled } from '../parse/spellings.ts';

/** Before a registered service's name, it names the client that looks the service up. */
export const readerPrefix = 'a-client-of-';

/**
 * A name with capitals or quotes is shown as written, and a plain word is capitalized. But an author who wrote `billing-2` looks for
 * that spelling: if any plain name looks like a host name, all of them are kept, even at the start of a sentence.
 *
 * @param names those who act or are called.
 */
export function namingOf(names: readonly string[], { spellings, settings }: Script): Naming {
  const plain = names.map(writtenName).filter((name) => !spellings?.has(name));
  const hosts = plain.some((name) => /[-_\d]/.test(name)) ? plain : [];
  const spelled = [...(spellings?.values() ?? [])].map(({ name }) => name);
  const own = (id: string) => (names.includes(id) ? spellings?.get(writtenName(id)) : undefined);
  const shown = (id: string): string => {
    if (names.includes(id)) return own(id)?.name ?? (hosts.length > 0 ? writtenName(id) : nameOf(id));
    const sought = id.startsWith(readerPrefix) && id.slice(readerPrefix.length);
    return sought ? `a client of ${own(sought)?.name ?? writtenName(sought)}` : nameOf(id);
  };
  const hasArticle = (id: string) => own(id)?.hasArticle ?? whoIs(id) !== nameOf(id);
  return {
    nameOf: shown,
    whoIs: (id) => `${hasArticle(id) ? 'the ' : ''}${shown(id)}`,
    capitalize: (text) => (startsWithAny(text, spelled) || startsWithAny(text, hosts) ? text : capitalize(text)),
    startsWithName: (text) => startsWithAny(text, spelled),
    spellingOf: (id) => spellings?.get(writtenName(id))?.name,
    instant: instantFormat(settings),
  };
}

function instantFormat({ clockMs, offsetMs }: Script['settings']): Naming['instant'] {
  if (offsetMs !== undefined) return (atMs) => formatClock(Math.max(0, atMs + offsetMs));
  return clockMs === undefined ? formatDuration : (atMs) => roughTimeOfDay(atMs, clockMs);
}

function startsWithAny(text: string, names: readonly string[]): boolean {
  return names.some((name) => text.startsWith(name) && !/[\p{L}\d_-]/u.test(text.charAt(name.length)));
}

/** Rounds like `formatDuration`, so that `expect … at` accepts the time that a verdict shows. */
function roughTimeOfDay(atMs: number, clockMs: number): string {
  const digits = atMs < 999.5 || clockMs % 1000 !== 0 ? 3 : atMs < 20_000 ? 1 : 0;
  return formatTimeOfDay(clockMs + 1000 * Number((atMs / 1000).toFixed(digits)));
}

/** A participant's name at the start of a sentence: `The bank`, `Payments`, `iOS`. */
export const displayName = (id: string, naming: Naming): string => naming.capitalize(naming.whoIs(id));

/** @returns a store's name inside a sentence and as a title, and a noun for its contents: `Ana’s report`, but `Ana’s data` in S3. */
export function storeWords(id: string, { spellings }: Spelled): { phrase: string; title: string; noun: string } {
  const { name, hasArticle } = spellings?.get(id) ?? { name: id, hasArticle: !id.startsWith('/') };
  return hasArticle
    ? { phrase: `the ${name}`, title: `The ${name}`, noun: name }
    : { phrase: name, title: name, noun: 'data' };
}

/** @param lane `stored` or `obeys`. @returns the store's lane, if anything is written. */
export function storeLanes(
  { written, spellings }: Spelled & { written: string | undefined },
  lane: (id: string, name: string, what: string) => LaneOf,
): LaneOf[] {
  if (written === undefined) return [];
  const { title, noun } = storeWords(written, { spellings });
  return [lane('resource', title, noun)];
}
