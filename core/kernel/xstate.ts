/**
 * Steps a machine with XState itself, and refuses one that would not replay. Its requests come out as data.
 *
 * `emit` arrives as `xstate.emit`; entering a state with `after` as `xstate.raise` with a delay and an id, leaving it
 * as `xstate.cancel`. Everything else (spawn, invoke, sendTo, log, a custom action) would make a run impossible to
 * replay and is refused by name.
 */
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type AnyStateNode,
  type AnyTransitionDefinition,
  createActor,
  createMachine,
  type ExecutableActionObject,
  type StateValue,
} from 'xstate';
import type { Typed } from '../trace/record.ts';
import { statePath, withoutConflicts } from './configuration.ts';
import { leavingGuard, withGuard } from './guards.ts';
import { activeNodes, selectedTransitions } from './xstate-internals.ts';

export type TimerCommand =
  | { kind: 'setTimer'; timer: string; afterMs: number; event: Typed }
  | { kind: 'cancelTimer'; timer: string };

interface Params {
  event: Typed;
  id?: string;
  sendId: string;
  delay?: number;
}

type Action = Pick<ExecutableActionObject, 'type' | 'params'>;

/** @throws for an action that neither sets nor cancels a timer. */
function toTimerCommand(action: Action): TimerCommand {
  const params = action.params as Params;
  if (action.type === 'xstate.cancel') return { kind: 'cancelTimer', timer: timerName(params.sendId) };
  if (action.type === 'xstate.raise' && params.id !== undefined && params.delay !== undefined)
    return { kind: 'setTimer', timer: timerName(params.id), afterMs: params.delay, event: params.event };
  throw refuseAction(action.type);
}

export function refuseAction(type: string): Error {
  return new Error(`"${type}" is not allowed: a machine may only emit, and wait with "after"`);
}

/** `xstate.after.readTimeout.session.connected.hearing` → `readTimeout@connected.hearing`. */
export function timerName(id: string): string {
  const named = /^xstate\.after\.([^.]+)\.[^.]+\.?(.*)$/.exec(id);
  return named ? `${named[1]}@${named[2]}` : id;
}

/** A machine's current state: the parts of XState's snapshot that matter here. */
export interface MachineState {
  value: StateValue;
  /** `value` as text. */
  path: string;
  context: object;
  status: 'active' | 'done' | 'error' | 'stopped';
}

/** Steps one machine. There are two implementations, tested to match: XState itself (the reference) and compile.ts. */
export interface MachineStepper {
  /** The first step: into the initial state. */
  begin(input: object): SteppedState;
  /** Handles one event. Pure. */
  step(state: MachineState, event: Typed): SteppedState;
}

/** What a machine asks for in a step: effects, and timers to set and to cancel, each in order. */
export interface StepOutput {
  effects: readonly Typed[];
  timers: readonly TimerCommand[];
}

/** A machine's state after a step, and the step's output. */
export interface SteppedState extends MachineState, StepOutput {
  /** The guards of the transitions that left a top-level state, in order. Undefined for the first step. */
  guard: string | undefined;
}

/** The same in XState's terms. */
export interface StepResult extends StepOutput {
  snapshot: AnyMachineSnapshot;
}

/** More transitions than this for one event mean a loop. */
export const maxIterations = 100;

/** The transitions that XState selected in the latest step, and where each set of them led. */
const microsteps: { transitions: readonly AnyTransitionDefinition[]; after: AnyMachineSnapshot }[] = [];
const caught: Action[] = [];
let scope: ReturnType<typeof createScope> | undefined;

/** The scope that XState's logic requires: an actor that never runs, and a list that collects the actions. */
function createScope(): Parameters<AnyStateMachine['transition']>[2] {
  const inert = createActor(createMachine({}), {
    inspect(seen) {
      if (seen.type !== '@xstate.microstep') return;
      microsteps.push({ transitions: selectedTransitions(seen), after: seen.snapshot as AnyMachineSnapshot });
    },
  });
  return {
    self: inert,
    system: inert.system,
    id: '',
    sessionId: '',
    logger: () => {},
    defer: () => {},
    stopChild: () => {},
    emit: () => {},
    actionExecutor: (action) => void caught.push(action),
  };
}

/** Prepares a machine for stepping. @throws with the reason, if it would not replay or would fail silently. */
export function loadMachine(machine: AnyStateMachine): AnyStateMachine {
  const reason = refusal(machine);
  if (reason !== undefined) throw new Error(`machine "${machine.id}" cannot run: ${reason}`);
  machine.options = { ...machine.options, maxIterations };
  return machine;
}

export function begin(machine: AnyStateMachine, input: object): StepResult {
  return catching(() => machine.getInitialSnapshot((scope ??= createScope()), input) as AnyMachineSnapshot);
}

/** One step: the machine receives an event. Pure even though `scope` is shared: nothing in it outlives the call. */
export function stepMachine(machine: AnyStateMachine, snapshot: AnyMachineSnapshot, event: Typed): StepResult {
  return catching(() => machine.transition(snapshot, event, (scope ??= createScope())) as AnyMachineSnapshot);
}

export function reference(machine: AnyStateMachine): MachineStepper {
  const moved = ({ snapshot, effects, timers }: StepResult, guard?: string): SteppedState & Snapshotted => {
    const value = snapshot.value as StateValue;
    const { status } = snapshot;
    const context = snapshot.context as object;
    return { value, path: statePath(value), context, status, effects, timers, guard, snapshot };
  };
  return {
    begin: (input) => moved(begin(machine, input)),
    step(state, event) {
      const { snapshot } = state as Snapshotted;
      const result = stepMachine(machine, snapshot, event);
      return moved(result, guardsSince(snapshot));
    },
  };
}

/** The guards of the latest step, which began at `before`. XState also reports transitions that lose a conflict. */
function guardsSince(before: AnyMachineSnapshot): string | undefined {
  let guards: string | undefined;
  let active = activeNodes(before);
  for (const { transitions, after } of microsteps) {
    guards = withoutConflicts(transitions, active).map(leavingGuard).reduce(withGuard, guards);
    active = activeNodes(after);
  }
  return guards;
}

interface Snapshotted extends MachineState {
  snapshot: AnyMachineSnapshot;
}

/** @throws the error that XState caught, or for an action that a machine must not use. */
function catching(run: () => AnyMachineSnapshot): StepResult {
  caught.length = 0;
  microsteps.length = 0;
  const snapshot = run();
  if (snapshot.status === 'error') throw snapshot.error;
  const effects: Typed[] = [];
  const timers: TimerCommand[] = [];
  for (const action of caught) {
    if (action.type === 'xstate.emit') effects.push((action.params as Params).event);
    else timers.push(toTimerCommand(action));
  }
  return { snapshot, effects, timers };
}

/**
 * Why a machine cannot run here, or undefined. Checked once, on loading: XState would accept each of these silently, or
 * fail only when the state is reached.
 */
function refusal(machine: AnyStateMachine): string | undefined {
  for (const node of nodesOf(machine.root)) {
    const reason =
      invocation(node) ??
      undefinedDelay(machine, node) ??
      stuckWait(node) ??
      reenteredRegion(node) ??
      secondAssign(machine, node);
    if (reason !== undefined) return `state "${node.id}" ${reason}`;
  }
  return undefined;
}

/** An invoked actor would have its own clock and randomness. */
function invocation(node: AnyStateNode): string | undefined {
  return node.invoke.length > 0 ? 'invokes an actor: ask for what it does with emit' : undefined;
}

/** An undefined delay name fires at once. */
function undefinedDelay({ implementations }: AnyStateMachine, node: AnyStateNode): string | undefined {
  const known = Object.keys(implementations.delays);
  const unknown = node.after.find(({ delay }) => typeof delay === 'string' && !known.includes(delay));
  return unknown && `waits for "${String(unknown.delay)}", which is not among its delays: ${known.join(', ')}`;
}

/** A state with `after` that targets itself without `reenter` does not restart its timer. */
function stuckWait(node: AnyStateNode): string | undefined {
  if (node.after.length === 0) return undefined;
  const stuck = transitionsOf(node).find(({ reenter, target }) => !reenter && target?.includes(node));
  return stuck && `targets itself on "${stuck.eventType}" without reenter, so its timer would not restart`;
}

/** A region of a parallel state that re-enters itself re-enters the other regions too, and restarts their timers. */
function reenteredRegion(node: AnyStateNode): string | undefined {
  if (node.parent?.type !== 'parallel') return undefined;
  const reentered = transitionsOf(node).find(({ reenter, target }) => reenter && target?.includes(node));
  return (
    reentered &&
    `re-enters itself on "${reentered.eventType}", which restarts its sibling regions: put a state inside it`
  );
}

/** With one assign per transition, an action sees the context from before or after it, never an intermediate one. */
function secondAssign({ implementations }: AnyStateMachine, node: AnyStateNode): string | undefined {
  const named = implementations.actions as Record<string, unknown>;
  const assigns = (action: unknown): boolean => {
    const found =
      typeof action === 'object' && action !== null && 'type' in action ? named[String(action.type)] : action;
    return typeof found === 'function' && 'type' in found && found.type === 'xstate.assign';
  };
  const twice = transitionsOf(node).find(({ actions, target = [] }) => {
    const done = [...actions, ...target.flatMap(({ entry }) => entry)];
    return done.filter((action) => assigns(action)).length > 1;
  });
  return twice && `has two assigns on "${twice.eventType}": merge them`;
}

function transitionsOf(node: AnyStateNode) {
  return [...node.transitions.values(), node.always ?? []].flat();
}

export function nodesOf(node: AnyStateNode): AnyStateNode[] {
  return [node, ...Object.values(node.states).flatMap(nodesOf)];
}
