/** In a story, a reader's code gets the drawings of the machines that it stands in for. */

import { chargeReader } from '../../../../analysis/facts/charges.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import type { StagePart, Status } from '../../stage.ts';
import { instantOf, type Track } from '../../track.ts';
import type { ProgramInput } from '../../../../machines/program/program.ts';
import { excerpt } from '../../../../text/excerpt.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { type Cast, type Member, membersOf } from '../cast.ts';
import { derived, latest, openEntries, trackOf } from '../open-tracks.ts';
import { beliefOf } from './belief.ts';
import { harmsOf } from './harmed.ts';

/** In letters: what fits on a price tag. */
const longestPrice = 5;

const setupOf = ({ input }: Member): ProgramInput['setup'] => (input as ProgramInput).setup;

/** @returns a late write that the code is blamed for, or else its belief that it holds a lock, or else its `own` status. */
export function programStatus(feed: Feed, cast: Cast, members: readonly Member[], own: Track<Status>): Track<Status> {
  const who = participantOf(members[0]!.address);
  const locks = members.filter(({ machine }) => machine === 'lock');
  const belief = locks.length === 1 ? beliefOf(feed, cast, locks) : [];
  const blamed = trackOf(feed, harmsOf(feed, cast), ({ blame, culprit, kind }): Status | undefined =>
    blame && culprit === who && kind === 'late-write' ? { text: blame.note, tone: 'harm' } : undefined,
  );
  return derived(feed, [own, belief, blamed], () => {
    const believed = latest(belief);
    if (latest(own)?.tone === 'harm') return latest(own);
    return latest(blamed) ?? (believed?.isFalse || believed?.tone === 'holds' ? believed : latest(own));
  });
}

function shownAt({ effects }: Step): string | undefined {
  const showed = effects.findLast(({ type }) => type === 'showed');
  return showed && excerpt(textOf(showed, 'value') ?? '', longestPrice);
}

/** A tag with what the code has last passed to `show`. */
export function priceParts(feed: Feed, cast: Cast, program: Member): StagePart[] {
  if (!cast.isStory || !setupOf(program).services?.includes('show')) return [];
  const shown = trackOf(feed, program.steps, shownAt);
  const shownSeq = trackOf(feed, program.steps, (step) => (shownAt(step) === undefined ? undefined : step.seq));
  const isStale = trackOf(feed, harmsOf(feed, cast), ({ blame }) => blame?.seq === latest(shownSeq));
  const value = derived(feed, [shown, isStale], (): Status | undefined => {
    const text = latest(shown);
    return text === undefined ? undefined : { text, belief: text, tone: latest(isStale) ? 'harm' : 'holds' };
  });
  return [{ is: 'price', value }];
}

/** Each new value that the code has passed to `show`. */
export function shownParts(feed: Feed, { steps }: Member): StagePart[] {
  const entries = openEntries(feed);
  steps.forEach((step) => {
    const label = shownAt(step);
    if (label === undefined || label === entries.at(-1)?.label) return;
    entries.push({ from: instantOf(step), label, status: [[step.atMs, step.seq, { text: '', tone: 'done' }]] });
  });
  return [{ is: 'entries', entries }];
}

/** @returns each customer's bills for the night of those on the stage, or undefined if the code bills nobody. */
export function billParts(feed: Feed, cast: Cast, bank: Member): StagePart[] | undefined {
  const isShown = ({ address }: Member) => !cast.hidden?.includes(participantOf(address));
  const program = membersOf(feed, cast).find((member) => member.machine === 'program' && isShown(member));
  const values = program && setupOf(program).values;
  const customers = values?.['customers'];
  if (!cast.isStory || !Array.isArray(customers)) return undefined;
  const orders = customers.map((customer) => `${String(customer)} on ${textOf(values, 'today')}`);
  const part: StagePart = { is: 'bills', customers: orders.length, bills: [] };
  const chargeAt = chargeReader(bank.address, true);
  feed.records('step').forEach((step) => {
    const charge = chargeAt(step);
    if (!charge || !orders.includes(charge.order)) return;
    const customer = orders.indexOf(charge.order) + 1;
    const who = participantOf(charge.request.replace(/#.*/, ''));
    part.bills.push({ ...instantOf(step), customer, who, isSecond: charge.isRepeat, isDropped: false });
  });
  harmsOf(feed, cast).forEach((harm) => {
    if (harm.kind === 'never') part.closed = instantOf(harm);
  });
  return [part];
}
