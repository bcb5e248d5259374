/** An expectation that forbids something is true of any run in which it couldn't have happened. This finds such runs. */
import { callsTo, isSuccess } from '../../../analysis/facts/calls.ts';
import { chargesOf } from '../../../analysis/facts/charges.ts';
import { deathOf } from '../../../analysis/facts/faults.ts';
import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { stepsInto, stepsOf } from '../../../analysis/facts/steps.ts';
import { checksTokens } from '../../../analysis/facts/writes.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { counted } from '../../../text/count.ts';
import { machineOf, participantOf } from '../../../trace/participant-of.ts';
import type { Setup } from '../build/setup.ts';
import type { Counter, ScriptEvent } from '../parse/events.ts';
import { type Assertion, type CountAssertion, hasFault, type Script } from '../parse/script.ts';
import { typedName } from '../parse/spellings.ts';
import { atWork, clientsIn, holdersOf, jobsDone, timesOf, writesIn } from './event-times.ts';
import { tallyOf } from './occurrences.ts';
import { heldThing, nameInSentence } from './wording.ts';

type Topic = Counter['id'] | ScriptEvent['does'];

/** What an expectation forbids: more than `most` of something. */
interface Limit {
  topic: Topic;
  most: number;
}

const writeHarms: readonly Topic[] = ['lateWrite', 'lostUpdate', 'strayWrite', 'refusedWrite', 'refuse'];
const holderHarms: readonly Topic[] = ['falseHolder', 'falseLeader', 'deadlock', 'strayCall'];
/** One of each is the work itself, and only more are harm. */
const turns: readonly Topic[] = ['holder', 'leader', 'worker', 'hold', 'lead'];

/** @returns undefined for an expectation that needs something to happen. */
function limitIn(claim: Assertion): Limit | undefined {
  const topic = 'counter' in claim ? claim.counter.id : claim.event.does;
  if ('least' in claim) return claim.least === 0 ? { topic, most: claim.most } : undefined;
  if (claim.how === 'never') return { topic, most: 0 };
  const { count } = claim.event;
  return count?.least === 0 ? { topic, most: count.most } : undefined;
}

/** @returns a sentence if the work that a true expectation is about never ran. */
export function whyNoWork(claim: Assertion, run: RunView, setup: Setup): string | undefined {
  const limit = limitIn(claim);
  if (!limit) return undefined;
  const { topic, most } = limit;
  const { bound } = claim;
  const fromMs = bound?.is === 'after' && 'atMs' in bound.than ? bound.than.atMs : 0;
  if (writeHarms.includes(topic) && !isAttempted(writesIn(run, setup), fromMs, run, setup))
    return fromMs > 0 ? `After ${run.instant(fromMs)}, nobody tries to write.` : 'Nobody tries to write.';
  if (topic === 'job' && most > 0 && !isAttempted(jobsDone(run, setup), 0, run, setup))
    return 'Nobody comes to the end of the work.';
  if (topic === 'expire' && stepsInto(run.trace, 'session', 'connected').length === 0) return 'Nobody ever connects.';
  const needsHolder = holderHarms.includes(topic) || (most > 0 && turns.includes(topic));
  return needsHolder ? whyNoHolder(run, setup) : undefined;
}

/** For a text that expects nothing. The verdict on any other kind of run names those who didn't finish. */
export function whyIdleRun(run: RunView, setup: Setup): string | undefined {
  if (setup.holds === 'election') return whyNoHolder(run, setup);
  const makesCalls = setup.partitionable !== undefined;
  return makesCalls && tallyOf('failedCall', run, setup)!.isVacuous ? 'No call is made.' : undefined;
}

function whyNoHolder(run: RunView, setup: Setup): string | undefined {
  if (holdersOf(run, setup).length > 0 || setup.names.some((who) => atWork(run, who).length > 0)) return undefined;
  return setup.holds === 'election' ? 'Nobody ever leads.' : `Nobody ever gets ${heldThing(setup)}.`;
}

/** Whether a deed is done from some time on, or is due. A holder that stops before it has avoided harm, but one that dies has only missed it. */
function isAttempted(deeds: readonly { atMs: number }[], fromMs: number, run: RunView, setup: Setup): boolean {
  if (deeds.some(({ atMs }) => atMs >= fromMs)) return true;
  const ends = (['lose', 'letGo'] as const).flatMap((does) => timesOf({ who: 'somebody', does }, run, setup));
  return ends.some(({ who, toMs }) => toMs >= fromMs && !deathOf(run.trace, who!));
}

/** Why an expectation couldn't have been false, as a clause, and what would put it at risk, as a sentence without its full stop. */
export interface MissingRisk {
  why: string;
  advice: string;
}

/** @returns undefined unless the work ran, but a true expectation couldn't have been false. */
export function whyNotAtRisk(claim: Assertion, script: Script, run: RunView, setup: Setup): MissingRisk | undefined {
  if ('counter' in claim && claim.counter.id === 'charge') return whyChargesSafe(claim, script, run, setup);
  const limit = limitIn(claim);
  if (!limit) return undefined;
  const { topic, most } = limit;
  if ((topic === 'refusedWrite' || topic === 'refuse') && !checksTokens(run.trace, setup.written?.address))
    return { why: 'nothing checks tokens', advice: 'Add a line such as “the report checks tokens”' };
  if (topic === 'deadlock' && (setup.paths?.length ?? 0) < 2)
    return { why: 'there is only one lock', advice: 'Let the clients take a second lock' };
  if (topic === 'giveUp' && !canGiveUp(script, run, setup))
    return { why: 'nobody’s wait has a time limit', advice: 'Limit a wait, as in “gives up after 5 s”' };
  const limitsTurns = most > 0 && turns.includes(topic) && !('least' in claim && 'event' in claim);
  const isOverwrite = topic === 'lateWrite' || topic === 'lostUpdate';
  const why = isOverwrite || limitsTurns ? whyNoRival(isOverwrite ? 1 : most, run, setup) : undefined;
  return why === undefined ? undefined : { why, advice: 'Let another client compete' };
}

/** A text without any fault says so among its assumptions. */
function whyChargesSafe({ most }: CountAssertion, script: Script, run: RunView, setup: Setup): MissingRisk | undefined {
  if (most === 0 || most === Infinity) return undefined;
  if (chargesOf(run.trace).length === 0)
    return { why: 'nothing is charged at all', advice: 'Let a payment get through' };
  const why = hasFault(script) ? whyNoSecondCharge(run, setup) : undefined;
  const advice = `Lose the reply to a charge, as in “lose a reply to ${typedName(setup.names[0]!, setup)}”`;
  return why === undefined ? undefined : { why, advice };
}

/** @returns a clause if no payer had a reason to repeat a payment that went through. An error before the charge gives none. */
export function whyNoSecondCharge(run: RunView, setup: Setup): string | undefined {
  const { trace } = run;
  const charges = chargesOf(trace);
  if (charges.length === 0 || charges.some(({ isRepeat }) => isRepeat)) return undefined;
  const calls = callsTo(trace, setup.served);
  const first = calls.findIndex(({ event }) => event['call'] === charges[0]!.request);
  const isConfirmed = trace.header.ownCode
    ? charges.every(({ request }) => isSuccess(ownRequestsOf(trace).get(request)?.ended?.event))
    : timesOf({ who: 'somebody', does: 'succeed' }, run, setup).length > 0;
  return isConfirmed && calls.length - first === charges.length
    ? 'the reply to each charge arrives in time'
    : undefined;
}

/** A client that waits for a lock also gives up when its session ends. */
function canGiveUp({ declarations }: Script, run: RunView, setup: Setup): boolean {
  const hasLimit = declarations.some(({ actions }) => actions.some(({ does }) => does === 'giveUp'));
  const onlyWaits = setup.holds === 'lock' && !setup.served;
  return !onlyWaits || hasLimit || timesOf({ who: 'somebody', does: 'expire' }, run, setup).length > 0;
}

/** @param most how many clients can't do the harm among themselves. */
function whyNoRival(most: number, { trace }: RunView, setup: Setup): string | undefined {
  const moves = stepsOf(trace).filter(({ actor, from, to }) => from && from !== to && machineOf(actor) !== 'session');
  const movers = new Set(moves.map(({ actor }) => participantOf(actor)));
  const active = clientsIn(setup).filter((who) => movers.has(who));
  if (active.length > most || active.length === 0) return undefined;
  return active.length === 1
    ? `only ${nameInSentence(active[0]!, setup)} takes part`
    : `only ${counted(active.length, 'clients')} take part`;
}
