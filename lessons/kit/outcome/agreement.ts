/** Whether what is stored or charged agrees with what people did and were told. */

import { toldOfCharge } from '../../../core/check/charged-once.ts';
import { isComplete, stepsOf } from '../../../core/check/steps.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { lastWriteKept } from '../../clocks/checks.ts';
import { told as serversAsTold } from '../../partial-failure/earlier/edition.ts';
import { readsLatest } from '../../stale-read/checks.ts';
import { at, no, share, stepsWith, timeOf, times, topic, type OutcomeReader } from './note.ts';

/** @param ordersIn how many charges there should be. */
export function charges(ordersIn: (trace: Trace) => number): OutcomeReader {
  return (trace) => {
    const note = topic('charges', 'Charges');
    const [made, orders] = [stepsWith(trace, 'charged'), ordersIn(trace)];
    const answer = `${made.length} for ${counted(orders, 'orders')}`;
    const paid =
      orders === 1
        ? `The order is charged ${times(made.length)}.`
        : `There are ${answer.replace(' for', ' charges for')}.`;
    if (made.length > orders) return [note('harm', answer, paid, made[orders]!.atMs)];
    if (made.length === orders)
      return [
        note('well', answer, orders === 0 ? 'No order arrives.' : orders === 1 ? paid : 'Every order is charged once.'),
      ];
    const left = share(orders - made.length, orders, 'orders', ['is', 'are']);
    const unpaid = orders === 1 ? 'The order is never paid.' : `${left} never paid.`;
    return [isComplete(trace) ? note('harm', answer, unpaid) : note('open', `${answer} so far`)];
  };
}

/** What the payer hears, and whether it's true. */
export function toldOfPayment(payer: string, bank: string): OutcomeReader {
  return (trace) => {
    const note = topic('told', 'Ana is told');
    const told = stepsOf(trace, payer).find(({ event }) => event.type === 'settled');
    if (!told) return [note('open', 'nothing', 'Ana never hears how it ended.')];
    const hasWorked = (told.event['outcome'] as { type: string }).type === 'succeeded';
    const answer = `it ${hasWorked ? 'worked' : 'failed'}, ${at(told.atMs)}`;
    if (toldOfCharge(payer, bank)(trace).verdict !== 'broken')
      return [note(hasWorked ? 'well' : 'plain', answer, undefined, told.atMs)];
    const heading = hasWorked
      ? 'Ana is told it worked, but she hasn’t paid.'
      : 'Ana is told it failed, but she has paid.';
    return [note('harm', answer, heading, told.atMs)];
  };
}

export const parcel: OutcomeReader = (trace, { goal }) => {
  const [note, read] = [topic('parcel', 'The parcel goes to'), topic('stale-read', 'Stale read')];
  const staleMs = timeOf(trace, readsLatest(trace));
  const stale = staleMs === undefined ? no(trace, read) : read('open', `yes, ${at(staleMs)}`, undefined, staleMs);
  const atMs = timeOf(trace, goal);
  if (atMs !== undefined)
    return [note('harm', 'the old address', `Bo ships to the old address, ${at(atMs)}.`, atMs), stale];
  const sent = stepsWith(trace, 'acts')[0];
  if (sent) return [note('well', 'the latest address', 'Bo ships to the latest address.', sent.atMs), stale];
  return [
    topic('parcel', 'Parcel sent')(goal.verdict === 'broken' ? 'harm' : 'open', 'no', 'Bo never ships the parcel.'),
    stale,
  ];
};

export const lastBook: OutcomeReader = (trace, { goal }) => {
  const note = topic('sold', 'The book is sold');
  const { verdict, measured: sold = 0, why = '' } = goal;
  const answer = sold === 0 ? 'to nobody' : times(sold);
  if (verdict === 'unknown') return [note('open', `${answer} so far`)];
  if (verdict === 'holds')
    return [note('well', answer, sold === 0 ? 'The book is in stock.' : 'The book is sold once.')];
  const atMs = timeOf(trace, goal)!;
  return [note('harm', answer, sold > 1 ? `Two people pay for one book, ${at(atMs)}.` : `${why}.`, atMs)];
};

/** For a change on three servers. */
export const asTold: OutcomeReader = (trace) => {
  const goal = serversAsTold(trace);
  const note = topic('told', 'Ana is told');
  const told = stepsOf(trace, 'ana/asker').find(({ event }) => event.type === 'settled');
  if (!told) return [note(goal.verdict === 'broken' ? 'harm' : 'open', 'nothing', 'Ana never hears how it ended.')];
  const { type, error } = told.event['outcome'] as { type: string; error?: string };
  const word = type === 'succeeded' ? 'it worked' : error === 'unknown' ? 'the result is unknown' : 'it failed';
  const heard = note('plain', `${word}, ${at(told.atMs)}`, undefined, told.atMs);
  if (goal.measured === undefined) return [heard];
  const servers = topic('servers', 'Servers with the change');
  const { measured: count } = goal;
  const have = `${['no server', 'one server', 'two servers'][count] ?? 'all three'} ${count > 1 ? 'have' : 'has'} the change`;
  const answer = count === 0 ? 'none' : String(count);
  if (goal.verdict === 'holds') return [heard, servers('well', answer, `Ana is told ${word}, and ${have}.`)];
  const atMs = timeOf(trace, goal)!;
  if (goal.records?.[0] === told.seq) return [heard, servers('harm', answer, `Ana is told ${word}, but ${have}.`)];
  const undone = topic('undone', 'Undo of a change that was never made');
  const heading = `A server undoes a change it never made, ${at(atMs)}.`;
  return [undone('harm', `yes, ${at(atMs)}`, heading, atMs), heard, servers('plain', answer)];
};

/** Says something only if the parcel can't leave. */
export const heldParcel: OutcomeReader = (trace) => {
  const held = stepsOf(trace, 'warehouse').find(({ to }) => to === 'undecided');
  const heading = 'Both addresses are kept, and the parcel waits until somebody picks one.';
  return held ? [topic('parcel', 'Parcel sent')('open', 'no, there are two addresses', heading, held.atMs)] : [];
};

export const lastWrite: OutcomeReader = (trace) => {
  const goal = lastWriteKept('store')(trace);
  const note = topic('last-write', 'Last write kept');
  const last = stepsWith(trace, 'post')
    .flatMap(({ effects }) => effects.filter(({ type, to }) => type === 'post' && to === 'store'))
    .findLast(({ message }) => (message as { type: string }).type !== 'read');
  const what = `The ${(last?.['message'] as { id?: string } | undefined)?.id ?? 'last write'}`;
  if (goal.verdict === 'holds') return [note('well', 'yes', `${what} is kept.`)];
  if (goal.verdict === 'unknown') return [note('open', 'nothing is stored', 'Nothing is stored.')];
  if (goal.didNotOccur) return [note('harm', 'no, it never arrives', `${what} never reaches the store.`)];
  const older =
    goal.unit === 'ms' && goal.measured ? `looks ${formatDuration(goal.measured)} older` : 'doesn’t look newer';
  return [note('harm', `no, its stamp ${older}`, `${what} is written last, but it’s lost.`, timeOf(trace, goal))];
};
