/** What a caller puts around its calls: threads, retries and a breaker. */

import { isSuccess, turnsAway } from '../../../../../analysis/facts/calls.ts';
import type { Step } from '../../../../../analysis/facts/steps.ts';
import { wordsFor } from '../../../../words/state-words.ts';
import type { CrowdBox, StagePart, StageTry, Status, SwitchState, Timed } from '../../../stage.ts';
import type { Track } from '../../../track.ts';
import type { MachineId, StateOf } from '../../../../../machines/catalogue.ts';
import { formatDuration } from '../../../../../text/duration.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import type { Typed } from '../../../../../trace/record.ts';
import { type Cast, type Member, membersOf } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import {
  add,
  derived,
  inHindsight,
  keptIf,
  latest,
  merged,
  openTrack,
  put,
  totalOf,
  trackOf,
} from '../../open-tracks.ts';
import { windowOf } from './breaker-window.ts';
import { deathsOf } from '../condition.ts';
import { mostJobs, mostSlots } from '../services.ts';
import { Workload } from '../workload.ts';

interface Caller {
  parts: StagePart[];
  /** How its latest call is going. */
  status?: Track<Status>;
}

/** A caller's card has one part for its threads or its retries, and one for its breaker. */
export function callerOf(feed: Feed, cast: Cast, members: readonly Member[]): Caller {
  const running = (...ids: MachineId[]) => members.filter(({ machine }) => ids.includes(machine));
  const [[pool], [breaker], [timeout]] = [running('bulkhead'), running('breaker'), running('callTimeout')];
  const retries = running('retry', 'kazooRetry');
  const timeoutMs = retries.length > 0 ? undefined : numberOf(timeout?.input, 'totalMs');
  const own = (pool && threadsOf(feed, cast, pool, timeoutMs)) ?? retriesOf(feed, cast, retries);
  return breaker ? { ...own, parts: [...own.parts, breakerPart(feed, cast, breaker)] } : own;
}

function threadsOf(
  feed: Feed,
  cast: Cast,
  { input, steps }: Member,
  timeoutMs: number | undefined,
): Caller | undefined {
  const count = numberOf(input, 'maxConcurrent') ?? Infinity;
  if (count > mostSlots) return undefined;
  const work = new Workload(feed, numberOf(input, 'queueLength'));
  const [last, cameMs] = [openTrack<Status>(feed, statuses.idle), new Map<string, number>()];
  const leave = (call: string, step: Step) => {
    work.dequeue(call, step);
    work.end(call, step);
    cameMs.delete(call);
  };
  steps.forEach((step) => {
    const { atMs, event, effects, from } = step;
    const call = textOf(event, 'call') ?? '';
    if (from === null) work.clear(step);
    if (event.type === 'cancel') leave(call, step);
    if (event.type === 'call') {
      work.enqueue(call, step);
      cameMs.set(call, atMs);
    } else if (event.type === 'settled') put(last, step, lastCall(event, atMs - (cameMs.get(call) ?? atMs)));
    for (const effect of effects.filter(({ type }) => type === 'settled')) leave(textOf(effect, 'call')!, step);
    for (const effect of effects.filter(({ type }) => type === 'call')) {
      const job = work.begin(textOf(effect, 'call')!, step);
      if (timeoutMs) job.dueMs = atMs + timeoutMs;
    }
    work.measure();
  });
  const { jobs, queue } = work;
  let isExhausted = false;
  const withExhaustion = () => {
    // It takes a few waiting calls to begin and none to end, so that a pool at its limit doesn't flicker.
    isExhausted = (latest(queue.length) ?? 0) > (isExhausted ? 0 : 2);
    return isExhausted ? exhausted : latest(last);
  };
  const status = cast.hindsight ? last : derived(feed, [last, queue.length], withExhaustion);
  return { status, parts: [keptIf({ is: 'threads', count, jobs, queue }, () => jobs.length <= mostJobs)] };
}

const exhausted: Status = { text: 'is out of threads', short: 'no threads', tone: 'harm', isAiling: true };

function lastCall(settled: Typed, tookMs: number): Status {
  const failure = textOf(settled['outcome'], 'error') === 'rejected' ? 'refused' : 'failed';
  const took = tookMs > 0 ? `in ${formatDuration(tookMs)}` : 'at once';
  if (isSuccess(settled)) return { text: `last call: answered ${took}`, short: `OK ${took}`, tone: 'holds' };
  return { text: `last call: ${failure} ${took}`, short: `${failure} ${took}`, tone: 'done' };
}

const statuses: Record<StageTry['phase'], Status> = {
  idle: { text: 'is idle', tone: 'done' },
  calling: { text: 'is calling', tone: 'calls' },
  sleeping: { text: 'waits to try again', short: 'waits to retry', tone: 'waits' },
  answered: { text: 'has the answer', tone: 'holds' },
  failed: { text: 'has an error', tone: 'done' },
  timedOut: { text: 'has timed out', tone: 'doubtful' },
};

/** The earliest timer that a step sets. */
function timerOf({ atMs, set = {} }: Step): Timed {
  const dueMs = Math.min(...Object.values(set));
  return Number.isFinite(dueMs) ? { dueMs, forMs: dueMs - atMs } : {};
}

function phaseOf({ words }: Cast, { actor, to, effects }: Step): StageTry['phase'] {
  const { mark } = wordsFor(words, actor, to);
  if (mark === 'calls') return 'calling';
  if (mark === 'backs-off') return 'sleeping';
  const settled = effects.find(({ type }) => type === 'settled');
  if (!settled) return 'idle';
  if (isSuccess(settled)) return 'answered';
  return textOf(settled['outcome'], 'error') === 'timeout' ? 'timedOut' : 'failed';
}

function triesOf(feed: Feed, cast: Cast, { steps }: Member): Track<StageTry> {
  let attempt: number | undefined;
  return trackOf(feed, steps, (step) => {
    attempt = numberOf(step.values, 'attempt') ?? attempt;
    if (step.from === step.to) return undefined;
    return { phase: phaseOf(cast, step), ...(attempt && { attempt }), ...timerOf(step) };
  });
}

/** @param copies each handles one call at a time. */
function retriesOf(feed: Feed, cast: Cast, copies: readonly Member[]): Caller {
  const [first, second] = copies;
  if (!first) return { parts: [] };
  const limit = numberOf(first.input, 'totalCalls') ?? Infinity;
  if (!second) {
    const tries = triesOf(feed, cast, first);
    const status = derived(feed, [tries], () => statuses[latest(tries)!.phase]);
    return { status, parts: [{ is: 'tries', tries, ...(limit < Infinity && { limit }) }] };
  }
  const counts = { calling: openTrack(feed, 0), sleeping: openTrack(feed, 0) };
  const phases = new Map<string, string>();
  merged(...copies.map(({ steps }) => steps)).forEach((step) => {
    const [before, after] = [phases.get(step.actor), phaseOf(cast, step)];
    phases.set(step.actor, after);
    for (const [phase, count] of Object.entries(counts))
      add(count, step, Number(after === phase) - Number(before === phase));
  });
  return { parts: [{ is: 'retries', ...counts }] };
}

const sleepers: readonly MachineId[] = ['retry', 'caller', 'taskSeeker', 'poller'];

/**
 * Follows the attempts of each member of a crowd. For machines other than `retry` only the sleeps are followed, since a
 * member's line in the listing shows the rest.
 */
export function crowdTries(feed: Feed, cast: Cast, participants: readonly string[]): Pick<CrowdBox, 'tries' | 'fates'> {
  const members = membersOf(feed, cast, participants).filter(({ machine }) => sleepers.includes(machine));
  const askers = membersOf(feed, cast, participants).filter(({ machine }) => machine === 'asker');
  if (members.length === 0 && askers.length === participants.length && inputOf(cast.actors, 'relay'))
    return { fates: askers.map((member) => fateOf(feed, member)) };
  if (members.length !== participants.length) return {};
  const sleep = (step: Step): StageTry =>
    phaseOf(cast, step) === 'sleeping' ? { phase: 'sleeping', ...timerOf(step) } : { phase: 'idle' };
  const follow = (member: Member) =>
    member.machine === 'retry' ? triesOf(feed, cast, member) : trackOf(feed, member.steps, sleep, { phase: 'idle' });
  const fates = members[0]?.machine === 'caller' && { fates: members.map((member) => fateOf(feed, member)) };
  return { tries: members.map(follow), ...fates };
}

type Fate = 'answered' | 'gave up';

const fatesByState: Partial<Record<string, Fate>> = {
  done: 'answered',
  answered: 'answered',
  refused: 'gave up',
  failed: 'gave up',
} satisfies Partial<Record<StateOf<'caller' | 'asker'>, Fate>>;

function fateOf(feed: Feed, { address, steps }: Member): NonNullable<CrowdBox['fates']>[number] {
  const outcome = trackOf(feed, steps, ({ to }) => fatesByState[to] ?? null);
  const isDead = deathsOf(feed, steps, participantOf(address));
  return derived(feed, [outcome, isDead], () => latest(outcome) ?? (latest(isDead) ? 'died' : null));
}

const positions: Partial<Record<string, SwitchState['position']>> = {
  open: 'open',
  isolated: 'open',
  halfOpen: 'half-open',
} satisfies Partial<Record<StateOf<'breaker'>, SwitchState['position']>>;

/** The ticks of more calls than this would merge. */
const mostTicks = 1000;

function breakerPart(feed: Feed, cast: Cast, member: Member): StagePart {
  const { address, input, steps } = member;
  const part: StagePart = {
    is: 'breaker',
    state: openTrack<SwitchState>(feed, { position: 'closed' }),
    failures: openTrack(feed),
    refused: totalOf(feed, steps, (step) => Number(turnsAway(step))),
  };
  const open = fieldOf(fieldOf(input, 'rules'), 'open');
  let failures: number | undefined;
  steps.forEach((step) => {
    const { event, from, to, values } = step;
    const position = positions[to.split('.')[0]!] ?? 'closed';
    const limit = numberOf(values, 'limit');
    if (limit !== undefined) part.limit = limit;
    failures = numberOf(values, 'failures') ?? failures;
    // Calls that fail after it has opened don't count towards anything.
    const counts = position === 'closed' || latest(part.state)!.position === 'closed';
    if (counts && failures !== undefined) put(part.failures, step, failures);
    const isProlonged = textOf(open, 'since') === 'lastFailure' && event.type === 'settled' && !isSuccess(event);
    if (to === 'open.resting' && (from !== to || isProlonged)) put(part.state, step, { position, ...rest(open, step) });
    else if (from !== to) put(part.state, step, { position, ...timerOf(step) });
  });
  const window = cast.hindsight && participantOf(address) === 'breaker' ? windowOf(feed, cast, member) : undefined;
  return inHindsight(part, () => [window && window.calls.length <= mostTicks ? { ...part, window } : part]);
}

/** A breaker that checks the time at each call sets no timer, so its wait is known only if it never varies. */
function rest(open: unknown, { atMs }: Step): Timed {
  const forMs = numberOf(open, 'firstMs')!;
  return numberOf(open, 'jitter') === 0 && numberOf(open, 'factor') === 1 ? { dueMs: atMs + forMs, forMs } : {};
}
