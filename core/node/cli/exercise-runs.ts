/** An exercise's runs outside the simulator: on a real ensemble, and from a saved trace. */
import { exercises } from '../../../lessons/exercises.ts';
import type { Exercise } from '../../../lessons/kit/exercise/exercise.ts';
import {
  calmPlan,
  exerciseHeader,
  exerciseScenario,
  failureOf,
  loadProgram,
  planOf,
  sceneRun,
  settledTest,
  type ExerciseRun,
  type LoadedProgram,
} from '../../../lessons/kit/exercise/play.ts';
import type { Check } from '../../analysis/check/verdict.ts';
import { effectsIn, isComplete, stepsOf } from '../../analysis/facts/steps.ts';
import type { Actors } from '../../kernel/actor.ts';
import { programSessionMs, type RunTurn } from '../../machines/program/protocol.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import type { TraceHeader } from '../../trace/record.ts';
import { runLive, type LiveRun } from '../live/run-live.ts';
import { openNodeSandbox, withinTime } from '../sandbox.ts';
import { readOnOption } from '../wire/servers.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import { onEnsemble } from './on-ensemble.ts';
import type { Options } from './options.ts';
import type { Reported } from './report.ts';

/** @throws {UsageError} */
export function findExercise(id: string): Exercise {
  const found = exercises.find((exercise) => exercise.id === id);
  if (found) return found;
  const ids = exercises.map((exercise) => exercise.id);
  throw new UsageError(`unknown exercise "${id}"; ${suggestOrList(id, ids, 'the exercises are')}`);
}

/** @param onError takes a turn's error, where nothing would catch it. */
function scenarioFor(program: LoadedProgram, header: TraceHeader, onError?: (error: Error) => void): Scenario {
  const runTurn: RunTurn = (setup, history) => {
    try {
      return withinTime(() => program.sandbox.runTurn(setup, history));
    } catch (error) {
      if (!onError) throw error;
      onError(error as Error);
      return [];
    }
  };
  const { servers = 1, startedAt } = header;
  const live = startedAt === undefined ? undefined : { servers, startedAtMs: Date.parse(startedAt) };
  return exerciseScenario({ ...program, sandbox: { ...program.sandbox, runTurn } }, planOf(header), live);
}

/** Runs the first scene. @throws {ProgramError} */
export async function playOnEnsemble(program: LoadedProgram, on: string, options: Options): Promise<ExerciseRun> {
  const { exercise } = program;
  const trace = await onEnsemble(readOnOption(on), options, {
    sessionTimeoutMs: programSessionMs,
    headerIn: (environment) => exerciseHeader(program, calmPlan(exercise), environment),
    async play(run, fail) {
      const scenario = await prepareZnodes(run, scenarioFor(program, run.header, fail));
      return runLive({
        ...run,
        scenario,
        until: (growing) => settledTest(exercise, sceneRun(exercise, growing), scenario),
      });
    },
  });
  const run = sceneRun(exercise, trace);
  const isCutShort = !isComplete(trace);
  const { actors } = scenarioFor(program, trace.header);
  return { ...run, actors, isCutShort, failure: isCutShort ? undefined : failureOf(exercise, run) };
}

/** A real server may not have answered a scene's first requests by the time the code starts. @returns the rest of the scenario. */
async function prepareZnodes(
  { onRecord: _, ...run }: Omit<LiveRun, 'scenario'>,
  scenario: Scenario,
): Promise<Scenario> {
  const script = scenario.script.filter(({ atMs, event }) => atMs === 0 && event.type === 'submit');
  if (script.length === 0) return scenario;
  const actors = Object.fromEntries(script.map(({ to }) => [to, scenario.actors[to]!]));
  await runLive({
    ...run,
    scenario: { ...scenario, actors, script },
    until: (trace) => () => effectsIn(stepsOf(trace), 'replied').length === script.length,
  });
  return { ...scenario, script: scenario.script.filter((cue) => !script.includes(cue)) };
}

/** What `zootrope check` needs for a trace with code in its header. Its one claim is the exercise's goal. */
export async function programSource(header: TraceHeader): Promise<Reported & { actors: Actors }> {
  const exercise = findExercise(header.lesson);
  const sandbox = await openNodeSandbox();
  const program = loadProgram(sandbox, exercise, header.program!);
  const { actors } = asUsage('', () => scenarioFor(program, header));
  const goal: Check = (trace) => {
    const failure = failureOf(exercise, sceneRun(exercise, trace));
    if (!isComplete(trace) && (!failure || failure.verdict === 'incomplete')) return { verdict: 'unknown' };
    return failure ? { verdict: 'broken', why: failure.text } : { verdict: 'holds' };
  };
  const claims = [{ id: 'goal', statement: exercise.goal, check: () => goal }];
  return { model: { id: exercise.id, outcome: [] }, variant: { id: header.variant, claims }, actors };
}
