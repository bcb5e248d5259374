/** Sets a run on a real ZooKeeper beside its simulation: the verdicts, the key events, and the likely reasons where they differ. */
import { groupBy } from '../../collections/group-by.ts';
import { faultRecordsOf } from '../facts/faults.ts';
import { grantsOf } from '../facts/holdings.ts';
import { whyKeptOut } from './kept-out.ts';
import { hiddenExpiriesOf, whyNoObserver } from '../facts/observed.ts';
import { expiriesOf, sessionsOf } from '../facts/sessions.ts';
import { endMsOf, isComplete, stepsInto, stepsWith } from '../facts/steps.ts';
import { seesZnodes } from '../facts/znodes.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Trace } from '../../trace/record.ts';
import type { Finding } from './verdict.ts';

export type Answer = Finding['verdict'];

export interface Comparison {
  /** Whether every verdict is the same; null if none differs, but the real run leaves one untested. */
  agrees: boolean | null;
  says: string;
  claims: { line?: number; id?: string; text: string; simulated: Answer; real: Answer }[];
  /** In order of time. A time is null if that run doesn't show the event. */
  events: { text: string; simulatedMs: number | null; realMs: number | null }[];
  /** Sentences about what may explain a difference. */
  reasons: string[];
}

/** Events with the same text are paired in order. */
export interface KeyEvent {
  text: string;
  atMs: number;
}

interface ComparedRun {
  trace: Trace;
  events: readonly KeyEvent[];
}

export function compareRuns(claims: Comparison['claims'], simulated: ComparedRun, real: ComparedRun): Comparison {
  const isStopped = !isComplete(real.trace);
  const untilMs = isStopped ? endMsOf(real.trace) : Infinity;
  const events = paired(simulated.events, real.events).filter(
    ({ simulatedMs, realMs }) => realMs !== null || simulatedMs! <= untilMs,
  );
  const differing = claims.filter((claim) => claim.real !== 'unknown' && claim.real !== claim.simulated).length;
  const untested = claims.filter((claim) => claim.real === 'unknown' && claim.simulated !== 'unknown').length;
  const isKeptOut = whyKeptOut(real.trace) !== undefined;
  const agrees = differing > 0 ? false : untested > 0 || isStopped || isKeptOut ? null : true;
  const says = [describeVerdicts(claims.length, differing, untested), describeEvents(events, isStopped)]
    .filter(Boolean)
    .join(' ');
  if (isKeptOut) return { agrees, says, claims, events, reasons: ['The server kept some of the clients out.'] };
  const reasons = [otherTimeout, otherOrder, otherTick, otherBackoff, blindSpot].flatMap(
    (find) => find(simulated.trace, real.trace) ?? [],
  );
  if (reasons.length === 0 && (differing > 0 || (!isStopped && events.some(isUnpaired))))
    reasons.push('The likely reason is timing: real messages and timers take other times than simulated ones.');
  return { agrees, says, claims, events, reasons };
}

/** A real run may take another branch than its simulation, so it doesn't excuse what the simulation broke. */
export const inSimulation = (failure: string): string => `In the simulation: ${failure}`;

export function isUnpaired({ simulatedMs, realMs }: Comparison['events'][number]): boolean {
  return simulatedMs === null || realMs === null;
}

function paired(simulated: readonly KeyEvent[], real: readonly KeyEvent[]): Comparison['events'] {
  const inOrder = (events: readonly KeyEvent[]) => events.toSorted((a, b) => a.atMs - b.atMs);
  const left = groupBy(inOrder(real), ({ text }) => text);
  const rows = inOrder(simulated).map(({ text, atMs }) => ({
    text,
    simulatedMs: atMs,
    realMs: left.get(text)?.shift()?.atMs ?? null,
  }));
  const onlyReal = [...left.values()].flat().map(({ text, atMs }) => ({ text, simulatedMs: null, realMs: atMs }));
  return [...rows, ...onlyReal].sort((a, b) => (a.realMs ?? a.simulatedMs!) - (b.realMs ?? b.simulatedMs!));
}

function describeVerdicts(all: number, differing: number, untested: number): string {
  const share = (count: number) => (all === 1 ? 'the verdict' : `${count} of ${all} verdicts`);
  if (all === 0) return 'There is no verdict to compare with the simulation.';
  if (differing > 0) return `The real run differs from the simulation on ${share(differing)}.`;
  if (untested === 0) return 'The real run agrees with the simulation.';
  if (untested === all) return 'The real run neither confirms nor contradicts the simulation.';
  return `The real run agrees with the simulation on ${share(all - untested)}, and doesn’t test the rest.`;
}

function describeEvents(events: Comparison['events'], isStopped: boolean): string {
  if (isStopped) return 'It was stopped early.';
  if (events.length === 0) return '';
  const unpaired = events.filter(isUnpaired).length;
  if (unpaired > 0)
    return `${counted(unpaired, 'events')} ${unpaired === 1 ? 'shows' : 'show'} in only one of the runs.`;
  const apartMs = Math.max(...events.map(({ simulatedMs, realMs }) => Math.abs(simulatedMs! - realMs!)));
  return `Both have the same key events, at most ${formatDuration(apartMs)} apart.`;
}

function otherTimeout(simulated: Trace, real: Trace): string | undefined {
  for (const [who, grantedMs] of sessionsOf(real).leaseMs) {
    const simulatedMs = sessionsOf(simulated).leaseMs.get(who) ?? grantedMs;
    if (simulatedMs === grantedMs) continue;
    const limit = grantedMs < simulatedMs ? 'maxSessionTimeout' : 'minSessionTimeout';
    return `The server granted a session timeout of ${formatDuration(grantedMs)}, not ${formatDuration(simulatedMs)}. Check its ${limit}.`;
  }
  return undefined;
}

/** Less than this is the network's delay. */
const sameTimeMs = 100;

function otherTick(simulated: Trace, real: Trace): string | undefined {
  const isForced = faultRecordsOf(real).every(({ fault }) => fault.type === 'expire');
  if (isForced || !isComplete(real) || otherTimeout(simulated, real) || blindSpot(simulated, real)) return undefined;
  const expected = expiriesOf(simulated);
  const seen = expiriesOf(real);
  const isOnTime = expected.every(
    ({ record }, at) => Math.abs(record.atMs - (seen[at]?.record.atMs ?? Infinity)) < sameTimeMs,
  );
  if (isOnTime && Math.max(seen.length, stepsInto(real, 'session', 'expired').length) <= expected.length)
    return undefined;
  return 'A session expires on the server’s first tick after its timeout, and real ticks fall at other moments than simulated ones.';
}

const sameReturnMs = 1000;

function otherBackoff(simulated: Trace, real: Trace): string | undefined {
  const backMs = (trace: Trace) => stepsWith(trace, 'connected', 'session').at(-1)?.atMs ?? 0;
  const hasRetried = stepsInto(real, 'session', 'suspended').length > 0 && isComplete(real);
  return hasRetried && Math.abs(backMs(simulated) - backMs(real)) > sameReturnMs
    ? 'A client reconnected at another time. It waits a random time between its attempts.'
    : undefined;
}

function otherOrder(simulated: Trace, real: Trace): string | undefined {
  const holdersIn = (trace: Trace) => [...new Set(grantsOf(trace).map(({ who }) => who))];
  const expected = holdersIn(simulated);
  const isReordered = holdersIn(real).some((who, at) => who !== (expected[at] ?? who));
  return isReordered
    ? 'The clients had their turns in another order. Requests that are sent close together may arrive either way.'
    : undefined;
}

function blindSpot(simulated: Trace, real: Trace): string | undefined {
  const noObserver = whyNoObserver(real);
  if (noObserver !== undefined) return `Only what the clients saw is known, because ${noObserver}.`;
  const isMissed = hiddenExpiriesOf(real).some(({ who }) => expiriesOf(simulated).some((expiry) => expiry.who === who));
  return isMissed && isComplete(real) && seesZnodes(real)
    ? 'A session without znodes may have expired unseen. The server’s log has every expiry.'
    : undefined;
}
