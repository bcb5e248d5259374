/**
 * Finds the faults that hit nothing, from the trace alone.
 *
 * A fault hits if its target has anything to do while it lasts, even if the run turns out the same: a holder that is frozen for a moment
 * has survived a fault. One that is frozen when it has long been done has not met one.
 */
import { faultRecordsOf, faultOf, killed } from '../../../analysis/facts/faults.ts';
import { effectsIn, type Interval, recordsOfKind, stepsOf } from '../../../analysis/facts/steps.ts';
import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { expiriesOf } from '../../../analysis/facts/sessions.ts';
import { attemptsAt, callsTo } from '../../../analysis/facts/calls.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { type StateMark, wordsFor } from '../../../pictures/words/state-words.ts';
import { isServer } from '../../../simulator/scenario/faults.ts';
import { counted } from '../../../text/count.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { machineOf, participantOf } from '../../../trace/participant-of.ts';
import type { Trace, TraceRecord, Typed } from '../../../trace/record.ts';
import { directCallers, messageEnds, type Setup } from '../build/setup.ts';
import type { FaultSentence } from '../parse/faults.ts';
import { eventsIn, type Script } from '../parse/script.ts';
import { calledName, clientsIn } from './event-times.ts';
import { nameInSentence } from './wording.ts';

/** @returns why a fault that begins at `fromMs` hits nothing, as a clause; undefined if it hits. */
export function whyMissed(
  fault: FaultSentence,
  fromMs: number,
  script: Script,
  run: RunView,
  setup: Setup,
): string | undefined {
  const { type, targets, forMs } = fault;
  if (forMs === 0 && (type === 'pause' || type === 'partition' || type === 'delay')) return 'it lasts no time';
  const activityOf = (who: string) => activeTimes(who, asksAboutSession(who, script, setup), run, setup);
  const whyIdle = (who: string, span: Interval) => whyInactive(who, activityOf(who), span, run, setup);
  // A client that is done may stay connected, and send only heartbeats.
  const client = setup.holds === undefined ? undefined : targets.find((name) => clientsIn(setup).includes(name));
  const ifDone = () => (client === undefined ? undefined : whyIdle(client, { fromMs, toMs: Infinity }));
  if (type === 'drop' || type === 'delay') return whyNoMessage(fault, fromMs, run, setup) ?? ifDone();
  if (type === 'loseReply' || type === 'loseRequest') return whyNothingLost(fault, fromMs, run) ?? ifDone();
  if (type === 'kill' && run.trace.header.ownCode?.unseenOutagesMs?.includes(fromMs)) return undefined;
  const lastsMs = forMs ?? (type === 'disconnect' || type === 'expire' ? 0 : Infinity);
  const span = { fromMs, toMs: fromMs + lastsMs };
  const reasons = targets.map((who) => {
    if (type === 'hang') return whyNoHang(who, span, run, setup);
    if (who === calledName(setup)) return whyNoCall(span, type === 'kill', run, setup);
    if (!setup.names.includes(who)) return whyAllInactive(clientsIn(setup).flatMap(activityOf), span, setup);
    return type === 'expire' && leavesSessionOpen(who, activityOf(who), fromMs, run) ? undefined : whyIdle(who, span);
  });
  return reasons.includes(undefined) ? undefined : reasons[0];
}

/** How long a client may need to connect again after a message is lost. */
const reconnectMs = 2000;

/** @returns a clause if a fault of one instant, which `whyMissed` lets pass, is over before the work begins. */
export function whyTooEarly(
  fault: FaultSentence,
  fromMs: number,
  script: Script,
  run: RunView,
  setup: Setup,
): string | undefined {
  const { type, targets, forMs = 0, nth = 1 } = fault;
  if (setup.holds === undefined) return undefined;
  const activityOf = (who: string) => activeTimes(who, asksAboutSession(who, script, setup), run, setup);
  if (type === 'jump') return whyAllInactive(clientsIn(setup).flatMap(activityOf), instant({ atMs: fromMs }), setup);
  const client = targets.find((name) => clientsIn(setup).includes(name));
  const isOfSession = targets.every((name) => name === client || name === 'server' || isServer(name));
  if (!client || !isOfSession || !['drop', 'delay', 'loseReply', 'loseRequest'].includes(type)) return undefined;
  // Until it starts, a client sends only heartbeats, and each gets one reply.
  const sends = recordsOfKind(run.trace, 'send').filter(({ actor }) => participantOf(actor) === client);
  const struck = sends.filter(({ atMs }) => atMs >= fromMs)[nth - 1];
  if (!struck || struck.atMs >= (setup.starts[client] ?? 0)) return undefined;
  return whyInactive(client, activityOf(client), { fromMs, toMs: struck.atMs + forMs + reconnectMs }, run, setup);
}

/** @returns why no call meets a service while it is slow or failing, as a clause; undefined if one does. */
export function whyUnmet(span: Interval, isSlow: boolean, run: RunView, setup: Setup): string | undefined {
  // A call that is being served when the change comes isn't affected by it.
  const dequeued = setup.workers ? effectsIn(stepsOf(run.trace, setup.workers), 'work') : [];
  const calls = [...callsTo(run.trace, setup.served), ...(isSlow ? dequeued : [])].map(instant);
  return calls.some((call) => overlaps(call, span)) ? undefined : describeNoCall(calls, span, setup);
}

/** @returns why a service that was to fail calls fails none, as a clause; undefined if it does. */
export function whyNoFailure(span: Interval, run: RunView, setup: Setup): string | undefined {
  const calls = callsTo(run.trace, setup.served).filter((call) => overlaps(instant(call), span));
  const failed = failedCallsIn(run, setup);
  if (calls.some(({ event }) => failed.has(textOf(event, 'call')))) return undefined;
  return (
    whyUnmet(span, false, run, setup) ??
    `${nameInSentence(calledName(setup)!, setup)} gets ${counted(calls.length, 'calls')}, and fails none`
  );
}

/** @returns the ids of the calls that the service answers with an error. */
export function failedCallsIn({ trace }: RunView, { served }: Setup): Set<string | undefined> {
  const isFailure = (effect: Typed) => 'status' in effect || textOf(effect['message'], 'error') === 'broken';
  const effects = stepsOf(trace, served).flatMap((step) => step.effects.filter(isFailure));
  return new Set(effects.map((effect) => textOf(effect, 'id') ?? textOf(effect['message'], 'call')));
}

/** Both ends count, since what a fault holds back happens at the instant it ends. */
function overlaps(a: Interval, b: Interval): boolean {
  return a.fromMs <= b.toMs + 0.01 && b.fromMs <= a.toMs + 0.01;
}

const instant = ({ atMs }: { atMs: number }): Interval => ({ fromMs: atMs, toMs: atMs });

function countSent(trace: Trace, from: string | undefined, to: string | undefined, fromMs: number): number {
  const sends = trace.records.filter((record) => record.kind === 'send');
  return sends.filter(
    (send) => send.atMs >= fromMs - 0.0005 && participantOf(send.actor) === from && participantOf(send.to) === to,
  ).length;
}

function whyNoMessage(
  { targets, nth = 1 }: FaultSentence,
  fromMs: number,
  run: RunView,
  setup: Setup,
): string | undefined {
  const servers = new Set(run.trace.records.map(({ actor }) => actor).filter(isServer));
  const ends = messageEnds(setup, [...servers]);
  const [from, to] = targets as [string, string];
  const count = countSent(run.trace, ends.get(from), ends.get(to), fromMs);
  if (count >= nth) return undefined;
  if (from !== to && [...directCallers(setup.actors, from, to), ...directCallers(setup.actors, to, from)].length > 0)
    return `in this run, no network lies between ${nameInSentence(from, setup)} and ${nameInSentence(to, setup)}`;
  const messages = count === 0 ? 'no message' : `only ${counted(count, 'messages')}`;
  return `from then on, ${nameInSentence(from, setup)} sends ${messages} to ${nameInSentence(to, setup)}`;
}

function whyNothingLost({ type }: FaultSentence, fromMs: number, { trace }: RunView): string | undefined {
  const links = faultRecordsOf(trace)
    .filter((record) => record.fault.type === 'cut' && Math.abs(Number(record.fault['fromMs']) - fromMs) <= 0.01)
    .map((record) => faultOf(record).between ?? []);
  // A real run records only what its clients send, and calls every server `ensemble`.
  const sentOver = ([to, from = '']: readonly string[]) =>
    trace.header.vantage === 'client'
      ? countSent(trace, isServer(from) ? to : from, 'ensemble', fromMs)
      : countSent(trace, from, to, fromMs);
  if (links.some((link) => sentOver(link) > 0)) return undefined;
  return `no ${type === 'loseReply' ? 'reply' : 'request'} is sent from then on`;
}

function whyNoHang(who: string, span: Interval, run: RunView, setup: Setup): string | undefined {
  const hangs = stepsOf(run.trace).some(
    (step) =>
      step.event.type === 'hang' &&
      step.from !== step.to &&
      participantOf(step.actor) === who &&
      step.atMs >= span.fromMs,
  );
  return hangs ? undefined : `${nameInSentence(who, setup)} isn’t at work then`;
}

/** @param forgets whether the service loses its memory, which matters between two tries of a payment. */
function whyNoCall(span: Interval, forgets: boolean, { trace }: RunView, setup: Setup): string | undefined {
  const served = setup.served!;
  const working = effectsIn(stepsOf(trace, setup.workers ?? served), 'work').map(({ atMs, effect }) => ({
    fromMs: atMs,
    toMs: atMs + (numberOf(effect, 'forMs') ?? 0),
  }));
  // An error that takes time needs no worker, and a kill resets even a connection whose reply was lost.
  const disrupted = [...ownRequestsOf(trace).values()].flatMap(({ sent, ended }) =>
    ended && (ended.event['isReset'] || numberOf(ended.event['outcome'], 'status'))
      ? { fromMs: sent.atMs, toMs: ended.atMs }
      : [],
  );
  const calls = [...attemptsAt(trace, served).map(instant), ...working, ...disrupted];
  // A process that is down or cut off takes no step, so its messages count too.
  const isProcess = setup.partitionable === undefined;
  const isOwn = (address: string) => participantOf(address) === participantOf(served);
  const messages = isProcess ? trace.records.filter((record) => isMessage(record, isOwn)).map(instant) : [];
  const busy = [...calls, ...messages];
  if (busy.some((interval) => overlaps(interval, span))) return undefined;
  const { lastMs, nextMs } = around(busy, span);
  if (forgets && isProcess && lastMs !== undefined && nextMs !== undefined) return undefined;
  return describeNoCall(busy, span, setup);
}

function describeNoCall(calls: readonly Interval[], span: Interval, setup: Setup): string {
  const { lastMs, nextMs } = around(calls, span);
  const name = nameInSentence(calledName(setup)!, setup);
  if (nextMs !== undefined) return `no call reaches ${name} until ${setup.naming.instant(nextMs)}`;
  if (lastMs !== undefined) return `the last call to ${name} is over at ${setup.naming.instant(lastMs)}`;
  return `no call ever reaches ${name}`;
}

function isMessage(record: Trace['records'][number], isOwn: (address: string) => boolean): boolean {
  if (record.kind === 'send') return isOwn(record.to) || isOwn(record.actor);
  return (record.kind === 'arrive' || record.kind === 'lost') && isOwn(record.actor);
}

/** Whether a participant was killed while active, and ZooKeeper still has its session at `atMs`. */
function leavesSessionOpen(who: string, active: readonly Interval[], atMs: number, run: RunView): boolean {
  const { lastMs } = around(active, instant({ atMs }));
  if (lastMs === undefined || !isKilledAt(who, lastMs, run)) return false;
  const expiry = expiriesOf(run.trace).find(({ who: owner, record }) => owner === who && record.atMs >= lastMs);
  return expiry !== undefined && expiry.record.atMs >= atMs;
}

function isKilledAt(who: string, atMs: number, { trace }: RunView): boolean {
  return faultRecordsOf(trace).some((fault) => fault.atMs === atMs && killed(fault) === who);
}

function whyInactive(
  who: string,
  active: readonly Interval[],
  span: Interval,
  run: RunView,
  setup: Setup,
): string | undefined {
  if (active.some((interval) => overlaps(interval, span))) return undefined;
  const { lastMs, nextMs } = around(active, span);
  // A client connects before it starts, and one whose session is gone by then starts differently.
  const isExpiry = ({ who: owner, record }: { who: string; record: { atMs: number } }) =>
    owner === who && span.fromMs <= record.atMs && record.atMs <= (nextMs ?? -1);
  if (lastMs === undefined && expiriesOf(run.trace).some(isExpiry)) return undefined;
  const name = nameInSentence(who, setup);
  if (lastMs !== undefined && isKilledAt(who, lastMs, run))
    return `${name} has been dead since ${setup.naming.instant(lastMs)}`;
  if (nextMs === undefined && lastMs !== undefined) return `${name} is done at ${setup.naming.instant(lastMs)}`;
  if (nextMs !== undefined && lastMs === undefined) return `${name} starts only at ${setup.naming.instant(nextMs)}`;
  return `${name} has nothing to do then`;
}

/** A fault of a server hits if any client is active. */
function whyAllInactive(active: readonly Interval[], span: Interval, setup: Setup): string | undefined {
  if (active.some((interval) => overlaps(interval, span))) return undefined;
  const { lastMs, nextMs } = around(active, span);
  if (nextMs !== undefined) return `nobody needs the server until ${setup.naming.instant(nextMs)}`;
  return `nobody needs the server after ${setup.naming.instant(lastMs ?? 0)}`;
}

/** The end of the last interval before a span, and the start of the first one after it. */
function around(intervals: readonly Interval[], span: Interval): { lastMs?: number; nextMs?: number } {
  const found: { lastMs?: number; nextMs?: number } = {};
  for (const { fromMs, toMs } of intervals) {
    if (toMs < span.fromMs) found.lastMs = Math.max(found.lastMs ?? 0, toMs);
    else found.nextMs = Math.min(found.nextMs ?? Infinity, fromMs);
  }
  return found;
}

const restingMarks: readonly StateMark[] = ['idle', 'done', 'lost'];

/** Whether an expectation or a fault's trigger is about the expiry of a participant's session. */
function asksAboutSession(who: string, { expects, faults }: Script, { names }: Setup): boolean {
  return [...expects, ...faults]
    .flatMap(eventsIn)
    .some((event) => event.does === 'expire' && (event.who === who || !names.includes(event.who)));
}

/**
 * When any of a participant's machines is neither idle nor finished.
 * @param countsSession whether an open session alone counts. Otherwise a fault of an idle session would earn an all-clear for the work.
 */
function activeTimes(who: string, countsSession: boolean, { trace, words }: RunView, setup: Setup): Interval[] {
  const times: Interval[] = [];
  const open = new Map<string, Interval>();
  const close = (actor: string, atMs: number) => {
    const interval = open.get(actor);
    if (interval) interval.toMs = atMs;
    open.delete(actor);
  };
  // On a real clock, a process restarts a little after the time at which its kill was to end.
  const dueMs = ({ atMs, cause }: TraceRecord) => {
    const before = cause === null ? undefined : trace.records[cause];
    return before?.kind === 'fault' ? Math.min(atMs, numberOf(before.fault, 'toMs') ?? atMs) : atMs;
  };
  for (const record of trace.records) {
    const { actor, atMs } = record;
    if (killed(record) === who) for (const address of open.keys()) close(address, atMs);
    if (record.kind !== 'step' || participantOf(actor) !== who) continue;
    if (machineOf(actor) === 'session' && !countsSession) continue;
    if (restingMarks.includes(wordsFor(words, actor, record.to).mark)) close(actor, atMs);
    else if (!open.has(actor)) times.push(open.set(actor, { fromMs: dueMs(record), toMs: Infinity }).get(actor)!);
  }
  // One that is dead when it should start takes no step.
  const startMs = setup.starts[who];
  return startMs === undefined ? times : [instant({ atMs: startMs }), ...times];
}
