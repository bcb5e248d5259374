import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import type { Survey } from '../../../lessons/kit/map/survey.ts';
import type { TextWorker } from './text-workers.ts';

/** The maps of a page. Those of a lesson come with it; those of a reader's text are made here, from coarse to fine. */
export function createSheets({ sheets }: Atlas, workers: readonly TextWorker[]) {
  const surveys = $state<Record<string, Survey>>(Object.fromEntries(sheets.map(({ id, survey }) => [id, survey])));
  for (const worker of workers)
    worker.hear((answer) => {
      if ('survey' in answer) surveys[answer.sheet] = answer.survey;
    });
  return { surveyOf: (sheet: string): Survey => surveys[sheet]! };
}
