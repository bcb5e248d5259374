/** What those who ask are told. */

import { involving } from '../../../../../analysis/check/harm.ts';
import { billReader } from '../../../../../analysis/facts/bills.ts';
import { errorIn, isRefusal, isSkip, isSuccess } from '../../../../../analysis/facts/calls.ts';
import { isPending } from '../../../../../analysis/facts/charges.ts';
import type { StagePart, Status } from '../../../stage.ts';
import { instantOf } from '../../../track.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf } from '../../../../../trace/fields.ts';
import { textOf } from '../../../../../trace/fields.ts';
import { type Cast, type Member, membersOf, spansOf } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import {
  add,
  changesOf,
  derived,
  inHindsight,
  keptIf,
  latest,
  merged,
  openTrack,
  totalOf,
  trackOf,
} from '../../open-tracks.ts';
import type { BoxRole } from '../../roles.ts';
import { copyOf } from '../copies.ts';
import { failureCount, harmsOf, withHarms } from '../harmed.ts';
import { shownParts } from '../programs.ts';
import { laneStatusOf, machineStatusOf } from '../states.ts';

/** A person's state, or a parcel's. */
function stateParts(feed: Feed, cast: Cast, member: Member, role: BoxRole): StagePart[] {
  return [{ is: 'value', value: laneStatusOf(feed, cast, role, member, machineStatusOf(feed, cast, member)) }];
}

/** A person's state, and whether their answer came from a fallback. */
function pageParts(feed: Feed, cast: Cast, member: Member, role: BoxRole): StagePart[] {
  const fallback = inputOf(cast.actors, 'fallback')?.value;
  const state = laneStatusOf(feed, cast, role, member, machineStatusOf(feed, cast, member));
  const note = trackOf(feed, member.steps, ({ event, to }) => {
    if (to !== 'answered') return undefined;
    return textOf(event['outcome'], 'value') === fallback ? 'old data' : 'fresh data';
  });
  const noted = () =>
    latest(state) && { ...latest(state)!, note: latest(note), ...(latest(note) && { short: 'served' }) };
  return [{ is: 'value', value: derived(feed, [state, note], noted) }];
}

/** A customer's phone says whether the payment worked. Where that is untrue, it also shows what her bank says. */
export function askerParts(feed: Feed, cast: Cast, member: Member, role: BoxRole): StagePart[] {
  const bank = membersOf(feed, cast).find(({ machine }) => machine === 'charge');
  if (!bank) return (inputOf(cast.actors, 'fallback') ? pageParts : stateParts)(feed, cast, member, role);
  const states = machineStatusOf(feed, cast, member);
  const hasPaid = trackOf(
    feed,
    bank.steps,
    ({ effects }) => effects.some(({ type }) => type === 'charged') || undefined,
  );
  const toldPaid = trackOf(feed, member.steps, ({ event, from, to }) => {
    if (event.type !== 'settled' || from === to) return undefined;
    return isPending(event) ? 'pending' : isSuccess(event);
  });
  const value = derived(feed, [states, hasPaid, toldPaid], (): (Status & { note?: string }) | undefined => {
    const [told, truth] = [latest(toldPaid), latest(hasPaid) ?? false];
    if (told === undefined)
      return latest(states)?.tone === 'waits' ? { text: 'Paying…', tone: 'calls' } : latest(states);
    if (told === 'pending') return { text: 'Payment pending', short: 'Pending', tone: 'doubtful' };
    const words = told ? { text: 'Thank you!' } : { text: 'Payment failed', short: 'Failed' };
    if (told === truth) return { ...words, tone: told ? 'holds' : 'done' };
    return { ...words, tone: 'waits', isFalse: true, note: truth ? 'Bank: charged' : 'Bank: no charge' };
  });
  return [{ is: 'value', on: 'phone', value: withHarms(feed, cast, role.id, value) }];
}

/**
 * The calls of a stream of customers. Their outcomes may be only recorded, and never delivered. Behind a breaker, the calls
 * that it refuses are counted apart from those that fail.
 */
export function arrivalParts(feed: Feed, cast: Cast, { address }: Member): StagePart[] {
  const counter = () => openTrack(feed, 0);
  const [open, answered, failed, refused, cached] = [counter(), counter(), counter(), counter(), counter()];
  const fallback = inputOf(cast.actors, 'fallback')?.value;
  let areAllRefusals = true;
  feed.records('step').forEach((step) => {
    if (isSkip(step) && step.event['from'] === address) return add(open, step, -1);
    for (const effect of step.effects) {
      if (effect.type === 'call' && step.actor === address) add(open, step, 1);
      if (effect.type !== 'settled' || effect['to'] !== address) continue;
      const isRefused = step.event.type === 'call' && cast.actors[step.actor]?.machine.id === 'breaker';
      const isCached = fallback !== undefined && textOf(effect['outcome'], 'value') === fallback;
      areAllRefusals &&= isSuccess(effect) || isRefusal(errorIn(effect) ?? '');
      add(open, step, -1);
      add(isCached ? cached : isSuccess(effect) ? answered : isRefused ? refused : failed, step, 1);
    }
  });
  const failures = failureCount(feed, cast, 'failed', failed);
  const waiting: StagePart = { is: 'count', label: 'waiting', tone: 'calls', count: open };
  const answers: StagePart = { is: 'count', label: 'answered', tone: 'done', count: answered };
  if (!inputOf(cast.actors, 'breaker')) {
    const named = () => (failed.length > 1 ? [{ ...failures, label: areAllRefusals ? 'refused' : 'failed' }] : []);
    // In a story about a cache, the answers from before the outage would hide how many it refuses.
    const isBrief = cast.isStory && inputOf(cast.actors, 'cache') !== undefined;
    const counts = isBrief ? [longWaits(feed, cast)] : [waiting, answers];
    return [...counts, inHindsight(failures, named)];
  }
  const hasRefused = () => refused.length > 1;
  const areFailuresHarm = () => failures.tone === 'harm' || involving(cast.harms, 'breaker').length > 0;
  const isStuck = () => !hasRefused() && latest(open)! > 0;
  return [
    keptIf(waiting, isStuck),
    answers,
    inHindsight(failures, () => [{ ...failures, tone: !hasRefused() && areFailuresHarm() ? 'harm' : 'done' }]),
    fallback === undefined
      ? keptIf(failureCount(feed, cast, 'refused', refused), () => !isStuck())
      : { is: 'count', label: 'cached', tone: 'doubtful', count: cached },
  ];
}

function longWaits(feed: Feed, cast: Cast): StagePart {
  const harmed = (): Status => ({ text: 'long waits', short: 'slow', tone: 'harm' });
  return {
    is: 'value',
    value: trackOf(feed, harmsOf(feed, cast), harmed, { text: 'no long waits', short: 'quick', tone: 'holds' }),
  };
}

export function pollerParts(feed: Feed, cast: Cast, { steps }: Member): StagePart[] {
  const count = totalOf(feed, steps, ({ event }) => Number(event.type === 'settled' && !isSuccess(event)));
  let signs = '';
  const outcomes = trackOf(feed, steps, ({ event }) =>
    event.type === 'settled' ? (signs = signs.slice(-11) + (isSuccess(event) ? '+' : '-')) : undefined,
  );
  return [{ is: 'outcomes', latest: outcomes }, failureCount(feed, cast, 'failed', count)];
}

const mostOrders = 200;

/** What the code has done to the world outside the run: the orders that a follower fills, or the bills that a job sends. */
export function outputParts(feed: Feed, cast: Cast, { id }: BoxRole): StagePart[] {
  const members = membersOf(feed, cast);
  const program = members.find(({ machine }) => machine === 'program');
  if (program) return shownParts(feed, program);
  const follower = members.find(({ machine }) => machine === 'follower');
  if (follower) {
    const entries = copyOf(feed, cast, follower).uses;
    return [inHindsight({ is: 'entries', entries }, () => [{ is: 'entries', entries: entries.slice(0, mostOrders) }])];
  }
  const jobs = members.filter(({ machine }) => machine === 'scheduledJob');
  const part: StagePart = { is: 'bills', customers: numberOf(jobs[0]?.input, 'items') ?? 0, bills: [] };
  const [read, spans] = [billReader(), spansOf(cast, id, ...jobs)];
  merged(...jobs.map(({ steps }) => steps)).forEach((step) => part.bills.push(...read(step)));
  changesOf(spans).forEach((now) => {
    if (latest(spans)?.tone === 'harm' && !part.bills.some(({ isSecond }) => isSecond)) part.closed ??= instantOf(now);
  });
  return [part];
}
