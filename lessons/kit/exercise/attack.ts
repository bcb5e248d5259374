/** The opponent's attack, as something that the reader can drag along the timeline. */

import type { Decision } from '../../../core/simulator/scenario/decision.ts';
import { partiesOf } from '../../../core/simulator/scenario/faults.ts';
import type { RunPlan } from '../../../core/analysis/search/opponent.ts';
import {
  cueStrike,
  durationOf,
  namedMessages,
  strikeWith,
  withDuration,
} from '../../../core/analysis/search/strikes.ts';
import { capitalize } from '../../../core/text/sentence.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { Exercise } from './exercise.ts';
import { type ExerciseRun, type LoadedProgram, playExercise } from './play.ts';
import { nameIn } from './setting.ts';
import { exerciseFigure } from './views.ts';

/** Plain data. At the value 0, the fault doesn't happen. */
export type DraggedAttack = {
  /** `Ana is frozen`. */
  label: string;
  /** Its first decision is the one that is dragged. */
  plan: RunPlan;
  value: number;
  max: number;
  step: number;
  /** The timeline keeps this length, so that it doesn't move under the handle. */
  axisMs: number;
} & (
  | { drags: 'length' | 'time'; originMs: number }
  /** The value counts through the messages that can be lost. */
  | { drags: 'message'; losses: RunPlan['decisions'][] }
);

/** Long enough for a session to expire. */
const expiryMs = 14_000;
/** How far beyond the opponent's length a fault can be dragged, and how much of the axis is left for what follows. */
const reach = 1.5;
const axisMargin = 1.2;
const longFaultMs = 10_000;

/**
 * @returns the fault of a run. Code that held without one is offered the opponent's first attack, and code that fails without one
 * needs none.
 */
export function attackOn(program: LoadedProgram, run: ExerciseRun): DraggedAttack | undefined {
  const { exercise } = program;
  const isCalm = run.plan.decisions.length === 0;
  if (isCalm && run.failure) return undefined;
  const decisions = isCalm ? attacksOn(exercise, run)[0] : run.plan.decisions;
  if (!decisions) return undefined;
  const attack = draggable(program, run, { ...run.plan, decisions });
  return isCalm ? { ...attack, value: 0 } : attack;
}

/** A scene that the opponent leaves alone gets the attacks of the first. */
function attacksOn(exercise: Exercise, calm: ExerciseRun): Decision[][] {
  const own = exercise.attacks(calm);
  const attacks = own.length > 0 ? own : exercise.attacks({ ...calm, scene: Object.values(exercise.scenes)[0]! });
  return attacks.map((strikes) => strikes.map(({ decision }) => decision));
}

function draggable(program: LoadedProgram, run: ExerciseRun, plan: RunPlan): DraggedAttack {
  const first = plan.decisions[0]!;
  const { endMs } = exerciseFigure(program.exercise, run);
  const shared = { label: capitalize(labelOf(program.exercise, run, plan)), plan, axisMs: endMs };
  if (first.type === 'drop') {
    const losses = lossesIn(program, plan);
    const value = losses.indexOf(plan.decisions) + 1;
    return { ...shared, drags: 'message', losses, value, max: losses.length, step: 1 };
  }
  const startMs = startOf(first, run.trace) ?? 0;
  const forMs = durationOf(first);
  const isDeath = first.type === 'fault' && first.fault.type === 'kill';
  if (forMs === 0) {
    const axisMs = Math.max(endMs, isDeath ? axisMargin * (startMs + expiryMs) : 0);
    return { ...shared, drags: 'time', originMs: 0, value: startMs, ...rangeTo(axisMs / axisMargin), axisMs };
  }
  const range = rangeTo(Math.max(reach * forMs, isDeath ? expiryMs : 0));
  const axisMs = Math.max(endMs, axisMargin * (startMs + range.max));
  return { ...shared, drags: 'length', originMs: startMs, value: forMs, ...range, axisMs };
}

function rangeTo(maxMs: number): { max: number; step: number } {
  const step = maxMs > longFaultMs ? 500 : 100;
  return { max: step * Math.ceil(maxMs / step), step };
}

/** @returns one attack for each message that the opponent would lose, including the plan's own. */
function lossesIn(program: LoadedProgram, plan: RunPlan): RunPlan['decisions'][] {
  const calm = playExercise(program, { ...plan, decisions: [] });
  const byMessage = new Map<unknown, RunPlan['decisions']>();
  for (const decisions of [...attacksOn(program.exercise, calm), plan.decisions]) {
    const [first] = decisions;
    if (first?.type !== 'drop') continue;
    if (decisions === plan.decisions || !byMessage.has(first.message)) byMessage.set(first.message, decisions);
  }
  return [...byMessage.values()];
}

const faultStates: Partial<Record<string, string>> = { pause: 'is frozen', kill: 'is down', partition: 'is cut off' };

function labelOf(exercise: Exercise, { people }: ExerciseRun, { decisions }: RunPlan): string {
  const first = decisions[0]!;
  if (first.type === 'turn') return exercise.cues![first.knob]!.describe(first.value, people);
  if (first.type !== 'fault') return first.type === 'drop' ? 'lost message' : 'late message';
  const name = nameIn(exercise, partiesOf(first.fault)[0]);
  if (!isFinalDeath(first)) return `${name} ${faultStates[first.fault.type] ?? 'has a fault'}`;
  return decisions.length > 1 && decisions.every(isFinalDeath) ? `${decisions.length} of them die` : `${name} dies`;
}

function isFinalDeath(decision: Decision): boolean {
  return decision.type === 'fault' && decision.fault.type === 'kill' && decision.fault.toMs === undefined;
}

/** @returns when a decision takes effect, or undefined if its message isn't sent. */
export function startOf(decision: Decision, trace: Trace): number | undefined {
  if (decision.type === 'fault') return decision.fault.fromMs;
  if (!('message' in decision)) return decision.atMs;
  const { message } = decision;
  return (typeof message === 'number' ? trace.records[message] : namedMessages(trace).get(message))?.atMs;
}

/** @returns the run for the attack's value. */
export function draggedPlan(attack: DraggedAttack): RunPlan {
  return { ...attack.plan, decisions: attack.value === 0 ? [] : draggedDecisions(attack) };
}

function draggedDecisions(attack: DraggedAttack): RunPlan['decisions'] {
  const { value, plan } = attack;
  if (attack.drags === 'message') return attack.losses[value - 1]!;
  if (plan.decisions.every(isFinalDeath)) return plan.decisions.map((death) => movedTo(death, value));
  const change = attack.drags === 'length' ? withDuration : movedTo;
  return plan.decisions.with(0, change(plan.decisions[0]!, value));
}

/** A death that was between two lines now falls wherever the code is at that time. */
function movedTo(decision: Decision, atMs: number): Decision {
  if (decision.type === 'turn') return cueStrike(decision.knob, decision.value, atMs).decision;
  if (decision.type !== 'fault' || decision.fault.fromMs === atMs) return decision;
  const { fault } = decision;
  const untimed = fault.type === 'kill' ? { type: fault.type, process: fault.process } : fault;
  return strikeWith({ ...untimed, fromMs: atMs }).decision;
}
