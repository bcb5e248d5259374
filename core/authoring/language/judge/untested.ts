/** What a run leaves untested: faults that hit nothing, and expectations that it can't decide. */
import { whyKeptOut } from '../../../analysis/check/kept-out.ts';
import type { Interval } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { formatLongDuration } from '../../../text/duration.ts';
import { formatList } from '../../../text/sentence.ts';
import type { Gap } from '../../../text/verdict.ts';
import type { Setup } from '../build/setup.ts';
import { whyIdleRun, whyNotAtRisk, whyNoWork } from './at-risk.ts';
import type { CutShort } from './cut-short.ts';
import type { Action } from '../parse/actions.ts';
import type { Assertion, Declaration, Expectation, LineWarning, ScheduledFault, Script } from '../parse/script.ts';
import { calledName, clientsIn, hasBreaker, timesOf } from './event-times.ts';
import { describeNever, type Judgement } from './judge.ts';
import { describeLockHelp, lockHelpIn } from './lock-help.ts';
import { failedCallsIn, whyMissed, whyNoFailure, whyTooEarly, whyUnmet } from './missed-faults.ts';
import type { TimedFault } from './next-fault.ts';
import { lockHarms } from '../parse/events.ts';
import { typedName } from '../parse/spellings.ts';
import { heldThing, nameInSentence } from './wording.ts';

/** A script, and its run if it has no diagnostics. */
export interface JudgedScript {
  script: Script;
  setup?: Setup;
  run?: RunView;
  /** For each `expect`, in order. With `unknown`, a real run can't tell, and `holds` only says that it found no failure. */
  judged?: readonly (Judgement &
    Pick<Expectation, 'line' | 'text'> & { cut?: CutShort | undefined; unknown?: Untested })[];
  /** The faults that were injected, each with its time. */
  injected?: readonly TimedFault[];
  /** Faults that wait for something that never happens. */
  idle?: readonly ScheduledFault[];
  /** Set if the run ended before the story did. An expectation about a later time has a run, and a `cut`, of its own. */
  cut?: CutShort | undefined;
}

/** A line of a text that its run didn't test. */
export interface Untested extends Gap {
  line: number;
  code: keyof typeof usualAdvice;
}

const usualAdvice = {
  'ambiguous-number': 'Write the number in a way that has one meaning.',
  'fault-hits-nothing': 'Move the fault to a time when its target is busy, or remove it.',
  'fault-never-comes': 'Tie the fault to an event that happens, or give it a time.',
  'cut-short': 'Use shorter times or fewer calls.',
  'nothing-to-judge': 'Change the scenario so that this work happens, or expect something else.',
  'not-at-risk': 'Expect something that the fault can break.',
  interrupted: 'Run it again, and let it finish.',
  unobserved: 'Check that in a simulation, which sees everything.',
};

export function gapAt(line: number, code: Untested['code'], says: string, advice = usualAdvice[code]): Untested {
  return { line, code, says, advice };
}

/** `atMs` is the earliest time at which the fault could have had an effect. */
type MissedFault = Untested & { atMs: number };

export interface Coverage {
  /** Faults first. Empty if everything was tested. */
  untested: readonly Untested[];
  /** The lines of the expectations whose answer might be different with that evidence. */
  undecided: readonly number[];
  /** Why a run that went well says less than it seems to. These fail nothing. */
  caveats: readonly LineWarning[];
}

export function coverageOf(played: JudgedScript): Coverage {
  const { script, run, setup, judged = [], cut } = played;
  if (!run || !setup) return { untested: [], undecided: [], caveats: [] };
  // The run rests on a guess, so nothing that it shows counts.
  if (script.ambiguities) {
    const untested = script.ambiguities.map(({ line, says, advice }) => gapAt(line, 'ambiguous-number', says, advice));
    return { untested, undecided: script.expects.map(({ line }) => line), caveats: [] };
  }
  const missed = [...missedFaults(played, run, setup), ...unmetChanges(script, run, setup)];
  const open = script.expects.flatMap(({ line, claim }, at): Untested[] => {
    const { holds, isWitnessed, isVacuous, says, unknown, cut: own = cut } = judged[at]!;
    if (unknown) return [unknown];
    const isDecided = isWitnessed && !(own && (holds || own.limit in stopCodes) && liesBeyond(claim, own));
    if (own && !isDecided && !isOver(claim, own, run, setup))
      return [gapAt(line, stopCodes[own.limit] ?? 'cut-short', describeCut(own, setup))];
    const pointless = isVacuous ? undefined : whyPointless(claim, setup);
    if (pointless !== undefined) return [gapAt(line, 'nothing-to-judge', pointless, 'Correct the expectation.')];
    const why = isVacuous ? says : holds ? whyNoWork(claim, run, setup) : undefined;
    return why === undefined ? [] : [gapAt(line, 'nothing-to-judge', why)];
  });
  if (script.expects.length === 0) open.push(...gapsOfRun(played, run, setup));
  const stands = (claim: Assertion, judgement: Judgement) =>
    standsWithoutFault(claim, judgement) ||
    missed.every((fault) => !judgement.holds && isOver(claim, fault, run, setup));
  const undecided = script.expects
    .filter(({ line, claim }, at) => open.some((untested) => untested.line === line) || !stands(claim, judged[at]!))
    .map(({ line }) => line);
  const { gaps, caveats } = limitsOfAllClear(played, undecided, run, setup);
  return {
    untested: [...missed.sort((a, b) => a.line - b.line), ...open, ...gaps].map(withoutTime),
    undecided,
    caveats,
  };
}

function withoutTime({ atMs: _, ...untested }: Untested & { atMs?: number }): Untested {
  return untested;
}

/** For a text that expects nothing. */
function gapsOfRun({ script, cut }: JudgedScript, run: RunView, setup: Setup): Untested[] {
  const { line } = script.declarations[0]!;
  const keptOut = whyKeptOut(run.trace, run.nameOf);
  if (keptOut !== undefined) return [gapAt(line, 'unobserved', keptOut)];
  if (cut) return [gapAt(line, stopCodes[cut.limit] ?? 'cut-short', describeCut(cut, setup))];
  const idle = run.trace.header.ownCode ? undefined : whyIdleRun(run, setup);
  return idle === undefined
    ? []
    : [gapAt(line, 'nothing-to-judge', idle, 'Change the scenario so that this work happens.')];
}

/** An expectation of harm gives no all-clear, so none of this applies to it. */
function limitsOfAllClear(
  { script, judged = [] }: JudgedScript,
  undecided: readonly number[],
  run: RunView,
  setup: Setup,
): { gaps: Untested[]; caveats: LineWarning[] } {
  const clear = script.expects.filter(({ line, claim }, at) => {
    const judgement = judged[at]!;
    const isPlain = judgement.holds && !judgement.isClose && !judgement.hasWarning;
    return isPlain && !undecided.includes(line) && !standsWithoutFault(claim, judgement);
  });
  const first = script.expects.length > 0 ? clear[0] : script.declarations[0];
  const gaps: Untested[] = [];
  const caveats: LineWarning[] = [];
  if (!first) return { gaps, caveats };
  for (const { line, text, claim } of clear) {
    const missing = whyNotAtRisk(claim, script, run, setup);
    if (!missing) continue;
    // A fault could have made “1 charge” false by preventing the charge, so only half of that is untested.
    const needsCharge = 'counter' in claim && claim.least > 0;
    const isGap = !needsCharge && injectsFault(script, setup);
    const named = script.expects.length > 1 ? `“${text.trim()}”` : isGap ? 'The expectation' : 'That';
    const says = `${needsCharge ? 'A second charge' : named} was never at risk: ${missing.why}.`;
    if (isGap) gaps.push(gapAt(line, 'not-at-risk', says, `${missing.advice}, or expect something else.`));
    else caveats.push({ line, code: 'not-at-risk', says });
  }
  const help = lockHelpIn(run.trace);
  if (help.length > 0)
    caveats.push({ line: first.line, code: 'depends-on-library', says: describeLockHelp(help, 'In this run') });
  return { gaps, caveats: [...caveats, ...luckyChanges(script, run, setup)] };
}

/** How long a service always takes is a part of the scene, and no fault. */
function injectsFault(script: Script, setup: Setup): boolean {
  const isFault = ({ does, fromMs, toMs }: ServiceChange): boolean => does !== 'last' || fromMs > 0 || toMs < Infinity;
  return script.faults.length > 0 || serviceChangesIn(script, setup).some(isFault);
}

const stopCodes: Partial<Record<CutShort['limit'], Untested['code']>> = {
  interrupt: 'interrupted',
  observer: 'unobserved',
};

/** Whether a real run knows nothing of the line, which then neither holds nor fails. */
export const isUnknown = ({ code }: Untested): boolean => code === 'interrupted' || code === 'unobserved';

const limits = {
  time: 'the longest that a run can be',
  calls: 'at the most calls that a run can have',
  records: 'at the most steps that a run can have',
  interrupt: 'because it was interrupted',
  observer: 'because the observing session lost its connection',
};
const doings = { waits: 'still waits', works: 'is still at work', leads: 'still leads', calls: 'still calls' };

function describeCut({ atMs, busy, faults, limit }: CutShort, setup: Setup): string {
  const ends = `The run is cut short at ${setup.clockMs === undefined ? formatLongDuration(atMs) : setup.naming.instant(atMs)}`;
  const [first, ...others] = busy;
  if (first) {
    const more =
      others.length > 0 ? [`${others.length} more ${others.length === 1 ? 'hasn’t' : 'haven’t'} finished`] : [];
    return `${ends}, while ${formatList([`${nameInSentence(first.who, setup)} ${doings[first.does]}`, ...more])}.`;
  }
  return faults.length > 0 ? `${ends}, before every fault has had its effect.` : `${ends}, ${limits[limit]}.`;
}

function missedFaults(played: JudgedScript, run: RunView, setup: Setup): MissedFault[] {
  const { script, injected = [], idle = [], cut } = played;
  const neverCome = idle.flatMap(({ line, when }): MissedFault[] => {
    if (!('after' in when)) return [];
    const hasHappened = timesOf(when.after, run, setup).length > 0;
    const why = hasHappened ? 'Nobody is in line then' : run.capitalize(describeNever(when.after, run, setup));
    const says = `${why}, so the fault never comes.`;
    return [{ ...gapAt(line, 'fault-never-comes', says), atMs: when.byMs }];
  });
  const hitNothing = injected.flatMap(({ scheduled: { line }, fault, fromMs }): MissedFault[] => {
    // Nothing is known of what follows the cut.
    if (cut && fromMs >= cut.atMs) return [];
    const why = whyMissed(fault, fromMs, script, run, setup) ?? whyTooEarly(fault, fromMs, script, run, setup);
    return why === undefined ? [] : [hitsNothing(line, fromMs, why, run, adviceToHit(fault, setup))];
  });
  return [...neverCome, ...hitNothing];
}

function hitsNothing(line: number, atMs: number, why: string, run: RunView, advice: string): MissedFault {
  const when = atMs === 0 ? 'at the start' : `at ${run.instant(atMs)}`;
  return { ...gapAt(line, 'fault-hits-nothing', `The fault ${when} hits nothing: ${why}.`, advice), atMs };
}

const adviceToMeetCall = 'Move the fault to a time when a call is under way, or keep the callers calling.';

function adviceToHit({ type, targets, forMs }: TimedFault['fault'], setup: Setup): string {
  if (forMs === 0 && ['pause', 'partition', 'delay'].includes(type)) return 'Give the fault a duration.';
  if (type === 'drop' || type === 'delay')
    return 'Put the fault before a message that is sent, and name the sender first.';
  if (setup.holds === undefined || targets.includes(calledName(setup) ?? '')) return adviceToMeetCall;
  if (setup.holds === 'registrar') return usualAdvice['fault-hits-nothing'];
  const client = targets.find((name) => setup.names.includes(name));
  const event = `${client === undefined ? 'somebody' : typedName(client, setup)} ${setup.holds === 'election' ? 'leads' : `holds ${heldThing(setup)}`}`;
  return `Move the fault, or tie it to an event, as in “when ${event}: …”.`;
}

interface ServiceChange extends Interval {
  line: number;
  does: Action['does'];
  /** How long a call takes, or the share of calls that fail. */
  level: number;
  /** How many of the next calls fail. */
  count?: number;
}

/** `10 s: payments takes 3 s` is a fault too, unless it makes things better. */
function unmetChanges(script: Script, run: RunView, setup: Setup): MissedFault[] {
  const changes = serviceChangesIn(script, setup);
  return changes.flatMap((change, at) => {
    const replaces = ({ does, toMs }: ServiceChange) =>
      does === change.does && does !== 'failNext' && toMs === Infinity;
    if (change.level <= (changes.slice(0, at).findLast(replaces)?.level ?? 0)) return [];
    const toMs = Math.min(change.toMs, changes.slice(at + 1).find(replaces)?.fromMs ?? Infinity);
    const { line, fromMs, does } = change;
    const why = whyChangeMissed(change, { fromMs, toMs }, run, setup);
    if (why !== undefined) return [hitsNothing(line, fromMs, why, run, adviceToMeetCall)];
    // Lines that fail the next calls take effect in order.
    const ahead = changes.slice(0, at).reduce((sum, { count = 0 }) => sum + count, 0);
    if (does !== 'failNext' || failedCallsIn(run, setup).size > ahead) return [];
    const behind = 'no call comes after those that an earlier line fails';
    return [hitsNothing(line, fromMs, behind, run, 'Let the caller try more often, or remove the line.')];
  });
}

function serviceChangesIn({ declarations }: Script, setup: Setup): ServiceChange[] {
  return declarations
    .filter(({ names }) => names.includes(calledName(setup) ?? ''))
    .flatMap(changesIn)
    .sort((a, b) => a.fromMs - b.fromMs);
}

/** Random failures that calls were exposed to, and that spared them all. */
function luckyChanges(script: Script, run: RunView, setup: Setup): LineWarning[] {
  if (run.trace.header.ownCode) return [];
  return serviceChangesIn(script, setup).flatMap((change): LineWarning[] => {
    const isRandom = change.does === 'fail' && change.level > 0 && change.level < 1;
    const why = isRandom && whyUnmet(change, false, run, setup) === undefined && whyNoFailure(change, run, setup);
    return why ? [{ line: change.line, code: 'not-at-risk', says: `In this run, ${why}.` }] : [];
  });
}

/** A simulated text may be about a rare failure, but a test of real code needs one to happen. */
function whyChangeMissed(
  { does, fromMs, toMs }: ServiceChange,
  span: Interval,
  run: RunView,
  setup: Setup,
): string | undefined {
  if (does === 'failNext' || (does === 'fail' && run.trace.header.ownCode)) return whyNoFailure(span, run, setup);
  return fromMs > 0 || toMs < Infinity ? whyUnmet(span, does === 'last', run, setup) : undefined;
}

function changesIn({ line, atMs: fromMs = 0, actions }: Declaration): ServiceChange[] {
  return actions.flatMap((action): ServiceChange[] => {
    if (action.does === 'failNext')
      return [{ line, does: action.does, level: 1, count: action.count, fromMs, toMs: Infinity }];
    if (action.does !== 'last' && action.does !== 'fail') return [];
    const level = action.does === 'last' ? action.ms : action.calls / action.of;
    return [{ line, does: action.does, level, fromMs, toMs: fromMs + (action.forMs ?? Infinity) }];
  });
}

export const needsBreaker = (claim: Assertion): boolean =>
  'counter' in claim ? claim.counter.id === 'refusedCall' : ['open', 'close'].includes(claim.event.does);

/** @returns a sentence if an expectation is about something that this run doesn't have, so that no run could test it. */
function whyPointless(claim: Assertion, setup: Setup): string | undefined {
  if (needsBreaker(claim) && !hasBreaker(setup)) return 'This scenario has no breaker.';
  const needsLimit = 'counter' in claim ? claim.counter.id === 'throttledCall' : claim.event.does === 'throttle';
  if (needsLimit && !setup.workers) return 'Nothing can be throttled: the service has no capacity and no rate limit.';
  if ('counter' in claim) return undefined;
  const { who, does, isState } = claim.event;
  const isCaller = clientsIn(setup).includes(who) || !setup.names.includes(who);
  if (!isCaller && (does === 'succeed' || does === 'giveUp'))
    return `Only a caller succeeds or fails, and ${nameInSentence(who, setup)} isn’t one.`;
  const canLast =
    (isState === true && !setup.sources) || ['hold', 'lead', 'succeed', 'giveUp', 'open', 'close'].includes(does);
  const isAlways = 'how' in claim && claim.how === 'always';
  return isAlways && !canLast ? 'That happens at an instant, so it can’t always be true.' : undefined;
}

/** What still holds when a run is cut short may not hold at a later time. */
function liesBeyond({ bound }: Assertion, { atMs }: CutShort): boolean {
  return bound !== undefined && bound.is !== 'before' && 'atMs' in bound.than && bound.than.atMs > atMs;
}

/** Whether the part of the run that an expectation is about lies before a time. */
function isOver({ bound }: Assertion, { atMs }: { atMs: number }, run: RunView, setup: Setup): boolean {
  if (!bound || bound.is === 'after') return false;
  if ('atMs' in bound.than) return bound.than.atMs <= atMs;
  return timesOf(bound.than.after, run, setup).some(({ fromMs }) => fromMs <= atMs);
}

const troubles: readonly string[] = [
  ...[...lockHarms, 'refusedWrite', 'failedCall', 'refusedCall', 'throttledCall', 'strayCall'],
  ...['lose', 'expire', 'giveUp', 'refuse', 'missing', 'open', 'throttle', 'wait'],
];

/** What went wrong did go wrong, whatever a fault missed. That all went well may be only because it missed. */
function standsWithoutFault(claim: Assertion, { holds, isWitnessed = false }: Judgement): boolean {
  if (!holds) return isWitnessed;
  if ('counter' in claim)
    return claim.least > (claim.counter.id === 'charge' ? 1 : 0) && [...troubles, 'charge'].includes(claim.counter.id);
  const happens = 'least' in claim ? claim.least > 0 : claim.how === 'ever' && (claim.event.count?.least ?? 1) > 0;
  return happens && troubles.includes(claim.event.does);
}
