import { capitalize } from '../../text/sentence.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Flight } from '../stage/messages.ts';
import type { Moment } from '../narration/moments.ts';
import { whoIs } from '../../text/names.ts';
import type { ToldIndex } from '../narration/moments.ts';

export interface Divergence {
  atMs: number;
  /** What differs there, in a sentence. */
  sentence: string;
}

type Read = Pick<ToldIndex, 'moments' | 'flights'>;

/**
 * The first instant at which two runs differ in what can be seen of them: a moment, or the way of a message.
 *
 * @param here the run on the page; the sentence calls them so.
 * @param there the run beside it.
 * @returns undefined for two runs that are the same.
 */
export function divergenceOf(here: Read, there: Read): Divergence | undefined {
  const [moments, flights] = [partedMoments(here.moments, there.moments), partedFlights(here, there)];
  if (moments && flights) return flights.atMs <= moments.atMs ? flights : moments;
  return moments ?? flights;
}

function partedMoments(here: readonly Moment[], there: readonly Moment[]): Divergence | undefined {
  const parted = firstPair(here, there, sameMoment);
  if (!parted) return undefined;
  const [one, other] = parted;
  const [oneMs, otherMs] = [one?.atMs ?? Infinity, other?.atMs ?? Infinity];
  const atMs = Math.min(oneMs, otherMs);
  if (oneMs === otherMs) return { atMs, sentence: `Here: “${one?.caption}” There: “${other?.caption}”` };
  const [where, told, else_] = oneMs < otherMs ? ['Here', one, 'there'] : ['There', other, 'here'];
  return { atMs, sentence: `${where}: “${told?.caption}” Not ${else_}.` };
}

function sameMoment(a: Moment, b: Moment): boolean {
  return a.atMs === b.atMs && a.caption === b.caption;
}

/** What keeps sessions alive is not on view, and may differ unseen. */
function partedFlights(here: Read, there: Read): Divergence | undefined {
  const seen = ({ flights }: Read) => flights.all.filter(({ background }) => !background);
  const parted = firstPair(seen(here), seen(there), alike);
  if (!parted) return undefined;
  const [one, other] = parted;
  if (one && other && sameSend(one, other)) {
    return {
      atMs: one.sentMs,
      sentence: `${capital(messageOf(one))} ${messageFaultsOf(one, other)}.`,
    };
  }
  const first = !other || (one && one.sentMs <= other.sentMs) ? one : other;
  if (!first) return undefined;
  const where = first === one ? 'this run' : 'the other run';
  return { atMs: first.sentMs, sentence: `${capital(messageOf(first))} is sent only in ${where}.` };
}

function firstPair<T>(here: readonly T[], there: readonly T[], same: (a: T, b: T) => boolean) {
  for (let i = 0; i < Math.max(here.length, there.length); i++) {
    const [one, other] = [here[i], there[i]];
    if (one === undefined || other === undefined || !same(one, other)) return [one, other] as const;
  }
  return undefined;
}

function sameSend(a: Flight, b: Flight): boolean {
  return a.sentMs === b.sentMs && a.from === b.from && a.to === b.to && a.label === b.label;
}

function alike(a: Flight, b: Flight): boolean {
  return sameSend(a, b) && a.endMs === b.endMs && a.lost === b.lost;
}

function messageOf({ label, from, to, kind }: Flight): string {
  return kind === 'request' ? `${whoIs(from)}’s “${label}” request` : `the “${label}” message to ${whoIs(to)}`;
}

function messageFaultsOf(here: Flight, there: Flight): string {
  const [one, other] = [fateOf(here), fateOf(there)];
  if (one !== other) return `${one} here, and ${other} there`;
  const later = (here.endMs ?? Infinity) > (there.endMs ?? Infinity);
  return `arrives a little ${later ? 'later' : 'earlier'} here than there`;
}

function fateOf({ lost, sentMs, endMs }: Flight): string {
  if (lost) return 'is lost';
  return endMs === null ? 'does not arrive' : `takes ${formatDuration(endMs - sentMs)}`;
}

function capital(text: string): string {
  return capitalize(text);
}
