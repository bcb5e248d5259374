import { stepsOf } from '../facts/steps.ts';
import type { MachineMove, StageBox, StageMachine } from '../frame/stage/stage.ts';
import type { Track } from '../frame/stage/track.ts';
import type { Actors } from '../kernel/actor.ts';
import { numberOf } from '../trace/fields.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Trace } from '../trace/record.ts';
import type { Run } from './run.ts';

/** The changes of state of all actors that run one machine. */
interface MachineHistory extends Pick<StageMachine, 'id' | 'moves'> {
  byActor: Map<string, Track<number>>;
}

/** The machines that lessons are about, in the order in which a box offers them. */
const mainMachines = [
  ...['program', 'caller', 'election', 'breaker', 'follower', 'registrar', 'reader', 'taskSeeker', 'taskWorker'],
  // A job's code is on its card, and the lock is one line of it.
  'scheduledJob',
  ...[
    'lock',
    'homemadeLock',
    'singleZnodeLock',
    'kazooLock',
    'lockClient',
    'lease',
    'semaphore',
    'retry',
    'kazooRetry',
  ],
];

/** The states of these only say whether a timer runs. Without another machine, they say nothing about a box's code. */
const timerMachines = ['callTimeout', 'cache'];

/** Limitation: a machine that changes state more often, as a timeout does in a stream of calls, is left off the stage. */
const mostChanges = 10_000;

/** @returns the machines that the boxes flip to, main ones first. */
export function stageMachines(run: Run, boxes: readonly StageBox[]): StageMachine[] {
  const boxOf = new Map(boxes.flatMap((box) => box.members.map((member) => [member, box] as const)));
  const histories = machineHistories(run.trace, run.actors).filter(isWorthShowing);
  const charted = new Set(
    histories
      .filter(({ id }) => !timerMachines.includes(id))
      .flatMap(({ byActor }) => [...byActor.keys()].map((address) => boxOf.get(participantOf(address)))),
  );
  const isAboutSession = boxes.some((box) => box.kind === 'card' && box.parts.some(({ is }) => is === 'silence'));
  const order = isAboutSession ? ['session', ...mainMachines] : mainMachines;
  return histories.toSorted(byImportance(order)).flatMap(({ id, moves, byActor }) => {
    const actors = [...byActor].flatMap(([address, track]) => {
      const who = participantOf(address);
      const box = boxOf.get(who);
      if (!box || !charted.has(box)) return [];
      const name = box.members.length === 1 ? box.name : run.capitalize(run.nameOf(who));
      return [{ box: box.id, name, moves: track }];
    });
    const hasPermits = (address: string) => (numberOf(run.actors[address]!.input, 'permits') ?? 1) > 1;
    const isSemaphore = id === 'lock' && [...byActor.keys()].every(hasPermits);
    return actors.length === 0 ? [] : [{ id, ...(isSemaphore && { isSemaphore }), moves, actors }];
  });
}

export function machineHistories(trace: Trace, actors: Actors): MachineHistory[] {
  const histories = new Map<string, MachineHistory>();
  const indexes = new Map<string, number>();
  for (const { actor, atMs, seq, from, to, event, guard } of stepsOf(trace)) {
    const id = from === to ? undefined : actors[actor]?.machine.id;
    if (id === undefined) continue;
    if (!histories.has(id)) histories.set(id, { id, moves: [], byActor: new Map() });
    const { moves, byActor } = histories.get(id)!;
    const key = `${id}|${from}|${to}|${event.type}|${guard}`;
    if (!indexes.has(key)) {
      indexes.set(key, moves.length);
      moves.push({ from, to, event: event.type, ...(guard !== undefined && { guard }) } satisfies MachineMove);
    }
    if (!byActor.has(actor)) byActor.set(actor, []);
    byActor.get(actor)!.push([atMs, seq, indexes.get(key)!]);
  }
  return [...histories.values()];
}

/** A machine that stays in its first state has no chart to speak of. */
function isWorthShowing({ moves, byActor }: MachineHistory): boolean {
  const changes = [...byActor.values()].reduce((sum, track) => sum + track.length, 0);
  return changes <= mostChanges && moves.some(({ from }) => from !== null);
}

function byImportance(order: readonly string[]): (a: MachineHistory, b: MachineHistory) => number {
  return (a, b) => rankOf(a, order) - rankOf(b, order) || b.moves.length - a.moves.length;
}

/** Every ZooKeeper client has a session, so it usually says the least about a process. */
function rankOf({ id }: MachineHistory, order: readonly string[]): number {
  if (order.includes(id)) return order.indexOf(id);
  return order.length + (id === 'session' ? 1 : 0);
}
