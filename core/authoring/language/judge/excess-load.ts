/** A steady load above a limit does its harm sooner or later. A run that ends first says nothing about that harm. */
import { throttlesOf } from '../../../analysis/facts/overload.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import { numberOf } from '../../../trace/fields.ts';
import {
  allActions,
  callGapMs,
  findAction,
  findInAny,
  firstCallers,
  participantsOf,
  type Participants,
} from '../build/participants.ts';
import type { Setup } from '../build/setup.ts';
import { isAboutRecovery, type Assertion, type Script } from '../parse/script.ts';
import { timesOf } from './event-times.ts';
import type { Judgement } from './judge.ts';
import { backlogsAt, callsMade, describeWaits, queueMachines, recoveryOf } from './overload.ts';

/** The counters and events that an excess can change. */
const failing = ['failedCall', 'giveUp', 'succeed', 'refusedCall', 'open', 'close'];
const throttling = ['throttledCall', 'throttle'];
const waiting = ['wait', 'recover'];

const advice = 'name a later time with “before”';

/** Marks a judgement as undecided if more of the same load could overturn it. */
export function inViewOfLoad(
  judged: Judgement,
  claim: Assertion,
  script: Script,
  run: RunView,
  setup: Setup,
): Judgement {
  if (!setup.sources || judged.isWitnessed || judged.isVacuous) return judged;
  const stopMs = stopOf(run);
  if (stopMs === undefined || !restsOnCalm(judged, claim, run, setup)) return judged;
  const says = whyNotForLong(
    'counter' in claim ? claim.counter.id : claim.event.does,
    participantsOf(script),
    stopMs,
    run,
    setup,
  );
  return says === undefined ? judged : { ...judged, says, isVacuous: true };
}

const stopOf = ({ trace }: RunView): number | undefined =>
  stepsOf(trace, 'client').find(({ to }) => to === 'done')?.atMs;

/** @returns a sentence if the load is more than the run could bear for long, whatever the text expects. */
export function describeExcess(script: Script, run: RunView, setup: Setup): string | undefined {
  const stopMs = setup.sources && stopOf(run);
  if (stopMs === undefined) return undefined;
  const participants = participantsOf(script);
  const actions = allActions(participants.clients);
  // Random calls build a queue now and then, which drains unless retries feed it.
  const isChance = actions.some((action) => 'isRandom' in action) && !findAction(actions, 'try');
  if (overfedQueue(participants, run, setup) || (!isChance && isGrowing(queueMachines, stopMs, run)))
    return `${stillGrowing(stopMs, run)}. ${describeWaits(callsMade(run, setup))}`;
  const isAhead = exceedsQuota(participants) && throttlesOf(run.trace).length === 0;
  return isAhead
    ? 'The steady load is above the rate limit, so calls will be throttled after this run ends.'
    : undefined;
}

const stillGrowing = (stopMs: number, run: RunView): string =>
  `The queue is still growing when the callers stop, at ${run.instant(stopMs)}`;

/** Whether a longer run could show a recovery that this one misses. Once extended, only a rate limit's next window still can. */
export function mayYetRecover(
  claim: Assertion,
  script: Script,
  { run, setup }: { run: RunView; setup: Setup },
  isExtended: boolean,
): boolean {
  if (!isAboutRecovery(claim)) return false;
  const { atMs, troubleMs, seenUntilMs, isDraining } = recoveryOf(run, setup);
  if (atMs !== undefined || troubleMs === undefined) return false;
  const { bound } = claim;
  if (bound?.is === 'before' && 'atMs' in bound.than) return bound.than.atMs > Math.max(troubleMs, seenUntilMs);
  const participants = participantsOf(script);
  const { resources } = participants;
  const failure = allActions(resources)
    .filter((action) => action.does === 'fail')
    .findLast(({ forMs }) => !forMs);
  // Under these, a calm at the end of a longer run would be chance.
  if (failure?.calls || exceedsQuota(participants)) return false;
  if (isDraining || isGrowing(queueMachines, stopOf(run) ?? 0, run)) return false;
  const quota = findInAny(resources, 'allow');
  return (
    !isExtended ||
    (quota !== undefined && throttlesOf(run.trace).some((throttle) => throttle.atMs > seenUntilMs - quota.perMs))
  );
}

/** Whether the answer is that all stays well, with no end in time. */
function restsOnCalm({ atMs, holds }: Judgement, claim: Assertion, run: RunView, setup: Setup): boolean {
  if ('event' in claim && claim.event.does === 'recover') return timesOf(claim.event, run, setup).length > 0;
  if (claim.bound && claim.bound.is !== 'after') return false;
  if ('counter' in claim) return atMs === undefined;
  const isGood = claim.event.does === 'succeed' || claim.event.does === 'close';
  return !isGood || (holds && 'how' in claim && claim.how === 'always');
}

function whyNotForLong(
  topic: string,
  participants: Participants,
  stopMs: number,
  run: RunView,
  setup: Setup,
): string | undefined {
  const { clients, resources } = participants;
  const stop = `when the callers stop, at ${run.instant(stopMs)}`;
  const hasRetries = findInAny(clients, 'try') !== undefined;
  const turnedAway = [...failing, ...throttling, ...(hasRetries ? waiting : ['recover'])];
  if (exceedsQuota(participants) && turnedAway.includes(topic))
    return topic === 'recover'
      ? 'The steady load is above the rate limit, so the calm at the end of this run wouldn’t last.'
      : `The steady load is above the rate limit, which hasn’t had its full effect ${stop}: ${advice}.`;
  const isBounded = findInAny(resources, 'queue')?.length !== Infinity;
  const atService = isBounded ? turnedAway : findInAny(clients, 'giveUp') ? failing : [];
  // The callers' own queues have no limit and no timeout.
  const queues = waiting.includes(topic) ? queueMachines : atService.includes(topic) ? ['queue'] : [];
  if (!isGrowing(queues, stopMs, run) && !queues.includes(overfedQueue(participants, run, setup) ?? ''))
    return undefined;
  return `${stillGrowing(stopMs, run)}${topic === 'recover' ? '' : `: ${advice}`}.`;
}

/** Calls per millisecond, without retries: those that are made, and those that the callers' own rate lets through. */
function steadyLoad({ clients, resources, faults }: Participants): { offered: number; sent: number } {
  const pace = findInAny(clients, 'pace');
  const killed = faults.flatMap(({ fault }) => (fault.type === 'kill' && !fault.forMs ? fault.targets : []));
  const offered = firstCallers(clients)
    .filter(({ name }) => !killed.includes(name))
    .reduce((sum, caller) => sum + 1 / (callGapMs(caller, resources) ?? Infinity), 0);
  return { offered, sent: Math.min(offered, pace ? pace.count / pace.perMs : Infinity) };
}

const exceeds = (load: number, limit = Infinity): boolean => load > limit * 1.000001;

function exceedsQuota(participants: Participants): boolean {
  const quota = findInAny(participants.resources, 'allow');
  return quota !== undefined && exceeds(steadyLoad(participants).sent * quota.perMs, quota.count);
}

/** The queue that must grow by the text's numbers, even if a minute has too few calls to show it. None if load is being shed. */
function overfedQueue(participants: Participants, run: RunView, setup: Setup): string | undefined {
  const { offered, sent } = steadyLoad(participants);
  if (exceeds(offered, sent)) return 'limiter';
  if (throttlesOf(run.trace).length > 0 || callsMade(run, setup).some(({ result }) => result !== 'answered'))
    return undefined;
  const slow = stepsOf(run.trace, 'service').findLast(({ event }) => event.type === 'slow');
  const busy = sent * (numberOf(slow?.event, 'serviceMs') ?? 0);
  const [cap, capacity] = [findInAny(participants.clients, 'cap'), findInAny(participants.resources, 'serve')];
  if (!exceeds(busy, Math.min(cap?.count ?? Infinity, capacity?.count ?? Infinity))) return undefined;
  return cap ? 'bulkhead' : 'queue';
}

/** Five periods fit into the minute that callers go on after the last change. The step is no divisor of a usual rate. */
const [periods, samples, stepMs] = [5, 270, 37];

/** A queue grows if each period's mean is above the last, or, where arrivals are random, if it never gets back down to the first's. */
function isGrowing(machines: readonly string[], stopMs: number, run: RunView): boolean {
  const timesMs = Array.from({ length: periods * samples }, (_, at) => stopMs - (periods * samples - at) * stepMs);
  const lengths = backlogsAt(timesMs, run, machines);
  const means = Array.from(
    { length: periods },
    (_, at) => lengths.slice(at * samples, (at + 1) * samples).reduce((a, b) => a + b) / samples,
  );
  return means.slice(1).every((mean, at) => mean > means[at]!) || Math.min(...lengths.slice(-samples)) > means[0]!;
}
