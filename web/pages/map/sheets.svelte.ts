import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import type { Survey } from '../../../lessons/kit/map/survey.ts';
import { ask, failureMessage } from '../../worker.ts';
import { createTextWorker, type TextWorker } from './run.svelte.ts';

/** The maps of a reader's text while they are being refined. */
export interface TextSurveys {
  /** Undefined for a text that has no map. Rejects when a worker fails first. */
  atlas: Promise<Atlas | undefined>;
  /** The finest survey so far, by sheet. */
  surveys: Record<string, Survey>;
  failure: string;
  /** Already warm, for single runs. */
  worker: TextWorker;
}

/** Shares the sheets among up to four workers. Each computes the atlas for itself, so that none waits for another. */
export function surveyText(text: string): TextSurveys {
  const workers = Array.from({ length: Math.min(navigator.hardwareConcurrency || 1, 4) }, createTextWorker);
  const surveys = $state<TextSurveys['surveys']>({});
  let failure = $state('');
  const atlas = new Promise<Atlas | undefined>((resolve, reject) =>
    workers.forEach(async (worker, index) => {
      try {
        for await (const reply of ask(worker, { task: 'survey', text, index, workers: workers.length })) {
          if ('atlas' in reply) resolve(reply.atlas);
          else if ('survey' in reply) surveys[reply.sheet] = reply.survey;
        }
      } catch (error) {
        failure = failureMessage(error);
        reject(error);
      }
    }),
  );
  return {
    atlas,
    surveys,
    worker: workers[0]!,
    get failure() {
      return failure;
    },
  };
}
