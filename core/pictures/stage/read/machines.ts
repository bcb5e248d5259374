import type { Step } from '../../../analysis/facts/steps.ts';
import { mostNamed } from '../has-chart.ts';
import type { MachineMove, Stage, StageMachine } from '../stage.ts';
import { firedTimer } from '../../words/fired-timer.ts';
import type { MachineId } from '../../../machines/catalogue.ts';
import type { Feed, Stream } from '../../../trace/feed.ts';
import { numberOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import { type Cast, membersOf } from './cast.ts';
import { openTrack, put, trackOf } from './open-tracks.ts';
import { boxFinder, type BoxRole } from './roles.ts';

type Actor = StageMachine['actors'][number];

/** The machines that lessons are about, in the order in which a box offers them. */
const mainMachines: readonly MachineId[] = [
  'program',
  'caller',
  'election',
  'breaker',
  'follower',
  'registrar',
  'reader',
  'taskSeeker',
  'taskWorker',
  // A job's code is on its card, and the lock is one line of it.
  'scheduledJob',

  'lock',
  'homemadeLock',
  'singleZnodeLock',
  'kazooLock',
  'lockClient',
  'lease',
  'semaphore',
  'retry',
  'kazooRetry',
  'relay',
];

/** The states of these machines only say whether a timer runs, so a box that has no other machine gets no statechart. */
const timerMachines: readonly string[] = ['callTimeout', 'cache'] satisfies MachineId[];

/** Limitation: a machine that changes state more often, as a timeout does in a stream of calls, is left off the stage. */
const mostChanges = 10_000;
/** Keeps the data of a finished run small. */
const mostTimerChanges = 60;

/** @returns every machine that has an actor in a box, main ones first. */
export function machinesOf(feed: Feed, cast: Cast, roles: readonly BoxRole[]): StageMachine[] {
  const boxOf = boxFinder(roles);
  const members = membersOf(feed, cast).filter(({ address }) => boxOf(address));
  const machines = [...new Set(members.map(({ machine }) => machine))].map((id): StageMachine => {
    const own = members.filter(({ machine }) => machine === id);
    const moves: MachineMove[] = [];
    const indexOf = moveIndexer(moves);
    const actors = own.map(({ address, steps }) => {
      const box = boxOf(address)!;
      const name =
        box.members.length === 1 ? (box.fullName ?? box.name) : cast.capitalize(cast.nameOf(participantOf(address)));
      return {
        box: box.id,
        name,
        moves: trackOf(feed, steps, indexOf),
        ...(own.length <= mostNamed && { timers: timersOf(feed, steps) }),
      };
    });
    const isSemaphore = id === 'lock' && own.every(({ input }) => (numberOf(input, 'permits') ?? 1) > 1);
    return { id, ...(isSemaphore && { isSemaphore }), moves, actors };
  });
  return machines.sort((a, b) => rankOf(a, mainMachines) - rankOf(b, mainMachines));
}

function timersOf(feed: Feed, steps: Stream<Step>): NonNullable<Actor['timers']> {
  const timers: Actor['timers'] = {};
  steps.forEach((step) => {
    for (const id of step.cancelled ?? []) if (timers[id]) put(timers[id], step, null);
    for (const id in step.set) put((timers[id] ??= openTrack(feed)), step, step.set[id]!);
  });
  return timers;
}

/** A statechart shows a countdown only for the timers that change a state, so the others are dropped. */
function withTellingTimers({ timers = {}, ...actor }: Actor, { moves }: StageMachine): Actor {
  const telling = Object.entries(timers).filter(
    ([id, track]) => track.length <= mostTimerChanges && moves.some(({ event }) => firedTimer(event) === id),
  );
  return telling.length > 0 ? { ...actor, timers: Object.fromEntries(telling) } : actor;
}

/** @returns a function that finds a step's change of state in `moves`, and adds it if it is new. */
function moveIndexer(moves: MachineMove[]): (step: Step) => number | undefined {
  return ({ from, to, event: { type: event }, guard }) => {
    if (from === to) return undefined;
    const index = moves.findIndex(
      (move) => move.to === to && move.from === from && move.event === event && move.guard === guard,
    );
    return index >= 0 ? index : moves.push({ from, to, event, ...(guard !== undefined && { guard }) }) - 1;
  };
}

/**
 * @param first the id of a machine that comes first, even in a run in which it never moves.
 * @returns the machines of a finished run that have a chart worth showing, main ones first.
 */
export function tellingMachines({ machines = [], boxes }: Stage, first?: string): StageMachine[] {
  const moving = machines.filter((machine) => machine.id === first || isWorthShowing(machine));
  const charted = new Set(
    moving.filter(({ id }) => !timerMachines.includes(id)).flatMap(({ actors }) => actors.map(({ box }) => box)),
  );
  const isAboutSession = boxes.some((box) => box.kind === 'card' && box.parts.some(({ is }) => is === 'patience'));
  const leading = first ?? (isAboutSession ? 'session' : undefined);
  const order = leading ? [leading, ...mainMachines] : mainMachines;
  return moving
    .map((machine) => ({
      ...machine,
      actors: machine.actors
        .filter(({ box, moves }) => charted.has(box) && moves.length > 0)
        .map((actor) => withTellingTimers(actor, machine)),
    }))
    .filter(({ actors }) => actors.length > 0)
    .sort((a, b) => rankOf(a, order) - rankOf(b, order) || b.moves.length - a.moves.length);
}

/** A machine that stays in its first state has no chart to speak of. */
function isWorthShowing({ moves, actors }: StageMachine): boolean {
  const changes = actors.reduce((sum, actor) => sum + actor.moves.length, 0);
  return changes <= mostChanges && moves.some(({ from }) => from !== null);
}

/** Every ZooKeeper client has a session, so it usually says the least about a process. */
function rankOf({ id }: StageMachine, order: readonly string[]): number {
  if (order.includes(id)) return order.indexOf(id);
  return order.length + (id === 'session' ? 1 : 0);
}
