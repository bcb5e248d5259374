import { capitalize } from '../../text/sentence.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Flight } from './messages.ts';
import type { Moment, NarratedIndex } from './moments.ts';
import { whoIs } from '../../text/names.ts';

export interface Divergence {
  atMs: number;
  sentence: string;
}

type Comparable = Pick<NarratedIndex, 'moments' | 'flights'>;

/**
 * Finds the first visible difference between two runs: in a moment, or in the delivery of a message.
 *
 * @param here the run on the page.
 * @param there the run that it is compared with.
 * @returns undefined if the runs look the same.
 */
export function divergenceOf(here: Comparable, there: Comparable): Divergence | undefined {
  const [moments, flights] = [momentDivergence(here.moments, there.moments), flightDivergence(here, there)];
  if (moments && flights) return flights.atMs <= moments.atMs ? flights : moments;
  return moments ?? flights;
}

function momentDivergence(here: readonly Moment[], there: readonly Moment[]): Divergence | undefined {
  const pair = firstMismatch(here, there, (a, b) => a.atMs === b.atMs && a.caption === b.caption);
  if (!pair) return undefined;
  const [ours, theirs] = pair;
  const [hereMs, thereMs] = [ours?.atMs ?? Infinity, theirs?.atMs ?? Infinity];
  const atMs = Math.min(hereMs, thereMs);
  if (hereMs === thereMs) return { atMs, sentence: `Here: “${ours?.caption}” There: “${theirs?.caption}”` };
  const sentence = hereMs < thereMs ? `Here: “${ours?.caption}” Not there.` : `There: “${theirs?.caption}” Not here.`;
  return { atMs, sentence };
}

/** Ignores background messages such as heartbeats, which aren't drawn. */
function flightDivergence(here: Comparable, there: Comparable): Divergence | undefined {
  const visible = ({ flights }: Comparable) => flights.all.filter(({ background }) => !background);
  const pair = firstMismatch(visible(here), visible(there), alike);
  if (!pair) return undefined;
  const [ours, theirs] = pair;
  if (ours && theirs && sameSend(ours, theirs))
    return { atMs: ours.sentMs, sentence: `${capitalize(messageOf(ours))} ${compareDelivery(ours, theirs)}.` };
  const first = !theirs || (ours && ours.sentMs <= theirs.sentMs) ? ours : theirs;
  if (!first) return undefined;
  const where = first === ours ? 'this run' : 'the other run';
  return { atMs: first.sentMs, sentence: `${capitalize(messageOf(first))} is sent only in ${where}.` };
}

function firstMismatch<T>(here: readonly T[], there: readonly T[], same: (a: T, b: T) => boolean) {
  for (let i = 0; i < Math.max(here.length, there.length); i++) {
    const [a, b] = [here[i], there[i]];
    if (a === undefined || b === undefined || !same(a, b)) return [a, b] as const;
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

function compareDelivery(here: Flight, there: Flight): string {
  const [a, b] = [describeDelivery(here), describeDelivery(there)];
  if (a !== b) return `${a} here, and ${b} there`;
  const later = (here.endMs ?? Infinity) > (there.endMs ?? Infinity);
  return `arrives a little ${later ? 'later' : 'earlier'} here than there`;
}

function describeDelivery({ lost, sentMs, endMs }: Flight): string {
  if (lost) return 'is lost';
  return endMs === null ? 'does not arrive' : `takes ${formatDuration(endMs - sentMs)}`;
}
