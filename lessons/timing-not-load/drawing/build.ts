/** Reads a doorway from a run. It goes by messages and znodes, so it also works for a reader's own code. */
import { sum } from '../../../core/collections/sum.ts';
import { deathOf, killed } from '../../../core/analysis/facts/faults.ts';
import { holdingsOf } from '../../../core/analysis/facts/holdings.ts';
import { inRows } from '../../../core/analysis/facts/rows.ts';
import { effectsIn, type Step, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { znodesOf } from '../../../core/analysis/facts/znodes.ts';
import { boxesOfKind } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage, StageFlight, Status } from '../../../core/pictures/stage/stage.ts';
import { indexAt, setValue, type Track } from '../../../core/pictures/stage/track.ts';
import { emits } from '../../../core/pictures/stage/read/actors.ts';
import type { DrawingBuilder } from '../../../core/pictures/stage/read/drawing-builder.ts';
import { beforeStart, latest } from '../../../core/pictures/stage/read/open-tracks.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { fieldOf, numberOf, textOf } from '../../../core/trace/fields.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { doorwayId, type DoorwayLimit, hasBypass, type StageDoorway, type Visitor, type VisitPhase } from './data.ts';

type Visitors = ReadonlyMap<string, Visitor>;

/** A shorter wait is only the round trip to a limit that has room. */
const shortestWaitMs = 100;
/** The states in which a caller, or a reader's code, has stopped trying. */
const finalStates = new Set(['refused', 'crashed', 'gaveUp', 'returned']);

export interface DoorwayOptions {
  /** The box that the crowd calls. */
  service: string;
}

/** Keeps only the flights that pass the doorway. It declines a run unless the service's callers are one crowd. */
const builder: DrawingBuilder<StageDoorway, DoorwayOptions> = {
  stream(stage, run, options, _speed, usual) {
    const [crowd] = boxesOfKind(stage, 'crowd');
    const service = boxesOfKind(stage, 'panel').find(({ id }) => id === options.service);
    if (!crowd || !service) return undefined;
    const flights = (stage.flights ?? []).filter(({ wire }) => stage.wires[wire]!.between[1] === service.id);
    const visitors = visitorsOf(run.trace, crowd.members, service.id);
    if (flights.some(({ caller }) => !visitors.has(caller))) return undefined;
    const limit = limitOf(stage, run, service.id);
    const boxes = stage.boxes.map((box) => (box === service ? { ...service, status: speedOf(run, service.id) } : box));
    return {
      stage: usual({ ...stage, boxes, flights }),
      data: {
        crowd: crowd.id,
        service: service.id,
        limit,
        visitors: [...visitors.values()],
        detours: detoursOf(flights, visitors, limit),
      },
      areas: [doorwayId],
    };
  },
};
export default builder;

function visitorsOf(trace: Trace, members: readonly string[], service: string): Visitors {
  const visitors = new Map<string, Visitor>(members.map((who) => [who, { phase: [], periodMs: periodOf(trace, who) }]));
  for (const record of trace.records) {
    const victim = record.kind === 'fault' ? visitors.get(killed(record) ?? '') : undefined;
    if (victim && latest(victim.phase) !== 'answered') setValue(victim.phase, record, 'dead');
    if (record.kind !== 'step') continue;
    const isAccepted = record.actor === service && emits(record, 'work');
    const { phase } = visitors.get(participantOf(isAccepted ? String(record.event['from']) : record.actor)) ?? {};
    if (!phase || (isAccepted && latest(phase) === 'dead')) continue;
    const next = isAccepted ? 'served' : phaseAfter(record, latest(phase), service);
    if (next === undefined) continue;
    const [sinceMs = 0, , before] = phase.at(-1) ?? [];
    if (before === 'in-line' && next === 'calling' && record.atMs - sinceMs < shortestWaitMs) phase.pop();
    setValue(phase, record, next);
  }
  return visitors;
}

/** @param step of any of a member's machines. @returns undefined if the phase stays. */
function phaseAfter(step: Step, before: VisitPhase | undefined, service: string): VisitPhase | undefined {
  const { event, effects, from, to } = step;
  const receivers = effects.filter(({ type }) => type === 'post').map((effect) => effect['to']);
  if (receivers.includes(service)) return 'calling';
  if (event.type === 'answered') return 'answered';
  if (finalStates.has(to) && from !== to) return before === 'answered' ? undefined : 'failed';
  if (event.type === 'throttled') return finalStates.has(to) || to === 'idle' ? 'failed' : 'retrying';
  if (receivers.length > 0 || event.type === 'acquire') return 'in-line';
  // A reader's code may release a lock before it calls.
  if (before === 'in-line' && event.type === 'release') return 'calling';
  return before === 'dead' && from === null ? 'idle' : undefined;
}

function periodOf(trace: Trace, who: string): number | undefined {
  const [first, second] = stepsOf(trace, `${who}/caller`).filter(({ event }) => event.type === 'start');
  return first && second && second.atMs - first.atMs;
}

function limitOf(stage: Stage, run: Run, service: string): DoorwayLimit {
  for (const { id, parts } of boxesOfKind(stage, 'panel').filter(({ id }) => id !== service)) {
    const [part] = parts;
    if (part?.is === 'gauge') return { is: 'quota', quota: part.limit, period: part.label, used: part.used };
    if (part?.is === 'meters') return { is: 'local', permits: part.limit, used: part.used };
    const intervalMs = numberOf(fieldOf(run.actors[id]?.input, 'quota'), 'intervalMs');
    if (intervalMs === undefined) continue;
    const answers = effectsIn(stepsOf(run.trace, id), 'post');
    const admissions = answers.filter(({ effect }) => textOf(effect['message'], 'type') === 'admitted');
    return { is: 'pace', intervalMs, passedMs: admissions.map(({ atMs }) => atMs) };
  }
  return sharedLimitOf(run);
}

/** The permits of all locks and semaphores, as ZooKeeper sees them: a dead holder keeps its permit until it expires. */
function sharedLimitOf({ trace, actors }: Run): DoorwayLimit {
  const locks = Object.values(actors).filter(({ machine }) => machine.id === 'lock');
  if (locks.length === 0) return { is: 'none', usesZooKeeper: znodesOf(trace).length > 0 };
  const permitsByPath = new Map(locks.map(({ input }) => [textOf(input, 'path'), numberOf(input, 'permits') ?? 1]));
  const permits = [...permitsByPath].flatMap(([path, count]) => {
    const holders = holdingsOf(trace, Number.MAX_SAFE_INTEGER, { path, permits: count });
    return inRows(
      holders.map(({ participant, fromMs, toMs }) => ({ fromMs, toMs, diedMs: deathOf(trace, participant)?.atMs })),
      // A reader may ask for any number, so only those that can be taken are drawn.
      Math.min(count, locks.length),
    );
  });
  return {
    is: 'shared',
    count: sum([...permitsByPath.values()]),
    permits,
  };
}

function detoursOf(flights: readonly StageFlight[], visitors: Visitors, limit: DoorwayLimit): StageDoorway['detours'] {
  const detours: StageDoorway['detours'] = {};
  for (const { from, caller, isReply, kind } of flights) {
    const { phase } = visitors.get(caller)!;
    const before = isReply ? undefined : phase[indexAt(phase, from) - 1]?.[2];
    if (before === 'in-line') detours[from.seq] = 'from-line';
    if (hasBypass(limit) && (before === 'retrying' || kind === 'error')) detours[from.seq] = 'bypass';
  }
  return detours;
}

/** How long the service takes for a call. It ails while that is longer than at its best. */
function speedOf({ trace, actors }: Run, service: string): Track<Status> {
  const changes = [{ ...beforeStart, event: actors[service]!.input }, ...stepsOf(trace, service)].flatMap((step) => {
    const serviceMs = numberOf(step.event, 'serviceMs');
    return serviceMs === undefined ? [] : [{ step, serviceMs }];
  });
  const bestMs = Math.min(...changes.map(({ serviceMs }) => serviceMs));
  return changes.map(({ step, serviceMs }) => {
    const short = `${formatDuration(serviceMs)} a call`;
    const slow: Status = { text: `slow: ${short}`, short, tone: 'doubtful', isAiling: true };
    return [step.atMs, step.seq, serviceMs > bestMs ? slow : { text: short, tone: 'done' }];
  });
}
