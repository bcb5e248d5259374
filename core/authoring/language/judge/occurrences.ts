/** Maps what a text can count, such as `late writes` or `holders`, to the facts of a run. */

import { displayName } from '../build/naming.ts';
import { describeLateWrite } from '../../../analysis/check/writes-in-order.ts';
import { breakerOf } from '../../../analysis/facts/breaker.ts';
import { attemptsAt, requestsIn, isAnswered } from '../../../analysis/facts/calls.ts';
import type { Holding } from '../../../analysis/facts/holdings.ts';
import { callOutcomes, throttlesOf } from '../../../analysis/facts/overload.ts';
import { intersect } from '../../../analysis/facts/intervals.ts';
import { type Interval, stepsOf, type Step } from '../../../analysis/facts/steps.ts';
import { isLate, type ResourceWrite } from '../../../analysis/facts/writes.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import { type Setup } from '../build/setup.ts';
import { wholeRun, writesIn, strayWrites, falseBeliefs, timesOf, holdersOf, atWork, jobsDone } from './event-times.ts';
import { strayCalls } from './gated-calls.ts';
import { heldThing, resourceName, describeWriting, isNamedStore } from './wording.ts';
import type { Counter } from '../parse/events.ts';
import { formatList } from '../../../text/sentence.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Trace } from '../../../trace/record.ts';

interface Occurrence {
  atMs: number;
  /** For something that lasts. */
  toMs?: number;
  /** A sentence without its full stop. */
  says: string;
  step?: Step;
  culprit?: string;
}

/** @returns the occurrences of a counter, in order. A tally counts as one. */
export function occurrences({ id }: Pick<Counter, 'id'>, run: RunView, setup: Setup, part = wholeRun): Occurrence[] {
  const tally = tallyOf(id, run, setup);
  if (tally) return tally.count > 0 ? [{ atMs: tally.atMs ?? 0, says: tally.says }] : [];
  const { trace, nameOf } = run;
  const resource = resourceName(setup);
  const what = resource === undefined ? '' : ` ${resource}`;
  const writes = (isAccepted: boolean) => writesIn(run, setup).filter((write) => write.isAccepted === isAccepted);
  const described = (some: readonly { atMs: number; who: string }[], predicate: string) =>
    some.map(({ atMs, who }) => ({ atMs, says: `${nameOf(who)} ${predicate}` }));
  switch (id) {
    case 'write':
      return described(writes(true), describeWriting(setup));
    case 'lateWrite':
      return lateWrites(writes(true), run, setup);
    case 'lostUpdate':
      return writes(true).flatMap(({ atMs, who, overwrites, step }) => {
        if (!overwrites) return [];
        const read = `read${what} at ${run.instant(overwrites.readMs)}`;
        const lost = `${nameOf(overwrites.who)}’s write of ${run.instant(overwrites.atMs)}`;
        return [{ atMs, step, culprit: who, says: `${nameOf(who)}, who ${read}, overwrites ${lost}` }];
      });
    case 'refusedWrite':
      return described(writes(false), 'is refused, since the token is too old');
    case 'strayWrite':
      return described(strayWrites(run, setup), `${describeWriting(setup)} without ${heldThing(setup)}`);
    case 'strayCall':
      return described(strayCalls(run, setup), `calls without ${heldThing(setup)}`);
    case 'falseHolder':
    case 'falseLeader':
      return falseBeliefs(run, setup, part).map(({ who, fromMs, toMs }) => {
        const lost = id === 'falseLeader' ? 'no longer leads' : `has lost ${heldThing(setup)}`;
        return { atMs: fromMs, toMs, culprit: who, says: `${nameOf(who)} ${lost} and doesn’t know it` };
      });
    case 'charge': {
      const who = participantOf(setup.served ?? '');
      const charges = timesOf({ who, does: 'charge' }, run, setup);
      return charges.map(({ fromMs }) => ({ atMs: fromMs, says: `${displayName(who, setup.naming)} charges` }));
    }
    case 'call':
      return attemptsAt(trace, setup.served).map(({ atMs }) => ({ atMs, says: 'a call comes' }));
    case 'deadlock':
      return (setup.deadlocks?.(run) ?? []).map((deadlock) => ({ ...deadlock, toMs: Infinity }));
    case 'refusedCall':
      return (breakerOf(trace)?.rejectedMs ?? []).map((atMs) => ({ atMs, says: 'the breaker refuses a call' }));
    case 'throttledCall':
      return throttlesOf(trace).map(({ atMs, call }) => ({
        atMs,
        says: `${nameOf(participantOf(call))} is throttled`,
      }));
    default:
      return [];
  }
}

function lateWrites(accepted: readonly ResourceWrite[], run: RunView, setup: Setup): Occurrence[] {
  const store = resourceName(setup);
  return accepted.filter(isLate).map(({ atMs, who, lateAfter, step }) => {
    const name = run.nameOf(who);
    const victim = run.nameOf(lateAfter);
    const says = isNamedStore(setup)
      ? `${name} overwrites ${victim}’s data in ${store}`
      : describeLateWrite(name, victim, store);
    return { atMs, step, culprit: who, says };
  });
}

/** A write without the lock isn't late if no other holder has written yet, but that is luck. */
export function nearMiss({ id }: Counter, run: RunView, setup: Setup): Occurrence | undefined {
  if (id !== 'lateWrite') return undefined;
  const isUnfenced = setup.holds === 'lock' && writesIn(run, setup).every(({ isAccepted }) => isAccepted);
  const [stray] = isUnfenced ? occurrences({ id: 'strayWrite' }, run, setup) : writesOfReplacedLeaders(run, setup);
  return stray && { ...stray, says: `${stray.says}, at ${run.instant(stray.atMs)}, but overwrites nothing newer.` };
}

function writesOfReplacedLeaders(run: RunView, setup: Setup): Occurrence[] {
  if (setup.holds !== 'election') return [];
  const terms = holdersOf(run, setup);
  return writesIn(run, setup)
    .filter(
      ({ atMs, who, isAccepted }) => isAccepted && terms.findLast(({ fromMs }) => fromMs <= atMs)?.participant !== who,
    )
    .map(({ atMs, who }) => ({ atMs, says: `${run.nameOf(who)} ${describeWriting(setup)} after losing the lead` }));
}

/** Why a counter is 0, or what happened instead: `: Ana is refused at 22 s`. */
export function whyNone({ id }: Counter, run: RunView, setup: Setup): string {
  const why = id === 'deadlock' ? setup.noDeadlock?.(run) : undefined;
  if (why !== undefined) return `: ${why}`;
  const writes = writesIn(run, setup);
  const refused = writes.find(({ isAccepted }) => !isAccepted);
  if (id !== 'lateWrite' && id !== 'strayWrite') return '';
  if (writes.length === 0) return ': nobody writes at all';
  if (refused) return `: ${run.nameOf(refused.who)} is refused at ${run.instant(refused.atMs)}`;
  const firsts = writes.filter(({ who }, at) => writes.findIndex((write) => write.who === who) === at);
  return `: ${whoAndWhen(firsts.slice(0, 3), run, ' writes')}`;
}

/** `Ana writes at 3 s, Bo at 6 s`. @param verb follows the first name. */
export function whoAndWhen(events: readonly { who: string; atMs: number }[], run: RunView, verb = ''): string {
  return events
    .map(({ who, atMs }, at) => `${run.nameOf(who)}${at === 0 ? verb : ''} at ${run.instant(atMs)}`)
    .join(', ');
}

/** A count with its explanation, for a counter that isn't a list of events. */
export interface ExplainedCount {
  count: number;
  /** A sentence without its full stop. */
  says: string;
  atMs?: number;
  /** The count would be higher if it went by what the participants believe. */
  isClose?: boolean;
  /** A whole sentence that qualifies `says`. */
  remark?: string;
  /** There was nothing to count. */
  isVacuous?: boolean;
}

const tallies: Partial<Record<Counter['id'], (run: RunView, setup: Setup, part: Interval) => ExplainedCount>> = {
  holder: holdersAtOnce,
  leader: holdersAtOnce,
  worker: workersAtOnce,
  job: jobs,
  failedCall: failedCalls,
};

/** @returns undefined for a counter of single events. @param part of the run that counts. */
export function tallyOf(id: Counter['id'], run: RunView, setup: Setup, part = wholeRun): ExplainedCount | undefined {
  return tallies[id]?.(run, setup, part);
}

/** The most holders of one lock at the same time, according to the grantor. */
function holdersAtOnce(run: RunView, setup: Setup, part: Interval): ExplainedCount {
  const { paths = [], permits, holds } = setup;
  const { nameOf } = run;
  const has = holds === 'election' ? 'leads' : permits > 1 ? 'has a permit' : 'has the lock';
  const most = (paths.length > 1 ? paths : [undefined])
    .map((path) => mostAtOnce(holdersOf(run, setup, path), part))
    .reduce((a, b) => (b.length > a.length ? b : a));
  const atMs = most.at(-1)?.fromMs;
  if (atMs === undefined) return { count: 0, says: `nobody ever ${has}` };
  if (most.length > 1) {
    const all = most.map(({ participant }) => nameOf(participant));
    const have = holds === 'election' ? 'lead' : permits > 1 ? 'have a permit' : 'have the lock';
    const who = all.length > 3 ? `${all.length}, from ${all[0]} to ${all.at(-1)},` : formatList(all);
    return { count: most.length, says: `${who} ${have} at ${run.instant(atMs)}`, atMs };
  }
  const isInPart = (interval: Interval) => intersect([interval], [part]).length > 0;
  const holdings = holdersOf(run, setup).filter(isInPart);
  const since = ({ fromMs }: Holding) => `from ${run.instant(fromMs)}`;
  const mistaken = falseBeliefs(run, setup).find(isInPart);
  if (mistaken) {
    const { who, fromMs } = mistaken;
    const next = holdings.find((holding) => holding.fromMs >= fromMs - 1000 && holding.participant !== who);
    const truth = next ? `only ${nameOf(next.participant)} ${has} ${since(next)} on` : `nobody else ${has}`;
    const says = `${truth}: ${nameOf(who)} has lost it and doesn’t know that`;
    return { count: 1, says, atMs: fromMs, isClose: true };
  }
  const changes = holdings.filter(({ participant }, at) => participant !== holdings[at - 1]?.participant);
  const turns = changes.slice(0, 3).map((holding) => `${nameOf(holding.participant)} ${since(holding)}`);
  const [stray] = holds === 'lock' && setup.isGuarded !== false ? strayWrites(run, setup) : [];
  const says = `only one at a time ${has}: ${turns.join(', ')}`;
  if (!stray) return { count: 1, says, atMs };
  return { count: 1, says, atMs, isClose: true, remark: `But ${whoAndWhen([stray], run, ' writes without it')}.` };
}

function workersAtOnce(run: RunView, { names }: Setup, part: Interval): ExplainedCount {
  const periods = names.flatMap((participant) =>
    atWork(run, participant).map((period) => ({ ...period, participant })),
  );
  const most = mostAtOnce(periods, part);
  const atMs = most.at(-1)?.fromMs;
  if (atMs === undefined) return { count: 0, says: 'nobody is at work' };
  if (most.length === 1) return { count: 1, says: 'only one at a time is at work' };
  const who =
    most.length > 3 ? `${most.length} of them` : formatList(most.map(({ participant }) => run.nameOf(participant)));
  return { count: most.length, says: `${who} are at work at ${run.instant(atMs)}`, atMs };
}

function mostAtOnce(all: readonly Holding[], part: Interval): readonly Holding[] {
  const holdings = all.flatMap((holding) => intersect([holding], [part]).map((within) => ({ ...holding, ...within })));
  let current: Holding[] = [];
  let most = current;
  for (const holding of holdings.toSorted((a, b) => a.fromMs - b.fromMs)) {
    current = [...current.filter(({ toMs }) => toMs > holding.fromMs), holding];
    if (current.length > most.length) most = current;
  }
  return most;
}

function jobs(run: RunView, setup: Setup, part: Interval): ExplainedCount {
  const all = jobsDone(run, setup).filter(({ atMs }) => isIn([part], atMs));
  const [first] = all;
  if (!first) return { count: 0, says: 'nobody comes to the end of the work' };
  const more = all.length > 3 ? `, and ${all.length - 3} more` : '';
  const says = `${whoAndWhen(all.slice(0, 3), run, ' has done the work')}${more}`;
  return { count: all.length, says, atMs: first.atMs };
}

/** Calls that fail for their caller, or never end. Each counts at its end, or at its start if it has none. */
function failedCalls({ trace, instant }: RunView, setup: Setup, part: Interval): ExplainedCount {
  const made = callResultsOf(trace, setup).filter(({ atMs }) => isIn([part], atMs));
  const refused = made.filter(({ isRefused }) => isRefused);
  const failed = made.filter((call) => call.failed);
  if (made.length === 0) return { count: 0, says: 'no call is made', isVacuous: true };
  if (failed.length === 0)
    return { count: 0, says: made.length === 1 ? 'the call is answered' : `all ${made.length} calls are answered` };
  const atMs = Math.min(...failed.map((call) => call.atMs));
  const refusals = refused.length > 0 ? `; the breaker refuses ${refused.length} of them` : '';
  const fail =
    made.length === 1
      ? 'the call fails'
      : `${failed.length} of ${made.length} calls ${failed.length === 1 ? 'fails,' : 'fail, the first'}`;
  return { count: failed.length, says: `${fail} at ${instant(atMs)}${refusals}`, atMs };
}

interface CallResult {
  atMs: number;
  failed: boolean;
  /** The caller, unless only a breaker has seen the call. */
  who?: string;
  /** It never ends. */
  isOpen?: boolean;
  /** A breaker turns it away. */
  isRefused?: boolean;
}

export function callResultsOf(trace: Trace, { names, sources }: Setup): CallResult[] {
  // Where callers may retry, a breaker sees tries, not calls.
  if (sources) return endedCalls(trace, sources);
  const breaker = breakerOf(trace);
  if (!breaker) return names.flatMap((who) => callResults(trace, who));
  return [
    ...breaker.calls.map(({ atMs, endedMs, ok }) => ({ atMs: endedMs ?? atMs, failed: !ok, isOpen: endedMs === null })),
    ...breaker.rejectedMs.map((atMs) => ({ atMs, failed: true, isRefused: true })),
  ];
}

function endedCalls(trace: Trace, sources: readonly string[]): CallResult[] {
  return callOutcomes(trace, sources)
    .filter(({ result }) => result !== 'pending')
    .map(({ who, fromMs, toMs, result }) => ({
      who,
      atMs: toMs < Infinity ? toMs : fromMs,
      failed: result !== 'answered',
      isOpen: toMs === Infinity,
    }));
}

/** A call also fails if its caller leaves without the answer. */
function callResults(trace: Trace, who: string): CallResult[] {
  const asker = stepsOf(trace, `${who}/asker`);
  const leftMs = asker.find(({ to }) => to === 'gone')?.atMs;
  return [...requestsIn(asker), ...requestsIn(stepsOf(trace, `${who}/calls`))].map((call) => ({
    who,
    atMs: leftMs ?? call.answer?.atMs ?? call.fromMs,
    failed: leftMs !== undefined || !isAnswered(call),
    isOpen: leftMs === undefined && !call.answer,
  }));
}
