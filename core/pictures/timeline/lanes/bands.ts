import type { Band } from '../timeline.ts';
import { breakerOf, periodsIn } from '../../../analysis/facts/breaker.ts';
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import { intersect, joinIntervals } from '../../../analysis/facts/intervals.ts';
import { beliefsOf, noticeableMs } from '../../../analysis/facts/beliefs.ts';
import { excessesOf } from '../../../analysis/facts/gate/account.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import { isIn } from '../spans.ts';
import type { BandOf } from '../run-view.ts';

/**
 * Two of these believe at the same time that they hold what only one can have. The band shows harm from the first
 * harm within it that has a culprit.
 *
 * @param label `both think they hold it`; `short` where there is little room: `both claim it`. Either is followed by the overlap's length.
 * @param machine whose states tell what they believe.
 * @param leastMs a shorter overlap is left out, unless it does harm.
 */
export function bothHold(
  names: readonly string[],
  label: string,
  short: string,
  machine = 'lock',
  leastMs = noticeableMs,
): BandOf {
  return (_lanes, found, { trace, endMs }) => {
    const harmsMs = found.flatMap(({ atMs, culprit }) => (culprit === undefined ? [] : [atMs]));
    const beliefs = beliefsOf(trace, machine);
    const pairs = names.flatMap((name, at) => names.slice(at + 1).map((other): [string, string] => [name, other]));
    return pairs
      .flatMap((between) => {
        const overlaps = excessesOf(beliefs.filter(({ who }) => between.includes(who)));
        return bandsAt(intersect(overlaps, [{ fromMs: 0, toMs: endMs }]), { between, label, short }, harmsMs);
      })
      .filter(({ fromMs, toMs, harmsFromMs }) => toMs - fromMs >= leastMs || harmsFromMs !== undefined);
  };
}

/** @param harmsMs a band shows harm from the first of these instants within it. */
export function bandsAt(
  intervals: readonly Interval[],
  { between, ...labels }: Pick<Band, 'between' | 'label' | 'short'>,
  harmsMs: readonly number[],
): Band[] {
  return joinIntervals(intervals).map((interval) => {
    const harmsFromMs = harmsMs.find((atMs) => isIn([interval], atMs));
    return { between, ...interval, ...labels, ...(harmsFromMs !== undefined && { harmsFromMs }) };
  });
}

/** A band wherever one of the two lanes shows harm. */
export function harms(between: [string, string], label: string, short: string): BandOf {
  return (lanes) =>
    lanes
      .filter(({ id }) => between.includes(id))
      .flatMap(({ spans }) => spans.filter(({ tone }) => tone === 'harm'))
      .map(({ fromMs, toMs }) => ({ between, fromMs, toMs, harmsFromMs: fromMs, label, short }));
}

/** A closed breaker lets calls through to a service that hangs, so callers wait. */
export function waitsOn(between: [breaker: string, service: string], label = 'callers wait'): BandOf {
  return (lanes, _harms, { trace }) => {
    const moves = breakerOf(trace)?.moves;
    const silent = lanes.find(({ id }) => id === between[1])?.spans.filter(({ look }) => look === 'silent') ?? [];
    const waits = moves ? intersect(periodsIn('closed', moves), silent) : [];
    const startsMs = waits.map(({ fromMs }) => fromMs);
    return bandsAt(waits, { between, label }, startsMs);
  };
}

/** The network is down between a client and ZooKeeper. @param between the lanes that can’t reach each other. */
export function outage(who: string, between: [string, string]): BandOf {
  return (_lanes, _harms, run) =>
    faultIntervals(run.trace, 'partition', who).map((stretch): Band => {
      return { between, ...stretch, tone: 'doubtful', label: 'network down', short: 'no network' };
    });
}

/** A lock that is free for less than this is just being handed over. */
const soonMs = 500;

/** A client waits while no client works under the lock. That is harm if it lasts to the end of the timeline. */
export function nobodyGetsIt(between: [string, string], label: string, short: string): BandOf {
  return (lanes, _harms, { endMs }) => {
    const all = lanes.flatMap(({ spans }) => spans);
    const held = all.filter(({ look, tone }) => look === 'bar' && tone === 'holds');
    const waits = all.filter(({ look, tone }) => (look === 'thin' || look === 'hatched') && tone === 'waits');
    return held.flatMap(({ toMs: fromMs }): Band[] => {
      if (!waits.some((wait) => wait.fromMs < fromMs && wait.toMs > fromMs + soonMs)) return [];
      const toMs = Math.min(endMs, ...held.filter((span) => span.fromMs >= fromMs).map((span) => span.fromMs));
      if (toMs - fromMs < soonMs) return [];
      return [{ between, fromMs, toMs, label, short, ...(toMs === endMs && { harmsFromMs: fromMs }) }];
    });
  };
}
