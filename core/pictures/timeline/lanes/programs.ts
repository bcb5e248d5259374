/** The lanes of processes that run a reader's code, which may do anything. */

import { chargesOf } from '../../../analysis/facts/charges.ts';
import { claimsOf, holdingsOfEveryLock } from '../../../analysis/facts/claims.ts';
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import type { Holding } from '../../../analysis/facts/holdings.ts';
import { noticeableMs } from '../../../analysis/facts/beliefs.ts';
import { actsOf } from '../../../analysis/facts/programs.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { Arrow, Mark, Span } from '../timeline.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { blank, during, ground } from '../spans.ts';
import { excerpt } from '../../../text/excerpt.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { beliefs, theLock } from './beliefs.ts';
import { lockSpans, silencesOf } from './lock.ts';
import { arrowsOf } from './messages.ts';
import { chargeDot } from './payments.ts';
import { crossAt, statesOf, stopAt, stopsAt } from './states.ts';

/** More ticks than this across a timeline would merge. */
const mostTicks = 150;

/** What a process does, with a tick for each request to ZooKeeper. @param spansOf replaces the states of its code. */
export function programLane(who: string, spansOf = programSpans): LaneOf {
  return (run) => {
    const { trace, endMs } = run;
    const killed = faultIntervals(trace, 'kill', who);
    const spans = during(spansOf(run, who), faultIntervals(trace, 'pause', who), ({ label, says }) => ({
      look: 'hatched',
      says: 'frozen',
      label: label ?? says,
    }));
    const ticks = new Map(
      actsOf(trace, 'submit', who).map(({ atMs }) => [Math.floor((atMs * mostTicks) / endMs), atMs]),
    );
    return {
      id: who,
      name: run.capitalize(run.nameOf(who)),
      spans: during(spans, killed, { ...blank, says: 'killed', label: undefined, short: undefined, wrong: undefined }),
      marks: [
        ...[...ticks.values()].map((atMs): Mark => ({ atMs, look: 'tick', tone: 'calls' })),
        ...stopsAt(actsOf(trace, 'threw', who), 'throws'),
        ...actsOf(trace, 'gaveUp', who).map(stopAt),
        ...killed.map(({ fromMs }) => crossAt({ atMs: fromMs })),
      ],
    };
  };
}

function programSpans(run: RunView, who: string): Span[] {
  const returns = actsOf(run.trace, 'returned', who);
  const states = statesOf(run, `${who}/caller`).map((span): Span => {
    const returned = span.look === 'none' && returns.find(({ atMs }) => atMs === span.fromMs);
    if (!returned) return span;
    return { ...span, ...(returned.value ? ground('done', `“${excerpt(returned.value)}”`) : { says: 'is done' }) };
  });
  const believed = beliefs(who, { ...theLock, holdings: holdingsOfEveryLock })(run)?.spans ?? [];
  return believed
    .filter(({ tone }) => tone === 'holds')
    .reduce((spans, held) => {
      const rest = during(spans, [held], {}).filter(({ fromMs }) => fromMs < held.fromMs || fromMs >= held.toMs);
      return [...rest, held];
    }, states)
    .sort((a, b) => a.fromMs - b.fromMs);
}

/** @returns an arrow from a lane for each watch event that reaches somebody's code. */
export function watchArrows({ trace }: RunView, from: string): Arrow[] {
  return stepsOf(trace, 'caller')
    .filter(({ event }) => event.type === 'notified')
    .map(({ actor, atMs }) => ({
      from,
      to: participantOf(actor),
      sentMs: atMs,
      arrivedMs: atMs,
      tone: 'calls',
      says: 'watch fires',
    }));
}

/** Whose znode is first, whether the client's lock made it or the code itself. Left out if the code makes none. */
export const claimedLock: LaneOf = (run) => {
  const claims = claimsOf(run.trace);
  if (claims.length === 0) return undefined;
  const wedges = silencesOf(
    run,
    claims.filter(({ isEphemeral }) => isEphemeral),
  );
  const spans = withOrphan(run, lockSpans(run, claims), claims.at(-1)!);
  return { id: 'lock', name: 'The lock', spans, wedges, arrows: watchArrows(run, 'lock') };
};

/** A znode that is never deleted is an orphan once its owner's code has returned. */
function withOrphan(run: RunView, spans: Span[], { participant, fromMs, toMs }: Holding): Span[] {
  const returned = actsOf(run.trace, 'returned', participant).at(-1);
  if (!returned || toMs < Infinity) return spans;
  const look = ground('waits', `${run.nameOf(participant)}’s, left behind`, 'left behind');
  return during(spans, [{ fromMs: Math.max(fromMs, returned.atMs), toMs }], { ...look, look: 'ghost' });
}

/** @returns a dot for each event. One with the same key as an earlier one is harm. */
export function onceEach(events: readonly { atMs: number; key: unknown }[]): Mark[] {
  return events.map(({ atMs, key }, index) => {
    const isFirst = events.findIndex((event) => event.key === key) === index;
    return { atMs, look: 'dot', tone: isFirst ? 'holds' : 'harm' };
  });
}

/** The bank's charges for these orders, with its requests and its lost answers. @param counts `charges`. */
export function chargedOrders(name: string, counts: string, orders: readonly unknown[]): LaneOf {
  return (run) => {
    const made = chargesOf(run.trace).filter(({ order }) => orders.includes(order));
    return {
      id: 'bank',
      name,
      counts,
      spans: [{ ...blank, fromMs: 0, toMs: Infinity }],
      marks: made.map(chargeDot),
      arrows: arrowsOf(run, 'bank', ({ sent, arrivedMs }) => {
        if (sent.to === 'bank/statement') return { tone: 'done', label: 'asks' };
        const isPrompt = arrivedMs !== null && arrivedMs - sent.atMs < noticeableMs;
        return sent.to === 'bank/api' || !isPrompt ? {} : undefined;
      }),
    };
  };
}
