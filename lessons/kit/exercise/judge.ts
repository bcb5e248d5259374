/** From a reader's code to its verdict. */

import { actsOf } from '../../../core/analysis/facts/programs.ts';
import { ProgramError } from '../../../core/authoring/sandbox/program-error.ts';
import { rememberTurns } from '../../../core/authoring/sandbox/remember-turns.ts';
import type { Sandbox } from '../../../core/authoring/sandbox/sandbox.ts';
import {
  defaultSeed,
  oppose,
  type GoalFailure,
  type JudgedRun,
  type OpponentProgress,
  type RunPlan,
} from '../../../core/analysis/search/opponent.ts';
import type { ProgramSource } from '../../../core/trace/record.ts';
import { countFaults, describeFaults, type LineMark } from './describe.ts';
import type { Exercise, SceneRun } from './exercise.ts';
import { isMissed } from './is-missed.ts';
import { loadProgram, playExercise, type ExerciseRun, type LoadedProgram } from './play.ts';

/** Plain data. Its strings may contain the reader's own, so they must be shown as text. */
export interface ExerciseVerdict {
  verdict: 'holds' | GoalFailure['verdict'];
  /** What happened, or what the code survived. It never says that the code is correct. */
  text: string;
  /** Present if nothing broke, but that shows nothing: the faults missed, or the runs were too long to finish. */
  untested?: true;
  /** A sentence, if it held against the opponent. */
  notTried?: string;
  marks: LineMark[];
  /** What the code logged in the run that is shown. */
  logs: { who: string; atMs: number; line: number; text: string }[];
  runs: number;
}

export interface JudgedProgram {
  verdict: ExerciseVerdict;
  /** The run that shows the failure, or else a calm one. Both are absent if the code doesn't parse, or exceeds a limit. */
  run?: ExerciseRun;
  program?: LoadedProgram;
}

/** Lets the opponent try to break the code. Yields after every run. @param sandbox one that hasn't been used. */
export function* judgeInSteps(
  sandbox: Sandbox,
  exercise: Exercise,
  source: ProgramSource,
): Generator<OpponentProgress, JudgedProgram> {
  try {
    const program = loadProgram(sandbox, exercise, source);
    const searched = { ...program, sandbox: { reset: sandbox.reset, runTurn: rememberTurns(sandbox.runTurn) } };
    const missed = new Set<RunPlan['decisions']>();
    const play = (plan: RunPlan): ExerciseRun => {
      const played = playExercise(searched, plan);
      if (isMissed(exercise, played)) missed.add(played.plan.decisions);
      return played;
    };
    const { run, runs, survived, isCutShort } = yield* oppose<ExerciseRun>({
      scenes: Object.keys(exercise.scenes),
      play,
      attacks: (calm) => exercise.attacks(calm),
      followUps: (run, first) => exercise.followUps?.(run, first) ?? [],
    });
    const verdict = { ...verdictOfRun(exercise, run), runs };
    if (run.failure) return { verdict, run, program };
    const hits = survived.filter((decisions) => !missed.has(decisions));
    const result =
      hits.length > 0
        ? { text: `It held through ${countFaults(exercise, hits)}.` }
        : {
            text: 'Not tested. It held without faults, but no run with a fault could be judged.',
            untested: true as const,
          };
    const notTried = `${isCutShort ? 'We stopped early, because this code makes long runs. ' : ''}We didn’t try ${exercise.notTried}.`;
    return { verdict: { ...verdict, ...result, notTried }, run, program };
  } catch (error) {
    if (error instanceof ProgramError) return { verdict: verdictOfError(error) };
    throw error;
  }
}

export function judgeProgram(sandbox: Sandbox, exercise: Exercise, source: ProgramSource): JudgedProgram {
  const steps = judgeInSteps(sandbox, exercise, source);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

const maxLogs = 50;

/** The verdict on one run, such as one with the reader's own faults. */
export function verdictOfRun(exercise: Exercise, run: SceneRun & JudgedRun): ExerciseVerdict {
  const { trace, scene, plan, failure, isCutShort } = run;
  const { sentences, marks } = describeFaults(exercise, run);
  const logs = actsOf(trace, 'logged')
    .slice(0, maxLogs)
    .map(({ who, atMs, line, text }) => ({ who, atMs, line, text }));
  const luck = plan.seed === defaultSeed ? undefined : 'The random numbers fall differently.';
  const setting = [scene.summary, luck, ...sentences].filter((sentence) => sentence !== undefined);
  if (!failure) {
    const gap = isCutShort ? 'the run was too long to finish' : isMissed(exercise, run) && 'the fault hit no work';
    const ending = gap ? `Not tested: nothing broke, but ${gap}.` : 'It held in this run.';
    return {
      verdict: 'holds',
      ...(gap && { untested: true }),
      text: [...setting, ending].join(' '),
      marks,
      logs,
      runs: 1,
    };
  }
  const { verdict, text, blame } = failure;
  const part = blame?.who === 'resource' ? 'store' : 'code';
  if (blame) marks.push({ part, line: blame.line, kind: verdict === 'error' ? 'error' : 'harm', text: blame.note });
  const wasOvertaken =
    verdict === 'broken' &&
    actsOf(trace, 'interrupted').some(({ who, hasChecked }) => hasChecked && who === blame?.who);
  const opening = wasOvertaken ? ['Your check was right when it ran.'] : [];
  const ending = verdict === 'error' ? atLine(text, part, blame?.line) : text;
  return { verdict, text: [...opening, ...setting, ending].join(' '), marks, logs, runs: 1 };
}

export function verdictOfError({ message, part, line }: ProgramError): ExerciseVerdict {
  const marks: LineMark[] = line === undefined ? [] : [{ part, line, kind: 'error', text: 'error' }];
  return { verdict: 'error', text: atLine(message, part, line), marks, logs: [], runs: 0 };
}

function atLine(message: string, part: keyof ProgramSource, line: number | undefined): string {
  if (line === undefined) return part === 'store' ? `In the store’s code: ${message}` : message;
  return `Line ${line}${part === 'store' ? ' of the store’s code' : ''}: ${message}`;
}
