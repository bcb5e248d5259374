/** A worker of its own, so that a list never delays the figure, and the page's first load doesn't pay for it. */
import { additions, choicesAt, completionsAt, stepNumber } from '../../../../core/authoring/language/edit/index.ts';
import { run } from '../../../../core/authoring/language/index.ts';
import { onJob } from '../../../worker.ts';
import { nearestExample } from './nearest-example.ts';

/** Has no verdict, which could be mistaken for one on the author's text. @param corrected is nearer than any example. */
function nearestRun(source: string, corrected: string | undefined) {
  const example = corrected === undefined ? nearestExample(source) : { text: corrected, unsupported: [] };
  return { ...example, isCorrection: corrected !== undefined, figure: run(example.text).figure };
}

const edits = { additions, choicesAt, completionsAt, stepNumber, nearestRun, warmUp: () => undefined };

export type EditFunctions = typeof edits;

export interface EditJob {
  name: keyof EditFunctions;
  args: unknown[];
}

onJob<EditJob, unknown>(({ name, args }, reply) => reply(Reflect.apply(edits[name], undefined, args)));
