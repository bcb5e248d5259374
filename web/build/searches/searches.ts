import { openNodeSandbox } from '../../../core/node/sandbox.ts';
import {
  clients,
  type Simulated,
  simulateTrials,
  trialIds,
  trialText,
} from '../../../lessons/extras/services/trials.ts';
import type { Exercise } from '../../../lessons/kit/exercise/exercise.ts';
import { type ExerciseVerdict, judgeProgram } from '../../../lessons/kit/exercise/judge.ts';
import type { ExerciseRun } from '../../../lessons/kit/exercise/play.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { type Atlas, runsOf } from '../../../lessons/kit/map/atlas.ts';
import { wholeSurvey } from '../../../lessons/kit/map/survey-map.ts';
import { size, spotAt, type Survey } from '../../../lessons/kit/map/survey.ts';
import { writtenRuns } from '../../../lessons/kit/map/written-run.ts';
import type { Variant } from '../../../lessons/kit/model.ts';
import { preparedSources } from '../../exercise/outcome.ts';
import { resultOf, type Search } from './saved.ts';

export function mapSearch(lesson: Lesson, variant: Variant): Search<Survey> {
  const map = lesson.story.map!;
  const runAt = runsOf(lesson, map, variant);
  return {
    name: `map ${lesson.id}/${variant.id}`,
    inputs: () => [map, runAt(spotAt(map, 0, size.rows - 1), lesson.seed)],
    run: () => wholeSurvey(map, runAt, lesson.seed),
  };
}

/** One search for each sheet of an atlas of texts. */
export function textMapSearches(atlas: Atlas): Search<Survey>[] {
  const seed = 7;
  return atlas.sheets.map(({ id, text }) => {
    const runAt = writtenRuns(text!, atlas);
    return {
      name: `map of text ${id}`,
      inputs: () => [text, atlas.begins, atlas.lasts, runAt(spotAt(atlas, 0, size.rows - 1), seed)],
      run: () => wholeSurvey(atlas, runAt, seed),
    };
  });
}

/** @returns an atlas of texts with its maps filled in. */
export function surveyed(atlas: Atlas): Atlas {
  const surveys = textMapSearches(atlas).map(resultOf);
  return { ...atlas, sheets: atlas.sheets.map((sheet, at) => ({ ...sheet, survey: surveys[at]! })) };
}

interface OpponentResult {
  verdict: ExerciseVerdict;
  plan: ExerciseRun['plan'] | undefined;
}

/** @param at an index of `preparedSources`. @param guest as for `openNodeSandbox`. */
export function exerciseSearch(exercise: Exercise, at: number, guest?: string): Search<Promise<OpponentResult>> {
  const source = preparedSources(exercise)[at]!;
  return {
    name: `exercise ${exercise.id}/${at}`,
    inputs: () => [source, exercise.goal, exercise.scenes, exercise.notTried],
    async run() {
      const { verdict, run } = judgeProgram(await openNodeSandbox(guest), exercise, source);
      return { verdict, plan: run?.plan };
    },
  };
}

export const lockTrials: Search<Simulated[]> = {
  name: 'lock trials',
  inputs: () => clients.map((client) => trialIds.map((trialId) => trialText(client, trialId))),
  run: simulateTrials,
};
