import { beatsIn, choiceIn, idOfChoice } from './markdown.ts';
import type { EarlierQuestion } from './story.ts';

/**
 * Parses a lesson's `earlier/question.md`: the heading and choices of a previous version of its question.
 * @throws {RangeError} if it has no choices.
 */
export function earlierQuestionIn(markdown: string): EarlierQuestion {
  const [ask] = beatsIn(markdown.replace(/(?<=\w)'(?=\w)/g, '’'), () => undefined);
  if (!ask?.items.length) throw new RangeError('an earlier question is "## ask: …?" with its choices');
  const choices = ask.items.map(({ key }) => {
    const { answer = key, id = idOfChoice(answer) } = choiceIn(key);
    return { id, text: answer };
  });
  return { heading: ask.heading, choices };
}
