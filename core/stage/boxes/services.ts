/** What services are busy with, and what they have answered. */

import { involving } from '../../check/harm.ts';
import { type Step, stepsOf } from '../../facts/steps.ts';
import type { Tone } from '../../frame/figure/figure.ts';
import type { Lifetime, StageJob, StagePart } from '../../frame/stage/stage.ts';
import { type Instant, instantOf, setValue, type Track } from '../../frame/stage/track.ts';
import { counted } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Typed } from '../../trace/record.ts';
import { emits } from '../code/listing.ts';
import type { Run } from '../run.ts';
import { type Member, membersOf } from './members.ts';
import { countAlive, setValueBetween, startingWith, totalOf } from './tracks.ts';

/** With more slots or jobs than these, a gauge takes the place of the cells. */
const [mostSlots, mostJobs] = [12, 1000];
/** So many slots only stand in for a service without a capacity, and aren't shown. */
const boundless = 100_000;

/** The slots of a model or a queue of workers, the calls that wait for one, and those that were refused. */
export function serverParts(run: Run, member: Member): StagePart[] {
  const { input, steps } = member;
  const { jobs, stays, waiting, busy } = workOf(member);
  const cancellations = cancellationsIn(run);
  const scaled = steps.flatMap(({ event }) => (event.type === 'scale' ? [numberOf(event, 'servers') ?? 0] : []));
  const count = Math.max(numberOf(input, 'limit') ?? numberOf(input, 'servers') ?? 1, ...scaled);
  const parts: StagePart[] = [];
  if (count <= mostSlots && jobs.length <= mostJobs)
    parts.push({ is: 'slots', count, jobs: withAbandonment(jobs, cancellations) });
  else if (count < boundless) parts.push({ is: 'gauge', label: 'busy', limit: count, used: busy });
  else if (count === Infinity) parts.push({ is: 'count', label: 'in progress', tone: 'calls', count: busy });
  const abandoned = abandonedIn(stays, cancellations);
  if (waiting.length > 1)
    parts.push({ is: 'queue', label: 'in the queue', length: waiting, ...(abandoned.length > 1 && { abandoned }) });
  const refused = countOf(steps, 'refused', toneOfFailures(run, member), isRefusal);
  return member.machine === 'model' ? [...parts, refused] : [...parts, ...ifCounted(refused)];
}

interface Work {
  jobs: (StageJob & { call: string })[];
  /** By call: when it left the queue, or undefined if it is still there. */
  stays: Map<string, Instant | undefined>;
  waiting: Track<number>;
  busy: Track<number>;
}

function workOf({ input, steps }: Member): Work {
  const work: Work = { jobs: [], stays: new Map(), waiting: startingWith(0), busy: startingWith(0) };
  /** The caller of each call that waits, oldest first. */
  const queue = new Map<string, string>();
  const slots: (Work['jobs'][number] | undefined)[] = [];
  const leave = (call: string, at: Instant) => {
    if (queue.delete(call)) work.stays.set(call, instantOf(at));
  };
  const begin = (call: string, at: Instant) => {
    const slot = slots.includes(undefined) ? slots.indexOf(undefined) : slots.length;
    const job = { call, slot, from: instantOf(at), caller: participantOf(queue.get(call) ?? '') };
    leave(call, at);
    work.jobs.push((slots[slot] = job));
    return work.jobs.at(-1)!;
  };
  const end = (job: StageJob | undefined, at: Instant) => {
    if (job) [job.to, slots[job.slot]] = [instantOf(at), undefined];
  };
  for (const step of steps) {
    const { event, effects, from } = step;
    const call = textOf(event, 'call') ?? textOf(event, 'id') ?? '';
    // A restarted process has forgotten its work.
    if (from === null) for (const job of slots) end(job, step);
    if (from === null) for (const waiting of queue.keys()) leave(waiting, step);
    if (event.type === 'call') {
      queue.set(call, textOf(event, 'from') ?? '');
      work.stays.set(call, undefined);
    }
    if (event.type === 'cancel' && fieldOf(input, 'hearsCancel')) leave(call, step);
    if (event.type === 'worked')
      end(
        slots.find((job) => job?.call === call),
        step,
      );
    for (const effect of effects) {
      if (isRefusal(effect)) leave(textOf(effect['message'] ?? effect, 'call') ?? '', step);
      // A call takes its slot before its service time is drawn.
      if (effect.type === 'draw') begin(queue.keys().next().value ?? '', step);
      if (effect.type !== 'work') continue;
      const id = textOf(effect, 'id') ?? '';
      const job = slots.find((own) => own?.call === id && own.dueMs === undefined) ?? begin(id, step);
      job.dueMs = step.atMs + (numberOf(effect, 'forMs') ?? 0);
    }
    setValue(work.waiting, step, queue.size);
    setValue(work.busy, step, slots.filter(Boolean).length);
  }
  return work;
}

type Cancellations = ReadonlyMap<unknown, Instant>;

/** @returns by call, when its caller stopped waiting. */
function cancellationsIn({ trace }: Run): Cancellations {
  const cancellations = new Map<unknown, Instant>();
  for (const step of stepsOf(trace))
    for (const { type, call } of step.effects)
      if (type === 'cancel' && !cancellations.has(call)) cancellations.set(call, instantOf(step));
  return cancellations;
}

/** @returns how many calls are in the queue although nobody waits for them. */
function abandonedIn(stays: Work['stays'], cancellations: Cancellations): Track<number> {
  const lives = [...stays].flatMap(([call, to]): Lifetime[] => {
    const from = cancellations.get(call);
    return from && from.seq < (to?.seq ?? Infinity) ? [{ from, ...(to && { to }) }] : [];
  });
  return countAlive(lives);
}

function withAbandonment(jobs: Work['jobs'], cancellations: Cancellations): StageJob[] {
  return jobs.map(({ call, ...job }) => {
    const cancelled = cancellations.get(call);
    return cancelled && cancelled.seq < (job.to?.seq ?? Infinity) ? { ...job, abandoned: cancelled } : job;
  });
}

const sends = (type: string) => (effect: Typed) => textOf(effect['message'], 'type') === type;

function isRefusal(effect: Typed): boolean {
  return sends('throttled')(effect) || textOf(effect['outcome'], 'type') === 'failed';
}

/** A refusal that the goal tolerates is no harm. */
function toneOfFailures({ harms }: Run, { address }: Member): Tone {
  return involving(harms, participantOf(address)).length > 0 ? 'harm' : 'waits';
}

type Count = Extract<StagePart, { is: 'count' }>;

function countOf(
  steps: readonly Step[],
  label: string,
  tone: Tone,
  counts: (effect: Typed, step: Step) => boolean,
): Count {
  return {
    is: 'count',
    label,
    tone,
    count: totalOf(steps, (step) => step.effects.filter((effect) => counts(effect, step)).length),
  };
}

/** Leaves out a count that stays 0. */
const ifCounted = (part: Count): Count[] => (part.count.length > 1 ? [part] : []);

/** An answer to a caller who has stopped waiting isn't counted. */
export function flakyServiceParts(run: Run, { steps }: Member): StagePart[] {
  const cancellations = cancellationsIn(run);
  const isInTime = (effect: Typed, { seq }: Step) =>
    sends('answered')(effect) && seq < (cancellations.get(textOf(effect['message'], 'call'))?.seq ?? Infinity);
  return [
    countOf(steps, 'answered', 'done', isInTime),
    ...ifCounted(countOf(steps, 'failed', 'waits', sends('refused'))),
  ];
}

const admits = (effect: Typed) => effect.type === 'call' || sends('admitted')(effect);
/** As a layer, a limiter also passes on the refusals of those below it. */
const refuses = (effect: Typed, { event }: Step) => event.type !== 'settled' && isRefusal(effect);

/** How much of a window's quota is used, who waits for a turn, and who was refused. */
export function limiterParts(run: Run, member: Member): StagePart[] {
  const { steps } = member;
  const answers = (step: Step) => step.effects.filter((effect) => admits(effect) || refuses(effect, step)).length;
  const waiting = totalOf(steps, (step) => Number(['acquire', 'call'].includes(step.event.type)) - answers(step));
  const queue: StagePart[] = waiting.length > 1 ? [{ is: 'queue', label: 'waiting', length: waiting }] : [];
  const used = quotaGauge(run, member) ?? countOf(steps, 'let through', 'done', admits);
  return [
    used,
    ...queue,
    ...ifCounted(
      countOf(steps, member.address.includes('/') ? 'limited' : 'refused', toneOfFailures(run, member), refuses),
    ),
  ];
}

const windowNames: Readonly<Record<number, string>> = { 1000: 'a second', 60_000: 'a minute' };

function quotaGauge({ endMs }: Run, { input, steps }: Member): StagePart | undefined {
  const quota = fieldOf(input, 'quota');
  const [limit, windowMs] = [numberOf(quota, 'quota'), numberOf(quota, 'windowMs')];
  if (limit === undefined || windowMs === undefined || textOf(input, 'per') === 'caller') return undefined;
  const used = startingWith(0);
  for (const [index, step] of steps.entries()) {
    const before = step.from === null ? 0 : used.at(-1)![2];
    setValue(used, step, before + step.effects.filter(admits).length);
    const resetMs = (Math.floor(step.atMs / windowMs) + 1) * windowMs;
    if (resetMs <= (steps[index + 1]?.atMs ?? endMs)) setValueBetween(used, step, resetMs, 0);
  }
  return { is: 'gauge', label: windowNames[windowMs] ?? `in ${formatDuration(windowMs)}`, limit, used };
}

/** Limitation: it assumes that all processes' semaphores have the same number of permits. */
export function semaphoreParts(run: Run): StagePart[] {
  const semaphores = membersOf(run).filter(({ machine }) => machine === 'localSemaphore');
  const limit = numberOf(run.actors[semaphores[0]!.address]!.input, 'permits')!;
  const used = semaphores.map(({ steps }) =>
    totalOf(steps, (step) => Number(emits(step, 'held')) - Number(emits(step, 'released'))),
  );
  return [{ is: 'meters', label: `${counted(limit, 'permits')} each`, limit, used }];
}
