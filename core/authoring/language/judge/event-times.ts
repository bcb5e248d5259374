/** Maps the events that a text can name to the facts of a run. */

import { breakerOf, breakerSteps, type BreakerPosition, periodsIn } from '../../../analysis/facts/breaker.ts';
import { faultIntervals, faultRecordsOf } from '../../../analysis/facts/faults.ts';
import { type Holding, listingsOf, holdingsOf } from '../../../analysis/facts/holdings.ts';
import { joinIntervals, indexAfter, intersect } from '../../../analysis/facts/intervals.ts';
import { beliefsOf, lapsesOf } from '../../../analysis/facts/beliefs.ts';
import { throttlesOf } from '../../../analysis/facts/overload.ts';
import { expiriesOf } from '../../../analysis/facts/sessions.ts';
import { type Interval, effectsIn, stepsOf, type Step } from '../../../analysis/facts/steps.ts';
import { type ResourceWrite, writesOf } from '../../../analysis/facts/writes.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import type { Setup } from '../build/setup.ts';
import type { ScriptEvent } from '../parse/events.ts';
import { callsMade, recoveryOf } from './overload.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Trace, Typed } from '../../../trace/record.ts';

/** `who` is set for an event of `somebody`. */
export interface EventTime extends Interval {
  who?: string;
}

/** Notifications always take a moment, so a shorter gap or false belief is ignored. */
export const momentMs = 100;

export const wholeRun: Interval = { fromMs: 0, toMs: Infinity };

/** @returns when an event happened or a state held, according to the authority on it, not to what an actor believes. */
export function timesOf(event: ScriptEvent, run: RunView, setup: Setup): EventTime[] {
  const { who, count, isAgain, does, isState } = event;
  if (count) return timesTogether(event, run, setup);
  if (who === 'somebody')
    return (setup.sources ? groupIn(setup) : setup.names)
      .flatMap((name) => timesOf({ ...event, who: name }, run, setup).map((time) => ({ ...time, who: name })))
      .sort((a, b) => a.fromMs - b.fromMs);
  const all = allTimesOf(event, run, setup);
  // A breaker starts closed, so the first time that it closes is already “again”.
  return isAgain && (does !== 'close' || isState) ? all.slice(1) : all;
}

/** The name of the service that is called or paid, if there is one. */
export function calledName({ partitionable, served }: Setup): string | undefined {
  return partitionable ?? (served === undefined ? undefined : participantOf(served));
}

export function hasBreaker({ actors }: Setup): boolean {
  return 'breaker/breaker' in actors;
}

/** The participants, without a called service and its breaker. */
export function clientsIn(setup: Setup): string[] {
  return setup.names.filter((name) => name !== calledName(setup) && !(hasBreaker(setup) && name === 'breaker'));
}

/** Those whom `everybody` means. */
export function groupIn(setup: Setup): string[] {
  return setup.sources?.map(participantOf) ?? clientsIn(setup);
}

/** When this many participants are in a state at once or, for an instantaneous event, when this many have done it. */
function timesTogether({ count: range, ...event }: ScriptEvent, run: RunView, setup: Setup): Interval[] {
  const { least, most } = range!;
  const times = groupIn(setup).map((who) => {
    const own = timesOf({ ...event, who }, run, setup);
    return event.isState ? own : own.slice(0, 1).map(({ fromMs }) => ({ fromMs, toMs: Infinity }));
  });
  const edges = times.flat().flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const instants = [...new Set([0, ...edges])].filter((atMs) => atMs <= run.endMs).sort((a, b) => a - b);
  const matching = instants.flatMap((fromMs, at) => {
    const count = times.filter((own) => isIn(own, fromMs)).length;
    const isInRange = count >= (least === Infinity ? times.length : least) && count <= most;
    return isInRange ? [{ fromMs, toMs: instants[at + 1] ?? Infinity }] : [];
  });
  return joinIntervals(matching);
}

function allTimesOf(
  { who, does, path, isState, lasts, longerThanMs = 0 }: ScriptEvent,
  run: RunView,
  setup: Setup,
): Interval[] {
  const { trace } = run;
  const instants = (events: readonly { atMs: number }[]) => events.map(({ atMs }) => ({ fromMs: atMs, toMs: atMs }));
  const isOwn = ({ participant }: Holding) => participant === who;
  if ((does === 'succeed' || does === 'giveUp') && setup.sources && groupIn(setup).includes(who)) {
    const ended = callsMade(run, setup, who).filter(
      ({ result }) => result === (does === 'succeed' ? 'answered' : 'failed'),
    );
    return instants(ended.map(({ toMs }) => ({ atMs: toMs })).sort((a, b) => a.atMs - b.atMs));
  }
  switch (does) {
    case 'throttle':
      return instants(throttlesOf(trace).filter(({ call }) => participantOf(call) === who));
    case 'wait': {
      const long = callsMade(run, setup, who).filter(({ fromMs, toMs }) => toMs - fromMs > longerThanMs + 0.0005);
      return long.map(({ fromMs, toMs }) => ({ fromMs: fromMs + longerThanMs, toMs }));
    }
    case 'recover': {
      const { atMs } = recoveryOf(run, setup);
      return instants(atMs === undefined ? [] : [{ atMs }]);
    }
    case 'hold':
    case 'lead': {
      const granted = holdersOf(run, setup, path);
      const holdings = does === 'lead' ? termsServed(granted, run, setup) : granted;
      return who === 'nobody' ? freeTimes(holdings) : holdings.filter(isOwn);
    }
    case 'write':
    case 'refuse': {
      const own = writesIn(run, setup).filter((write) => write.who === who && write.isAccepted === (does === 'write'));
      const held = path === undefined ? undefined : holdersOf(run, setup, path).filter(isOwn);
      return instants(held ? own.filter(({ atMs }) => isIn(held, atMs)) : own);
    }
    case 'expire':
      return instants(expiriesOf(trace).flatMap((expiry) => (expiry.who === who ? [expiry.record] : [])));
    case 'giveUp':
      return instants([...effectsIn(lockStepsOf(trace, who), 'failed'), ...callsSettled(trace, who, false)]);
    case 'succeed':
      return instants(callsSettled(trace, who, true));
    case 'letGo':
    case 'lose':
      return instants(endsOfHoldings(who, run, setup).filter(({ how }) => how === does));
    case 'done': {
      const jobs = jobsDone(run, setup).filter((job) => job.who === who);
      return jobs
        .slice((setup.rounds?.[who] ?? 1) - 1)
        .map(({ atMs }) => ({ fromMs: atMs, toMs: isState ? Infinity : atMs }));
    }
    case 'findable':
      return listingsOf(trace).filter(isOwn);
    case 'missing':
      return missingTimes(who, run, setup);
    case 'open':
    case 'close':
      return breakerTimes(trace, does === 'open' ? 'open' : 'closed', isState, lasts);
    case 'charge':
      return instants(effectsIn(stepsOf(trace, `${who}/charges`), 'charged'));
  }
}

/** Who holds the lock or a permit, according to the grantor, in order. What is held when the run ends has no end. */
export function holdersOf(run: RunView, { permits, holdings }: Setup, path?: string): Holding[] {
  const all = holdings?.({ ...run, endMs: Infinity }, path) ?? holdingsOf(run.trace, Infinity, { permits });
  return all.toSorted((a, b) => a.fromMs - b.fromMs);
}

export function writesIn({ trace }: RunView, { written }: Setup): ResourceWrite[] {
  return written ? writesOf(trace, written.address) : [];
}

/** The accepted writes by participants that didn't hold the lock at that time. */
export function strayWrites(run: RunView, setup: Setup): ResourceWrite[] {
  const holdings = holdersOf(run, setup);
  const holds = ({ who, atMs }: ResourceWrite) =>
    holdings.some(({ participant, fromMs, toMs }) => participant === who && fromMs <= atMs && atMs <= toMs);
  return writesIn(run, setup).filter((write) => write.isAccepted && !holds(write));
}

/** @returns for each participant, the first time within `part` that it believes it holds what it has lost. */
export function falseBeliefs(run: RunView, setup: Setup, part = wholeRun): (Interval & { who: string })[] {
  const { trace, endMs } = run;
  const machine = setup.believer ?? setup.holds;
  if (machine === undefined) return [];
  const beliefs = beliefsOf(trace, machine);
  const holdings = setup.holds === 'registrar' ? listingsOf(trace) : holdersOf(run, setup);
  const counts = ({ fromMs, toMs }: Interval) =>
    Math.min(toMs, endMs) - fromMs > momentMs && fromMs < part.toMs && toMs > part.fromMs;
  return setup.names.flatMap((who) => {
    const own = joinIntervals(beliefs.filter((belief) => belief.who === who));
    const first = intersect(own, lapsesOf(trace, who, holdings)).find(counts);
    return first ? [{ who, ...first }] : [];
  });
}

/** The parts of the terms in which their leaders lead. One that has stopped leads nobody, although the service may still name it. */
function termsServed(terms: readonly Holding[], { trace }: RunView, setup: Setup): Holding[] {
  const beliefs = setup.holds === 'election' ? beliefsOf(trace, setup.believer ?? 'election') : [];
  return terms.flatMap((granted) => {
    const term = untilKilled(granted, trace);
    const own = intersect(joinIntervals(beliefs.filter(({ who }) => who === term.participant)), [term]);
    if (own.length === 0) return term.fromMs < term.toMs ? [term] : [];
    // A leader learns of its term a moment late, and stops a moment before it lets go.
    return own.map(({ fromMs, toMs }, at) => ({
      ...term,
      fromMs: at === 0 ? term.fromMs : fromMs,
      toMs: term.toMs - toMs <= momentMs ? term.toMs : toMs,
    }));
  });
}

interface HoldingEnd {
  atMs: number;
  how: 'letGo' | 'lose';
}

/** When and how a participant's holdings end. A client that gives its lock up has lost it, even if the service still names it. */
function endsOfHoldings(who: string, run: RunView, setup: Setup): HoldingEnd[] {
  const steps = lockStepsOf(run.trace, who);
  const releases = steps.filter(
    ({ event, to }) => event.type === 'release' || (event.type === 'terminate' && to === 'releasing'),
  );
  const losses = effectsIn(steps, 'lost');
  return holdersOf(run, setup)
    .filter(({ participant }) => participant === who)
    .flatMap((holding): HoldingEnd[] => {
      const [release, loss] = [firstWithin(releases, holding), firstWithin(losses, holding)];
      if (loss && loss.atMs <= (release?.atMs ?? Infinity)) return [{ atMs: loss.atMs, how: 'lose' }];
      // Releasing a lock that is already gone counts as losing it.
      if (release) return [{ atMs: holding.toMs === Infinity ? release.atMs : holding.toMs, how: 'letGo' }];
      return holding.toMs < Infinity ? [{ atMs: holding.toMs, how: 'lose' }] : [];
    });
}

/** @param events in order of time. */
function firstWithin<T extends { atMs: number }>(events: readonly T[], { fromMs, toMs }: Holding): T | undefined {
  let index = indexAfter(events, fromMs, ({ atMs }) => atMs);
  while (events[index - 1]?.atMs === fromMs) index--;
  const event = events[index];
  return event && event.atMs <= toMs ? event : undefined;
}

/** A dead leader doesn't lead, although its znode stays until its session ends. */
function untilKilled(term: Holding, trace: Trace): Holding {
  const death = faultIntervals(trace, 'kill', term.participant).find(({ toMs }) => toMs > term.fromMs);
  return { ...term, toMs: Math.max(term.fromMs, Math.min(term.toMs, death?.fromMs ?? Infinity)) };
}

/** A participant with several locks has a machine for each. */
function lockStepsOf(trace: Trace, who: string): Step[] {
  return stepsOf(trace).filter(({ actor }) => actor === `${who}/lock` || actor.startsWith(`${who}/lock-`));
}

/** When the caller learned that a call succeeded; or that it failed, or left without an answer. */
function callsSettled(trace: Trace, who: string, succeeded: boolean): { atMs: number }[] {
  // Callers behind a breaker get no answer in the trace, but the id of a call begins with its caller's address.
  const isOwn = (call: string) => participantOf(call) === who;
  if (stepsOf(trace, `${who}/client`).length > 0 && breakerOf(trace))
    return breakerSteps(trace).filter(
      ({ ended, rejected }) => (ended?.ok === succeeded && isOwn(ended.call)) || (!succeeded && rejected.some(isOwn)),
    );
  const matches = (message: Typed) =>
    message.type === 'settled' && textOf(message['outcome'], 'type') === (succeeded ? 'succeeded' : 'failed');
  const periodic = ['calls', 'client'].flatMap((machine) => stepsOf(trace, `${who}/${machine}`));
  if (periodic.length > 0) return periodic.filter(({ event }) => matches(event));
  const retries = stepsOf(trace, `${who}/retry`);
  if (retries.length > 0) return effectsIn(retries, 'settled').filter(({ effect }) => matches(effect));
  // Only the end of the wait counts: an answer that comes later reaches nobody.
  return stepsOf(trace, `${who}/asker`).filter(
    ({ from, to }) => from === 'waiting' && to !== from && (to === 'answered') === succeeded,
  );
}

/** A service isn't missing while it starts up, unless a fault gets in before its entry does. */
function missingTimes(who: string, { trace }: RunView, { starts }: Setup): Interval[] {
  const listings = listingsOf(trace).filter(({ participant }) => participant === who);
  const [startMs, listedMs] = [starts[who] ?? 0, listings[0]?.fromMs ?? Infinity];
  const isHeldUp = listedMs - startMs > 1000 && faultRecordsOf(trace).some(({ atMs }) => atMs < listedMs);
  return [...(isHeldUp ? [{ fromMs: startMs, toMs: listedMs }] : []), ...gapsAfter(listings)];
}

function gapsAfter(intervals: readonly Interval[]): Interval[] {
  return intervals
    .map(({ toMs }, at) => ({ fromMs: toMs, toMs: intervals[at + 1]?.fromMs ?? Infinity }))
    .filter(({ fromMs, toMs }) => fromMs < toMs);
}

/** When the lock had no holder. @param holdings in order; with permits they overlap. */
function freeTimes(holdings: readonly Interval[]): Interval[] {
  const free: Interval[] = [];
  let fromMs = 0;
  for (const holding of [...holdings, { fromMs: Infinity, toMs: Infinity }]) {
    if (holding.fromMs - fromMs > momentMs) free.push({ fromMs, toMs: holding.fromMs });
    fromMs = Math.max(fromMs, holding.toMs);
  }
  return free;
}

/**
 * @param isState whether the position in which it starts counts.
 * @param lasts whether it counts as open until it closes, through any half-open periods.
 */
function breakerTimes(trace: Trace, position: BreakerPosition, isState = false, lasts = false): Interval[] {
  const all = breakerOf(trace)?.moves ?? [];
  const moves = lasts ? all.filter(({ from, to }) => to === 'closed' || (to === 'open' && from === 'closed')) : all;
  const startsThere = (moves[0]?.from ?? 'closed') === position;
  return periodsIn(position, moves).slice(startsThere && !isState ? 1 : 0);
}

/** Who finished a round of work, and when, in order. */
export function jobsDone(run: RunView, { jobs }: Setup): { who: string; atMs: number }[] {
  return (jobs?.(run) ?? []).sort((a, b) => a.atMs - b.atMs);
}

/** When a participant is working, with the lock or without. A pause counts, since the work continues after it. */
export function atWork({ trace }: RunView, who: string): Interval[] {
  const periods: Interval[] = [];
  for (const { atMs, to } of ['caller', 'errand', 'gate'].flatMap((machine) => stepsOf(trace, `${who}/${machine}`))) {
    const [last, works] = [periods.at(-1), /^(?:calling|working|reading|writing|hanging)/.test(to)];
    if (works && last?.toMs !== Infinity) periods.push({ fromMs: atMs, toMs: Infinity });
    else if (!works && last?.toMs === Infinity) last.toMs = atMs;
  }
  const kills = faultIntervals(trace, 'kill', who);
  return periods.map((period) => ({
    ...period,
    toMs: kills.find(({ fromMs }) => isIn([period], fromMs))?.fromMs ?? period.toMs,
  }));
}
