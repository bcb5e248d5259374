/** A lesson's `scores.txt` says how each remedy's fifty runs end. A test writes it, and the story quotes it. */
import { capitalize } from '../../../core/text/sentence.ts';
import type { RunGrade } from './fifty-runs.ts';
import type { Outcomes } from './story.ts';

export type RemedyScore = Record<RunGrade, number>;

/** @returns the scores by variant. */
export function scoresIn(text: string): Map<string, RemedyScore> {
  const rows = [...text.matchAll(/^(\S+) +(\d+) +(\d+) +(\d+)/gm)];
  return new Map(
    rows.map(([, id, well, late, harm]) => [id!, { well: Number(well), late: Number(late), harm: Number(harm) }]),
  );
}

const defaultOutcomes: Outcomes = { well: 'safe', late: 'slow', harm: 'harm' };

/** @param varied what differs between the runs. @returns `Harm in 26 of 50 runs with random freezes.` */
export function describeScore(score: RemedyScore, varied = 'random faults', outcomes = defaultOutcomes): string {
  const runs = `${score.well + score.late + score.harm} runs with ${varied}`;
  const [worst = 'well', lesser] = (['harm', 'late'] as const).filter((grade) => score[grade] > 0);
  const isEveryRun = worst === 'well' || (score.well === 0 && !lesser);
  const first = `${capitalize(outcomes[worst])} in ${isEveryRun ? 'all' : `${score[worst]} of`} ${runs}`;
  return lesser ? `${first}, and ${outcomes[lesser]} in ${score[lesser]}.` : `${first}.`;
}
