import { typedInstant } from '../parse/clock.ts';
import { displayName } from '../build/naming.ts';
import { formatList } from '../../../text/sentence.ts';
import { counted } from '../../../text/count.ts';
import { joinIntervals } from '../../../analysis/facts/intervals.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import { formatDuration } from '../../../text/duration.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { isIn } from '../../../pictures/timeline/spans.ts';
import { groupIn, holdersOf, timesOf, wholeRun, momentMs, writesIn, type EventTime } from './event-times.ts';
import type { ScriptEvent } from '../parse/events.ts';
import { occurrences, tallyOf, nearMiss, whyNone, whoAndWhen } from './occurrences.ts';
import {
  lateStart,
  formatNearLimit,
  upToTheEnd,
  describeEvent,
  formatInterval,
  formatIntervals,
  heldThing,
  inSentence,
} from './wording.ts';
import { describeUncounted } from './gated-calls.ts';
import { callsMade, describeWaits, recoveryOf } from './overload.ts';
import { rivalsIn, splitBrain, storyOfPermit } from './split-brain.ts';
import { callsTo } from '../../../analysis/facts/calls.ts';
import { throttlesOf } from '../../../analysis/facts/overload.ts';
import type { Setup } from '../build/setup.ts';
import type {
  Bound,
  Assertion,
  Expectation,
  CountAssertion,
  EventAssertion,
  FrequencyAssertion,
} from '../parse/script.ts';

/** Whether an expectation is met, and one sentence that explains it. */
export interface Judgement {
  holds: boolean;
  says: string;
  atMs?: number;
  /** When it turns out false, if that isn't `atMs`. */
  failsAtMs?: number | undefined;
  /** It holds only by luck, or fails only narrowly. */
  isClose?: boolean;
  /** The answer rests on something that happened, so a longer run wouldn't change it. */
  isWitnessed?: boolean;
  /** Nothing happened that it could be true or false of. */
  isVacuous?: boolean;
  /** The sentence names harm that the answer alone would hide. */
  hasWarning?: boolean;
  /** A sentence that `judge` appends to `says`, unless a warning takes its place. */
  remark?: string | undefined;
}

export function judge({ claim }: Pick<Expectation, 'claim'>, run: RunView, setup: Setup): Judgement {
  const plain = inPlainForm(claim);
  const first = judgementOf(plain, run, setup);
  const objection = first.holds && 'how' in claim ? objectionTo(claim, run, setup) : undefined;
  const { says, remark, ...judgement } = inViewOfCalls(objection ?? first, plain, run, setup);
  // “Not quite” has said it already.
  const part = judgement.isClose ? undefined : partOf(plain.bound, run, setup);
  const warning =
    part && splitBrain(plain, judgement.holds, plain.bound?.isUpTo ? { ...part, fromMs: 0 } : part, run, setup);
  if (warning === undefined) return { ...judgement, says: run.capitalize(remark ? `${says} ${remark}` : says) };
  return { ...judgement, says: `${run.capitalize(says)} ${warning}`, hasWarning: true };
}

/** A group's event, and `always closes`, are read as states. Such a claim also needs the event to happen at the time it names. */
function objectionTo({ event, how, bound }: EventAssertion, run: RunView, setup: Setup): Judgement | undefined {
  if (!bound || event.isState) return undefined;
  const isAtEnd = 'atMs' in bound.than && bound.than.atMs === Infinity;
  const least = event.count?.least ?? 0;
  if (how === 'never' && isAtEnd && event.who === 'somebody') {
    const all = ever({ ...event, who: 'everybody', count: { least: Infinity, most: Infinity } }, run, setup);
    return all.holds
      ? { holds: true, isVacuous: true, says: 'That happens earlier: name a period, as in “after 30 s”.' }
      : undefined;
  }
  if (bound.is === 'after' && least > 0 && least < Infinity) {
    const since = headcount({ event, how, bound }, run, setup);
    return since.holds ? undefined : since;
  }
  const needsEvent = how === 'always' ? event.does === 'close' : least === Infinity && bound.is === 'at' && !isAtEnd;
  const none =
    needsEvent &&
    judgementOf({ event: event.count ? alone(event, 'somebody') : event, how: 'never', bound }, run, setup);
  return none && none.holds ? { ...none, holds: false } : undefined;
}

/** Corrects a judgement for calls that are never made or never answered, and adds what was measured. */
function inViewOfCalls(judged: Judgement, claim: Assertion, run: RunView, setup: Setup): Judgement {
  const part = setup.partitionable && partOf(claim.bound, run, setup);
  if (!part) return judged;
  const vacuous = (says: string): Judgement => ({ ...judged, says, isVacuous: true });
  const isUnwitnessed = judged.holds && !judged.isWitnessed;
  if ('counter' in claim ? claim.counter.id === 'throttledCall' : claim.event.does === 'throttle') {
    const isCalled = callsTo(run.trace, setup.served).some(({ atMs }) => isIn([part], atMs));
    if (isUnwitnessed && !isCalled) return vacuous(`No call reaches the service${claim.bound ? ' in that time' : ''}.`);
    const isFirst = judged.atMs === throttlesOf(run.trace)[0]?.atMs;
    const remark = isFirst ? describeUncounted(run, setup) : undefined;
    return remark === undefined ? judged : { ...judged, remark };
  }
  if ('counter' in claim) return judged;
  const { who, does } = claim.event;
  if (does === 'recover') return inViewOfRecovery(judged, claim, run, setup);
  if (does !== 'wait' && !setup.sources) return judged;
  const calls = callsMade(run, setup, Object.hasOwn(setup.starts, who) ? who : undefined).filter(touches(part));
  if (does === 'wait')
    return calls.length > 0
      ? { ...judged, says: `${judged.says} ${describeWaits(calls)}` }
      : vacuous('No call is made in that time.');
  if (!judged.holds || (does !== 'succeed' && does !== 'giveUp')) return judged;
  const absentee = groupIn(setup).find(
    (name) => [name, 'everybody'].includes(who) && callsMade(run, setup, name).length === 0,
  );
  if (absentee !== undefined && isUnwitnessed) return vacuous(`${run.nameOf(absentee)} makes no call.`);
  // One answer makes `succeeds` true.
  if (does === 'succeed' && judged.isWitnessed && calls.some(({ result }) => result !== 'answered'))
    return { ...judged, says: `${judged.says} ${describeWaits(calls)}` };
  const lost = isUnwitnessed && calls.find(({ result }) => result === 'unanswered');
  if (!lost) return judged;
  const says = `${run.nameOf(lost.who)} calls at ${run.instant(lost.fromMs)}, and gets neither an answer nor an error.`;
  if (does === 'succeed' && 'how' in claim && claim.how === 'always') return { holds: false, says, atMs: lost.fromMs };
  return does === 'giveUp' ? vacuous(says) : judged;
}

function inViewOfRecovery(
  judged: Judgement,
  { event, bound }: EventAssertion | FrequencyAssertion,
  run: RunView,
  setup: Setup,
): Judgement {
  const { troubleMs, atMs, seenUntilMs, isDraining } = recoveryOf(run, setup);
  // A later failure would undo it.
  if (atMs !== undefined) return { ...judged, isWitnessed: false };
  if (troubleMs === undefined)
    return { ...judged, isVacuous: true, says: 'No call fails or is late, so there is nothing to recover from.' };
  const name = displayName(event.who, setup.naming);
  // A breaker in somebody's own code can fail calls to a healthy service.
  const subject = run.trace.header.ownCode ? `Calls to ${name} haven’t` : `${name} hasn’t`;
  const says = `${subject} recovered by ${run.instant(Math.max(troubleMs, seenUntilMs))}, which is as far as this run can tell.`;
  if (isDraining && !bound)
    return { ...judged, isVacuous: true, says: `${says} The queue is shrinking: name a later time with “before”.` };
  const limitMs = bound && limitOf(bound, run, setup);
  const isOpen = bound?.is === 'after' || (limitMs ?? 0) > Math.max(troubleMs, seenUntilMs);
  return { ...judged, says, ...(isOpen && { isVacuous: true }) };
}

/** `everybody never writes` means that nobody does, and `stays closed after 5 s` that it is always closed from then on. */
function inPlainForm(claim: Assertion): Assertion {
  if (!('how' in claim)) return claim;
  const { event, how, bound } = claim;
  if (how === 'never' && event.count?.least === Infinity) return { ...claim, event: alone(event, 'somebody') };
  if (how === 'ever' && event.lasts && bound && bound.is !== 'at') return { ...claim, how: 'always' };
  const isBreaker = event.does === 'open' || event.does === 'close';
  return how === 'always' && isBreaker ? { ...claim, event: { ...event, isState: true } } : claim;
}

function judgementOf(claim: Assertion, run: RunView, setup: Setup): Judgement {
  const { bound } = claim;
  if ('how' in claim && isHeadcount(claim)) return headcount(claim, run, setup);
  if ('how' in claim && (claim.how === 'ever' || bound?.is === 'at')) {
    const judged = bound ? inTime(claim.event, bound, run, setup) : ever(claim.event, run, setup);
    return claim.how === 'never' ? { ...judged, holds: !judged.holds } : judged;
  }
  const part = partOf(bound, run, setup);
  if (!part) return absent((bound!.than as { after: ScriptEvent }).after, run, setup);
  if ('counter' in claim) return judgeCount(claim, part, run, setup);
  if ('least' in claim) return often(claim, part, run, setup);
  if (claim.how === 'never') return never(claim, part, run, setup);
  return (claim.event.does in opposites ? everyTime : always)(claim, part, run, setup);
}

/** `at most 2 give up`, `3 succeed before 5 s`: an upper limit on how many do something, at once or in turn. */
function isHeadcount(claim: Assertion): boolean {
  if (!('how' in claim) || claim.how !== 'ever') return false;
  return claim.bound?.isUpTo ?? (claim.bound?.is === 'after' && claim.event.count?.least === 0);
}

/** Counts those who do it after the bound, or else up to it. */
function headcount({ event, bound }: EventAssertion, run: RunView, setup: Setup): Judgement {
  const { is, than } = bound!;
  const limitMs = 'atMs' in than ? than.atMs : limitOf(bound!, run, setup);
  if (limitMs === undefined) return absent((than as { after: ScriptEvent }).after, run, setup);
  const part = is === 'after' ? { fromMs: limitMs, toMs: Infinity } : { fromMs: 0, toMs: limitMs };
  const firsts = groupIn(setup)
    .flatMap((who) => timesOf(alone(event, who), run, setup).find(touches(part))?.fromMs ?? [])
    .sort((a, b) => a - b);
  const [count, range] = [firsts.length, event.count!];
  const when = limitMs === Infinity ? 'in all' : `${is === 'after' ? is : 'before'} ${run.instant(limitMs)}`;
  const { does } = describeEvent({ ...event, who: count === 0 ? 'nobody' : String(count) }, setup);
  const inTurn = count > 1 && (event.does === 'hold' || event.does === 'lead') ? ' at one time or another' : '';
  const last = count > 0 ? `, ${count > 1 ? 'the last of them ' : ''}at ${run.instant(firsts.at(-1)!)}` : '';
  return {
    holds: count >= range.least && count <= range.most,
    says: `${when}, ${inSentence(does, setup)}${inTurn}${last}.`,
    ...(count > 0 && { atMs: firsts[0]! }),
    failsAtMs: firsts[range.most] ?? part.toMs,
    isWitnessed: isSettled(count, range),
  };
}

/** @returns the part of the run that a bound selects; undefined if the event that it refers to never happens. */
function partOf(bound: Bound | undefined, run: RunView, setup: Setup): Interval | undefined {
  if (!bound) return wholeRun;
  const limitMs = limitOf(bound, run, setup);
  if (limitMs === undefined) return undefined;
  // Verdicts round their times, so “at 22 s” has to match what is shown as 22 s.
  if (bound.is === 'at') return { fromMs: limitMs - 500, toMs: limitMs + 500 };
  return { fromMs: bound.is === 'before' ? 0 : limitMs, toMs: bound.is === 'after' ? Infinity : limitMs };
}

function limitOf({ than }: Bound, run: RunView, setup: Setup): number | undefined {
  if ('after' in than) return timesOf(than.after, run, setup)[0]?.fromMs;
  return than.atMs === Infinity ? run.endMs : than.atMs;
}

const touches = (part: Interval) => (interval: Interval) =>
  interval.fromMs < part.toMs && (interval.toMs > part.fromMs || interval.fromMs >= part.fromMs);

/** @returns a sentence without its full stop. */
export function describeNever(event: ScriptEvent, run: RunView, setup: Setup): string {
  // For a group, name a member that never does it.
  const member =
    event.count?.least === Infinity
      ? groupIn(setup).find((who) => timesOf(alone(event, who), run, setup).length === 0)
      : undefined;
  const words = describeEvent(member === undefined ? event : alone(event, member), setup);
  // Not “gives up up to 20 s”.
  return words.never + upToTheEnd(run, event.does === 'giveUp' && !event.isAgain ? 'before' : 'up to');
}

/** An expectation fails because this event never happens. */
function absent(event: ScriptEvent, run: RunView, setup: Setup): Judgement {
  return { holds: false, says: `${describeNever(event, run, setup)}.` };
}

const alone = ({ count: _, ...event }: ScriptEvent, who: string): ScriptEvent => ({ ...event, who });

function ever(event: ScriptEvent, run: RunView, setup: Setup): Judgement {
  const [first] = timesOf(event, run, setup);
  if (!first) return absent(event, run, setup);
  // For these states, the length says more than the start.
  const isLong = event.isState && ['missing', 'findable', 'open'].includes(event.does);
  return { holds: true, isWitnessed: true, ...describeTime(event, first, isLong, run, setup) };
}

/** @param isLong whether to give the whole interval, or only its start. */
function describeTime(event: ScriptEvent, time: EventTime, isLong: boolean | undefined, run: RunView, setup: Setup) {
  const when = isLong ? formatInterval(time, run) : `at ${run.instant(time.fromMs)}`;
  return { says: `${describeEvent(whose(event, time), setup).does} ${when}.`, atMs: time.fromMs };
}

/** Replaces `somebody` with the participant that it turned out to be. */
const whose = (event: ScriptEvent, { who }: { who?: string }): ScriptEvent =>
  event.who === 'somebody' && who !== undefined ? { ...event, who } : event;

function never({ event, bound }: EventAssertion, part: Interval, run: RunView, setup: Setup): Judgement {
  const times = timesOf(event, run, setup);
  const precondition = event.does === 'close' ? 'open' : event.does === 'lose' ? 'hold' : undefined;
  // “Never closes” and “never loses the lock” don't hold vacuously.
  if (precondition && times.length === 0 && timesOf({ who: event.who, does: precondition }, run, setup).length === 0)
    return absent({ who: event.who, does: precondition }, run, setup);
  const found = times.find(touches(part));
  const isLong = part.fromMs > 0 && event.isState;
  if (found) return { holds: false, isWitnessed: true, ...describeTime(event, found, isLong, run, setup) };
  return { holds: true, ...describeNone(event, times, bound, part, run, setup) };
}

/** Says that an event doesn't happen in a part of the run, and when it does happen. @param times all of them, outside that part. */
function describeNone(
  event: ScriptEvent,
  times: readonly EventTime[],
  bound: Bound | undefined,
  part: Interval,
  run: RunView,
  setup: Setup,
): Pick<Judgement, 'says' | 'atMs'> {
  const nearest = times.at(part.fromMs > 0 ? -1 : 0);
  if (!nearest || !bound) return { says: `${describeNever(event, run, setup)}.` };
  const when = part.fromMs > 0 && event.isState ? formatInterval(nearest, run) : `at ${run.instant(nearest.fromMs)}`;
  const none = `${describeEvent(event, setup).never} ${bound.is} ${describeBound(bound, part, setup)}`;
  return { says: `${none}; the ${part.fromMs > 0 ? 'last' : 'first'} time is ${when}.`, atMs: nearest.fromMs };
}

const opposites: Partial<Record<ScriptEvent['does'], ScriptEvent['does']>> = { succeed: 'giveUp', giveUp: 'succeed' };

/** `web always succeeds`: it does at least once, and never fails. */
function everyTime(claim: EventAssertion, part: Interval, run: RunView, setup: Setup): Judgement {
  const { bound } = claim;
  const event = claim.event.count ? { ...alone(claim.event, 'somebody'), isState: false } : claim.event;
  const exception = never({ ...claim, event: { ...event, does: opposites[event.does]! } }, part, run, setup);
  if (!exception.holds) return exception;
  const times = timesOf(event, run, setup);
  const [first] = times.filter(touches(part));
  if (!first) return { holds: false, ...describeNone(event, times, bound, part, run, setup) };
  const { does } = describeEvent(claim.event, setup);
  return {
    holds: true,
    says: `${does} every time${bound ? ` ${bound.is} ${describeBound(bound, part, setup)}` : ''}.`,
    atMs: first.fromMs,
  };
}

/** Counts from the first time that the state holds, unless a bound says otherwise. Short handovers don't count as gaps. */
function always({ event, bound }: EventAssertion, part: Interval, run: RunView, setup: Setup): Judgement {
  const times = joinIntervals(timesOf(event, run, setup), momentMs);
  const [first] = times;
  if (!first) return absent(event, run, setup);
  const fromMs = bound?.is === 'after' ? part.fromMs : first.fromMs;
  const toMs = Math.min(part.toMs, run.endMs);
  // A state that begins only after the part is over never holds in it.
  const holds =
    fromMs < part.toMs && times.some((time) => time.fromMs <= fromMs && time.toMs >= Math.max(fromMs, toMs));
  const failsAtMs = times.find((time) => time.fromMs <= fromMs && time.toMs > fromMs)?.toMs;
  const { does } = describeEvent(event, setup);
  return {
    holds,
    says: `${does} ${holds ? '' : 'only '}${formatIntervals(times, failsAtMs ?? fromMs, run)}.`,
    atMs: fromMs,
    failsAtMs,
    isWitnessed: !holds,
  };
}

function often(
  { event, least, most, bound }: FrequencyAssertion,
  part: Interval,
  run: RunView,
  setup: Setup,
): Judgement {
  const anywhere = timesOf(event, run, setup);
  const times = anywhere.filter(touches(part));
  const [first] = times;
  const holds = times.length >= least && times.length <= most;
  if (!first) return { holds, ...describeNone(event, anywhere, bound, part, run, setup) };
  const all = times.slice(0, 3).map(({ fromMs }) => run.instant(fromMs));
  const more = times.length > 3 ? [counted(times.length - 3, 'more times')] : [];
  const failsAtMs = times[most]?.fromMs ?? part.toMs;
  const rest = times.length < least ? butNoMore(part, run) : '';
  return {
    holds,
    says: `${describeEvent(event, setup).does} at ${formatList([...all, ...more])}${rest}.`,
    atMs: first.fromMs,
    failsAtMs,
    isWitnessed: isSettled(times.length, { least, most }),
  };
}

/** A count that is too low may be so only because the run ends. */
function butNoMore(part: Interval, run: RunView): string {
  const end = part.toMs === Infinity ? upToTheEnd(run, 'up to') : '';
  return end && `, and no more${end}`;
}

/** Whether a count that can only grow has decided an expectation. */
function isSettled(count: number, { least, most }: { least: number; most: number }): boolean {
  return count > most || (count >= least && most === Infinity);
}

/** Judges an event that is expected before, after or at a time or another event. */
function inTime(event: ScriptEvent, bound: Bound, run: RunView, setup: Setup): Judgement {
  const { is, than } = bound;
  const times = timesOf(event, run, setup);
  const words = describeEvent(whose(event, times[0] ?? {}), setup);
  const limitMs = limitOf(bound, run, setup);
  if (is === 'at' && limitMs !== undefined) return atTime(event, limitMs, run, setup);
  // A breaker that starts closed only “closes” after it has been open.
  const startsClosed = is === 'before' && event.does === 'close' && times.length > 1 && times[0]!.fromMs === 0;
  const first = times[startsClosed ? 1 : 0]?.fromMs;
  if (first === undefined) return absent(event, run, setup);
  const other = 'after' in than ? than.after : undefined;
  if (limitMs === undefined) return absent(other!, run, setup);
  // A state that began earlier may still hold after the limit.
  const lasting = event.isState && is === 'after' ? times.find(({ toMs }) => toMs > limitMs) : undefined;
  if (lasting && first < limitMs)
    return { holds: true, isWitnessed: true, ...describeTime(event, lasting, true, run, setup) };
  if (event.isState && is === 'after' && !lasting && first < limitMs)
    return { holds: false, says: `${words.does} only ${formatIntervals(times, limitMs, run)}.`, atMs: first };
  const holds = is === 'before' ? first < limitMs : first >= limitMs;
  const apartMs = Math.round(Math.abs(first - limitMs));
  // Two writes this close together could have come in either order.
  const isClose = !holds && apartMs < 500 && event.does === 'write' && other?.does === 'write';
  let detail = '';
  if (isClose)
    detail = `, ${formatDuration(apartMs)} ${first < limitMs ? 'before' : 'after'} ${displayName(other.who, setup.naming)}`;
  else if (other) detail = `, and ${inSentence(describeEvent(other, setup).does, setup)} at ${run.instant(limitMs)}`;
  else if (!holds) detail = lateStart(event, first, limitMs, setup);
  const time = formatNearLimit(first, 'atMs' in than ? than.atMs : limitMs, setup);
  const isEarly = !holds && is === 'after';
  const says = `${words.does} ${isEarly && times.length > 1 ? 'for the first time ' : ''}at ${time}${detail}.`;
  return { holds, says, atMs: first, isWitnessed: true, ...(isClose && { isClose }) };
}

function atTime(event: ScriptEvent, atMs: number, run: RunView, setup: Setup): Judgement {
  const times = timesOf(event, run, setup);
  const covers = ({ fromMs, toMs }: Interval) => fromMs <= atMs && atMs <= toMs;
  // Verdicts round their times, so “at 22 s” has to match what is shown as 22 s.
  const matches = (time: Interval) => covers(time) || formatDuration(time.fromMs) === formatDuration(atMs);
  // Rounding must not make both `somebody` and `nobody` true. A fault strikes a microsecond after its time.
  const hasOpposite = ['somebody', 'nobody'].includes(event.who) && ['hold', 'lead'].includes(event.does);
  const nobody = { who: 'nobody', does: event.does, path: event.path };
  const isFree = hasOpposite && isIn(timesOf(nobody, run, setup), atMs + 0.001);
  const isRefuted = hasOpposite && isFree !== (event.who === 'nobody');
  // A count that has been passed by then doesn't match.
  const now = times.find((time) => !isRefuted && matches(time) && (!event.count || time.toMs > atMs));
  if (isRefuted && isFree && times.some(matches))
    return {
      holds: false,
      says: `${describeEvent(event, setup).never} at exactly ${typedInstant(atMs, setup)}.`,
      atMs,
    };
  const holder = event.who === 'nobody' && !now && holdersOf(run, setup, event.path).find(covers);
  if (holder) {
    const { does } = describeEvent({ ...event, who: holder.participant }, setup);
    return { holds: false, says: `${does} at ${run.instant(atMs)}.`, atMs };
  }
  if (!event.isState && (event.does === 'open' || event.does === 'close')) {
    if (times.length === 0) return { ...absent(event, run, setup), atMs };
    // `closes at 50 s` also holds if the breaker closed before then, so say when it did.
    const moves = (now ? [now] : times).map(({ fromMs }) => ({ fromMs, toMs: fromMs }));
    const happens = `${describeEvent(event, setup).does} ${now ? '' : 'only '}${formatIntervals(moves, atMs, run)}`;
    const isEarlier = now && now.fromMs < atMs && run.instant(now.fromMs) !== run.instant(atMs);
    const still = `, and is still ${event.does === 'open' ? 'open' : 'closed'} at ${run.instant(atMs)}`;
    return { holds: now !== undefined, says: `${happens}${isEarlier ? still : ''}.`, atMs };
  }
  const state = { ...event, isState: true };
  if (now && event.who === 'somebody') return { holds: true, ...describeTime(state, now, true, run, setup), atMs };
  const end = event.lasts && !now ? times.at(-1)?.toMs : undefined;
  if (end !== undefined)
    return {
      holds: false,
      says: `${displayName(event.who, setup.naming)} closes at ${run.instant(end)}.`,
      atMs: end,
    };
  if (times.length === 0) return { ...absent(state, run, setup), atMs };
  const intervals = `${now ? '' : 'only '}${formatIntervals(times, atMs, run)}`;
  return { holds: now !== undefined, says: `${describeEvent(state, setup).does} ${intervals}.`, atMs };
}

function judgeCount(claim: CountAssertion, part: Interval, run: RunView, setup: Setup): Judgement {
  const { least, most, bound } = claim;
  const named = (words: string): string => words.replace('the lock', heldThing(setup));
  const counter = { ...claim.counter, singular: named(claim.counter.singular), plural: named(claim.counter.plural) };
  const isExpected = (count: number) => count >= least && count <= most;
  const when = bound ? `${bound.is} ${describeBound(bound, part, setup)}, ` : '';
  const isExclusive =
    (counter.id === 'holder' || counter.id === 'leader') && (most < 2 || (least === 0 && most < Infinity));
  const tally = (isExclusive ? rivalsIn(most, part, run, setup) : undefined) ?? tallyOf(counter.id, run, setup, part);
  if (tally) {
    const holds = isExpected(tally.count);
    return {
      holds,
      says: `${when}${tally.says}.`,
      atMs: tally.atMs,
      isWitnessed: isSettled(tally.count, claim),
      ...(tally.remark && { remark: tally.remark }),
      ...(tally.isVacuous && holds && { isVacuous: true }),
      ...(tally.isClose && !holds && { isClose: true }),
    };
  }
  const all = occurrences(counter, run, setup, part).filter(({ atMs, toMs = atMs }) =>
    touches(part)({ fromMs: atMs, toMs }),
  );
  const holds = isExpected(all.length);
  const [first] = all;
  const close = first || bound ? undefined : nearMiss(counter, run, setup);
  if (close) return { holds, isClose: true, ...close };
  if (!first)
    return { holds, says: `${when}there is no ${counter.singular}${bound ? '' : whyNone(counter, run, setup)}.` };
  const times = {
    atMs: first.atMs,
    failsAtMs: all[most]?.atMs ?? part.toMs,
    isWitnessed: isSettled(all.length, claim),
    ...(counter.id === 'falseHolder' && { remark: storyOfPermit(first.culprit!, first.atMs, run, setup) }),
  };
  const rest = all.length < least ? butNoMore(part, run) : '';
  if (all.length === 1) {
    const only = holds || least < 2 ? '' : `${when}there is only 1 ${counter.singular}: `;
    const says =
      only && counter.id === 'call'
        ? `${when}there is only 1 call`
        : only + (only ? inSentence(first.says, setup) : first.says);
    return {
      holds,
      says: `${says}, at ${run.instant(first.atMs)}${rest}.`,
      ...times,
    };
  }
  // For a few writes, their order says more than their number.
  const writes =
    counter.id === 'write' && all.length < 4
      ? writesIn(run, setup).filter((write) => write.isAccepted && isIn([part], write.atMs))
      : undefined;
  // The expected charges are harmless.
  const excess = counter.id === 'charge' && most > 0 ? all[most] : undefined;
  const which = `${excess ? 'the first extra one' : 'the first'} at ${run.instant((excess ?? first).atMs)}`;
  const each = writes ? `: ${whoAndWhen(writes, run)}` : `, ${which}`;
  return { holds, says: `${when}there are ${all.length} ${counter.plural}${each}${rest}.`, ...times };
}

/** Describes a bound: `30 s`, or its event with the time. */
function describeBound({ is, than }: Bound, part: Interval, setup: Setup): string {
  const atMs = is === 'before' ? part.toMs : is === 'at' ? part.fromMs + 500 : part.fromMs;
  return 'after' in than
    ? `${inSentence(describeEvent(than.after, setup).does, setup)} at ${setup.naming.instant(atMs)}`
    : setup.naming.instant(atMs);
}
