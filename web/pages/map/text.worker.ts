import type { Atlas, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
import type { Sides, MapPoint } from '../../../lessons/kit/map/danger-map.ts';
import type { Survey } from '../../../lessons/kit/map/survey.ts';
import { surveyMap } from '../../../lessons/kit/map/survey-map.ts';
import { writtenAtlas } from '../../../lessons/kit/map/written-map.ts';
import { type WrittenRun, writtenRunAt, writtenRuns } from '../../../lessons/kit/map/written-run.ts';
import { nextTask, onJob } from '../../worker.ts';

/** This worker's share of the maps of a reader's text, or one run. */
export type TextJob =
  | { task: 'survey'; text: string; index: number; workers: number }
  | { task: 'run'; text: string; sides: Sides; spot: MapPoint };

/** The atlas comes first, without any run. Then there are several surveys of each sheet, each finer than the last. */
export type MapWorkerReply = { atlas: Atlas | undefined } | { sheet: string; survey: Survey } | { ran: WrittenRun };

const seed = 7;

onJob<TextJob, MapWorkerReply>(async (job, reply) => {
  if (job.task === 'run') return reply({ ran: writtenRunAt(job.text, job.sides, job.spot) });
  const atlas = writtenAtlas(job.text);
  reply({ atlas });
  if (!atlas) return;
  const share = atlas.sheets.filter((_, at) => at % job.workers === job.index);
  await surveyAll(share, atlas, reply);
});

/** Refines the sheets in turn, so that they can be compared at any time. A job for one run can start between two surveys. */
async function surveyAll(
  sheets: readonly RemedyMap[],
  sides: Sides,
  reply: (reply: MapWorkerReply) => void,
): Promise<void> {
  let surveys = sheets.map(({ id, text }) => ({ id, steps: surveyMap(sides, writtenRuns(text!, sides), seed) }));
  while (surveys.length > 0)
    for (const survey of surveys) {
      const { value, done } = survey.steps.next();
      if (done) surveys = surveys.filter((other) => other !== survey);
      else reply({ sheet: survey.id, survey: value });
      await nextTask();
    }
}
