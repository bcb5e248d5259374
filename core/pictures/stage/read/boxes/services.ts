/** What services are busy with, and what they have answered. */

import { involving } from '../../../../analysis/check/harm.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import type { Tone } from '../../../timeline/timeline.ts';
import type { StageJob, StagePart, Status } from '../../stage.ts';
import { type Track, valueAt } from '../../track.ts';
import type { StateOf } from '../../../../machines/catalogue.ts';
import { counted } from '../../../../text/count.ts';
import { formatDuration } from '../../../../text/duration.ts';
import type { Feed } from '../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { Typed } from '../../../../trace/record.ts';
import { type Cast, type Member, membersOf } from '../cast.ts';
import { inputOf } from '../actors.ts';
import { forecast, inHindsight, keptIf, openTrack, put, totalOf, trackOf } from '../open-tracks.ts';
import { cancellationsOf, Workload } from './workload.ts';

/** With more slots or jobs than these, a gauge takes the place of the rings. */
export const [mostSlots, mostJobs] = [24, 1000];
/** With more jobs than this, a finished stage saves space on them. */
const fewJobs = 40;
/** A scenario gives a service this many slots to mean that it has no limit, so they aren't shown. */
const boundless = 100_000;

/** A story's queues have this many places in every run, so that two runs can be compared. */
const storyPlaces = 150;

const capacityOf = (input: object): number => numberOf(input, 'limit') ?? numberOf(input, 'servers') ?? 1;

/** How many calls a second its workers can answer, if all calls take equally long. */
export function throughputOf({ input }: Member): { capacity?: number } {
  const serviceMs = numberOf(input, 'serviceMs');
  return serviceMs ? { capacity: (capacityOf(input) * 1000) / serviceMs } : {};
}

/** The workers of a model or a queue, and the calls that wait for one. A finished stage also counts refusals. */
export function serverParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  const { jobs, queue, busy } = workOf(feed, member);
  const refused = countOf(feed, member, 'refused', isRefusal);
  const slots = { is: 'slots' as const, count: capacityOf(member.input), jobs, queue, ...throughputOf(member) };
  member.steps.forEach(({ event }) => {
    if (event.type === 'scale') slots.count = Math.max(slots.count, numberOf(event, 'servers') ?? 0);
  });
  if (cast.isStory && member.machine === 'workerQueue') return [{ ...slots, queue: { ...queue, places: storyPlaces } }];
  const load = (): StagePart[] => {
    const [{ count }, hasQueued] = [slots, queue.length.length > 1];
    if (count <= mostSlots && jobs.length <= mostJobs)
      return [{ is: 'slots', count, jobs: withoutIdsIfMany(jobs), ...(hasQueued && { queue }) }];
    const waiting: StagePart[] = hasQueued ? [{ is: 'queue', label: 'in the queue', ...queue }] : [];
    if (count < boundless) return [{ is: 'gauge', label: 'busy', limit: count, used: busy }, ...waiting];
    return count === Infinity ? [{ is: 'count', label: 'in progress', tone: 'calls', count: busy }] : waiting;
  };
  const refusals = () => (member.machine === 'model' ? [refused] : ifCounted(refused));
  return [inHindsight(slots, () => [...load(), ...judged(cast, member, refusals())])];
}

function withoutIdsIfMany(jobs: StageJob[]): StageJob[] {
  return jobs.length > fewJobs ? jobs.map(({ call: _, ...job }) => job) : jobs;
}

const callIn = (message: unknown): string => textOf(message, 'call') ?? textOf(message, 'id') ?? '';

export function workOf(feed: Feed, { input, steps }: Member): Workload {
  const work = new Workload(feed, numberOf(input, 'waitingRoom'));
  steps.forEach((step) => {
    const { event, effects, from } = step;
    if (from === null) work.clear(step);
    if (event.type === 'call') work.enqueue(callIn(event), step);
    if (event.type === 'cancel' && fieldOf(input, 'hearsCancel')) work.dequeue(callIn(event), step);
    if (event.type === 'worked') work.end(callIn(event), step);
    for (const effect of effects) {
      if (isRefusal(effect)) work.dequeue(callIn(effect['message'] ?? effect), step);
      // A call takes its slot before its service time is drawn.
      if (effect.type === 'draw') work.begin(work.oldest ?? '', step);
      if (effect.type === 'work') schedule(work, effect, step);
    }
    work.measure();
  });
  return work;
}

function schedule(work: Workload, effect: Typed, step: Step): void {
  const job = work.jobsOf(callIn(effect)).find(({ dueMs }) => dueMs === undefined) ?? work.begin(callIn(effect), step);
  job.dueMs = step.atMs + (numberOf(effect, 'forMs') ?? 0);
}

const sends = (type: string) => (effect: Typed) => textOf(effect['message'], 'type') === type;

function isRefusal(effect: Typed): boolean {
  return sends('throttled')(effect) || textOf(effect['outcome'], 'type') === 'failed';
}

type Count = Extract<StagePart, { is: 'count' }>;

/** A refusal that the goal tolerates is no harm. */
function judged({ harms }: Cast, { address }: Member, counts: Count[]): Count[] {
  const isHarm = involving(harms, participantOf(address)).length > 0;
  return isHarm ? counts.map((count) => ({ ...count, tone: 'harm' })) : counts;
}

function countOf(feed: Feed, { steps }: Member, label: string, counts: (effect: Typed, step: Step) => boolean): Count {
  const count = totalOf(feed, steps, (step) => step.effects.filter((effect) => counts(effect, step)).length);
  return { is: 'count', label, tone: 'done', count };
}

/** Leaves out a count that stays 0. */
const ifCounted = (part: Count): Count[] => (part.count.length > 1 ? [part] : []);

/**
 * Shows the calls that a service is working on, unless its workers already show them. A finished stage also counts the
 * failures, and the answers that came in time.
 */
export function flakyServiceParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  // In a story, a cache shows what becomes of its lookups.
  if (cast.isStory && inputOf(cast.actors, 'cache')) return [];
  const layers = membersOf(feed, cast, [participantOf(member.address)]);
  if (layers.some(({ machine, input }) => machine === 'workerQueue' && capacityOf(input) <= mostSlots)) return [];
  const [work, cancelled] = [new Workload(feed), cancellationsOf(feed)];
  member.steps.forEach((step) => {
    const { event, effects, from } = step;
    if (from === null || event.type === 'restarted') work.clear(step);
    if (event.type === 'call' && effects[0]?.type !== 'post') work.begin(callIn(event), step);
    for (const effect of effects) {
      if (effect.type === 'work') schedule(work, effect, step);
      if (effect.type === 'post') work.end(callIn(effect['message']), step);
    }
  });
  const isInTime = (effect: Typed) => sends('answered')(effect) && !cancelled.has(callIn(effect['message']));
  const answered = countOf(feed, member, 'answered', isInTime);
  const failed = countOf(feed, member, 'failed', sends('refused'));
  const slots: StagePart = { is: 'slots', jobs: work.jobs };
  const isFew = () => work.jobs.length > 0 && work.jobs.length <= fewJobs;
  return [
    inHindsight(slots, () => [...(isFew() ? [slots] : []), answered, ...(cast.isStory ? [failed] : ifCounted(failed))]),
  ];
}

/** A service counts as slow or flaky when it is worse than it was at the start of the run. */
export function healthOf(feed: Feed, cast: Cast, { input, steps }: Member): Track<Status> {
  // A fault has the colour of what it causes, except in a finished run, where only the judge gives out those colours.
  const ailing = (text: string, symptom: string, live: Tone = 'harm', finished: Tone = 'doubtful'): Status => {
    return { text, symptom, tone: cast.hindsight ? finished : live, isAiling: true };
  };
  const outages: Partial<Record<string, Status>> = {
    down: ailing('down', 'fails every call', 'harm', 'done'),
    hanging: ailing('hung', 'answers nothing', 'doubtful'),
    halfDown: ailing('half-broken', 'fails every other call'),
  } satisfies Partial<Record<StateOf<'flakyService'>, Status>>;
  const usual = { serviceMs: numberOf(input, 'serviceMs') ?? 0, failing: numberOf(input, 'failing') ?? 0 };
  let { serviceMs, failing } = usual;
  return trackOf(feed, steps, ({ atMs, event, to }): Status => {
    serviceMs = numberOf(event, 'serviceMs') ?? serviceMs;
    failing = numberOf(event, 'failing') ?? failing;
    if (atMs === 0 && !('serviceMs' in input)) usual.serviceMs = serviceMs;
    const outage = outages[to.split('.')[0]!];
    if (outage) return outage;
    if (failing > usual.failing) return ailing('flaky', 'fails at random');
    return serviceMs > usual.serviceMs
      ? { ...ailing('slow', `works ${formatDuration(serviceMs)} on a call`, 'waits'), serviceMs }
      : { text: 'healthy', tone: 'holds' };
  });
}

const admits = (effect: Typed) => effect.type === 'call' || sends('admitted')(effect);
/** As a layer, a limiter also passes on the refusals of those below it. */
const refuses = (effect: Typed, { event }: Step) => event.type !== 'settled' && isRefusal(effect);

/** How much of a window's quota is used, who waits for a turn, and who was refused. */
export function limiterParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  const asks = ({ event }: Step) => Number(['acquire', 'call'].includes(event.type));
  const answers = (step: Step) => step.effects.filter((effect) => admits(effect) || refuses(effect, step)).length;
  const waiting = totalOf(feed, member.steps, (step) => asks(step) - answers(step));
  const refused = countOf(feed, member, member.address.includes('/') ? 'limited' : 'refused', refuses);
  return [
    quotaGauge(feed, member) ?? countOf(feed, member, 'let through', admits),
    keptIf({ is: 'queue', label: 'waiting', length: waiting }, () => waiting.length > 1),
    inHindsight(refused, () => judged(cast, member, ifCounted(refused))),
  ];
}

const windowNames: Readonly<Record<number, string>> = { 1000: 'a second', 60_000: 'a minute' };

function quotaGauge(feed: Feed, { input, steps }: Member): StagePart | undefined {
  const quota = fieldOf(input, 'quota');
  const [limit, windowMs] = [numberOf(quota, 'quota'), numberOf(quota, 'windowMs')];
  if (limit === undefined || windowMs === undefined || textOf(input, 'per') === 'caller') return undefined;
  const used = openTrack(feed, 0);
  steps.forEach((step) => {
    const before = step.from === null ? 0 : valueAt(used, step)!;
    put(used, step, before + step.effects.filter(admits).length);
    forecast(used, step, (Math.floor(step.atMs / windowMs) + 1) * windowMs, 0);
  });
  return { is: 'gauge', label: windowNames[windowMs] ?? `in ${formatDuration(windowMs)}`, limit, used };
}

/** Limitation: it assumes that all processes' semaphores have the same number of permits. */
export function semaphoreParts(feed: Feed, cast: Cast): StagePart[] {
  const semaphores = membersOf(feed, cast).filter(({ machine }) => machine === 'localSemaphore');
  const limit = numberOf(semaphores[0]!.input, 'permits')!;
  const emitted = ({ effects }: Step, wanted: string) => Number(effects.some(({ type }) => type === wanted));
  const used = semaphores.map(({ steps }) =>
    totalOf(feed, steps, (step) => emitted(step, 'held') - emitted(step, 'released')),
  );
  return [{ is: 'meters', label: `${counted(limit, 'permits')} each`, limit, used }];
}
