/** Judges a run by the prices that the website and the shop accept. */
import { beliefsApart } from '../../core/analysis/check/mutual-exclusion.ts';
import { didNotHappen, type Finding } from '../../core/analysis/check/verdict.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { isComplete, stepsOf } from '../../core/analysis/facts/steps.ts';
import { checksTokens, isLate, type ResourceWrite, writesOf } from '../../core/analysis/facts/writes.ts';
import { isIn } from '../../core/pictures/timeline/spans.ts';
import { formatRoughDuration } from '../../core/text/duration.ts';
import type { Trace } from '../../core/trace/record.ts';
import { lateWriteHarms } from '../kit/outcome/locks.ts';
import { at, no, times, topic, who } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { luck } from '../kit/outcome/work.ts';

export const shops = ['website', 'shop'];

/** The orders that were obeyed. All recipients count together: once one has obeyed the new leader, none may obey the old. */
export const ordersIn = (trace: Trace): ResourceWrite[] =>
  writesOf(trace, ({ isAccepted, isAnnouncement }) => isAccepted && !isAnnouncement);

/** A client sends a heartbeat after a third of its session timeout. Measures how long two lead. */
export function brieflyTwo(trace: Trace): Finding {
  const found = beliefsApart('election')(trace);
  const { verdict, measured = 0 } = found;
  const isBrief = verdict === 'broken' && measured < trace.header.knobs['sessionTimeoutMs']! / 3;
  return isBrief ? { verdict: 'holds', measured, unit: 'ms' } : found;
}

/**
 * Once anybody has obeyed the new leader, nobody obeys the old one. Looks at who was elected when, so that it can tell where orders
 * have no numbers, too. Measures how many old orders were obeyed.
 */
export function ordersInTurn(trace: Trace): Finding {
  const orders = ordersIn(trace);
  const late = orders.filter(isLate);
  const found = { measured: late.length, expected: 0, unit: 'old orders' };
  const [first] = late;
  if (!first) return { verdict: isComplete(trace) && orders.length > 0 ? 'holds' : 'unknown', ...found };
  const why = `${first.step.actor} obeys ${first.who} after somebody has obeyed ${first.lateAfter}, who was elected later`;
  return { verdict: 'broken', why, records: late.map(({ step }) => step.seq), ...found };
}

/** Allows for the network's delay, and for the messages of a takeover. */
const slackMs = 1000;

/** The leader serves the receivers in turn, so each must have had a price in the run's last round. */
export function pricesKeepComing(trace: Trace): Finding {
  const roundMs = shops.length * trace.header.knobs['everyMs']! + slackMs;
  const endMs = trace.records.at(-1)?.atMs ?? 0;
  const recent = ordersIn(trace).filter(({ atMs }) => atMs >= endMs - roundMs);
  const neglected = shops.filter((shop) => !recent.some(({ step }) => step.actor === shop));
  if (neglected.length === 0) return { verdict: 'holds' };
  return didNotHappen(trace, `nobody sets the price of ${neglected.map(who).join(' or ')} any more`);
}

/** @returns the longest time after a price without another one, at whichever receiver. */
export function longestGapMs(trace: Trace): number {
  const endMs = trace.records.at(-1)?.atMs ?? 0;
  const orders = ordersIn(trace);
  return Math.max(0, ...orders.map(({ atMs }, index) => (orders[index + 1]?.atMs ?? endMs) - atMs));
}

/** Whether no old order was obeyed, although Ana was still giving orders at Bo's first price, and a receiver would have taken one. */
function isLucky(trace: Trace): boolean {
  const orders = ordersIn(trace);
  const first = orders.find((order) => order.who === 'bo' && order.turn >= 0);
  if (!first || orders.some(isLate)) return false;
  const { seq } = first.step;
  // A killed process takes no further step, so its last state says nothing.
  const isDead = isIn(faultIntervals(trace, 'kill', 'ana'), first.step.atMs);
  const isStillOrdering = !isDead && stepsOf(trace, 'ana/orders').findLast((step) => step.seq < seq)?.to === 'ordering';
  const isFenced = (shop: string) =>
    checksTokens(trace, shop) && writesOf(trace, shop).some((write) => write.who === 'bo' && write.step.seq <= seq);
  return isStillOrdering && !shops.every(isFenced);
}

export const oldOrders: OutcomeReader = (trace) => {
  const note = topic('old-order', 'Old leader obeyed');
  const late = ordersIn(trace).filter(isLate);
  const [first] = late;
  if (!first) return [no(trace, note)];
  const { atMs, actor } = first.step;
  const heading = `${who(actor)} still obeys ${who(first.who)} after ${who(first.lateAfter)} has taken over.`;
  return [
    note.harm(lateWriteHarms(late), `${times(late.length)}, ${late.length > 1 ? 'first ' : ''}${at(atMs)}`, heading),
  ];
};

export const luckyTiming: OutcomeReader = luck((trace) =>
  isLucky(trace) ? 'two lead at once, but nobody obeys Ana this time' : undefined,
);

/** Prices from several workers, none of whom had been elected. */
export const unelectedOrders: OutcomeReader = (trace) => {
  const unelected = ordersIn(trace).filter(({ turn }) => turn < 0);
  if (new Set(unelected.map((order) => order.who)).size < 2) return [];
  const heading = 'The workers overwrite each other’s prices until they elect a leader.';
  return [topic('unelected', 'Prices set without a leader')('open', times(unelected.length), heading)];
};

/** A failover with the usual session of 10 s takes less than this. */
export const longGapMs = 15_000;

/** A handover that is safe, but leaves the receivers without new prices for a long time. */
export const longGap: OutcomeReader = (trace) => {
  const gapMs = longestGapMs(trace);
  if (gapMs < longGapMs || pricesKeepComing(trace).verdict !== 'holds') return [];
  const length = formatRoughDuration(gapMs);
  const heading = `Nobody obeys an old leader, but no price is set for ${length}.`;
  return [topic('gap', 'Longest time without a price')('open', length, heading)];
};
