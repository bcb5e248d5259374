/** A worker of its own, so that a list never delays the figure, and the page's first load doesn't pay for it. */
import { additions, choicesAt, completionsAt, stepNumber } from '../../../../core/authoring/language/edit/index.ts';
import { parse, run } from '../../../../core/authoring/language/index.ts';
import { onJob } from '../../../worker.ts';
import { nearestExample } from './nearest-example.ts';

/** Has no verdict, which could be mistaken for one on the author's text. @param corrected is nearer than any example. */
function nearestRun(source: string, corrected: string | undefined) {
  const example = corrected === undefined ? nearestExample(source) : { text: corrected, isOwn: true, unsupported: [] };
  return { ...example, figure: run(example.text).figure };
}

/** A finished sentence gets no list until a space asks for more, since the list would cover its verdict. */
function completionsWhileTyping(text: string, caret: number): ReturnType<typeof completionsAt> {
  const finished = parse(text).diagnostics.length === 0 ? /\S$/ : /[.!?] ?$/;
  return finished.test(text.slice(0, caret)) ? [] : completionsAt(text, caret);
}

const edits = {
  additions,
  choicesAt,
  completionsAt,
  completionsWhileTyping,
  stepNumber,
  nearestRun,
  warmUp: () => undefined,
};

export type EditFunctions = typeof edits;

export interface EditJob {
  name: keyof EditFunctions;
  args: unknown[];
}

onJob<EditJob, unknown>(({ name, args }, reply) => reply(Reflect.apply(edits[name], undefined, args)));
