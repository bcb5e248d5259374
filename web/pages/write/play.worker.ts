import { runLazily } from '../../../core/authoring/language/lazy.ts';
import { nextTask, onJob } from '../../worker.ts';
import { firstAnswer, type TextAnswer } from './first-answer.ts';

/** Counts the jobs. When texts arrive faster than they can be run, the older jobs end early. */
let latest = 0;
/** Loaded after the first figure, or for a text that needs corrections. */
let full: typeof import('./answer.ts') | undefined;

// The first reply has the figure. Later ones add what takes more code, or more runs, to find.
onJob<string, Partial<TextAnswer>>(async (text, reply) => {
  const job = ++latest;
  const isStale = async (): Promise<boolean> => {
    await nextTask();
    return job !== latest;
  };
  if (await isStale()) return;
  if (!full) {
    // Most links have a valid text, which needs neither the suggestions nor the other machines.
    const result = await runLazily(text);
    if (result && job === latest) {
      reply(firstAnswer(text, { ...result, figure: result.draw?.() }));
      const { answerOf, judgeRun } = await import('./answer-of.ts');
      if (job === latest) reply(answerOf(text, judgeRun(result)));
    }
    full = await import('./answer.ts');
  }
  await full.prepareFor(text);
  if (job !== latest) return;
  const { answer, more } = full.answerText(text);
  reply(answer);
  while (!(await isStale())) {
    const step = more.next();
    if (step.done) return;
    if (Object.keys(step.value).length > 0) reply({ text, ...step.value });
  }
});
