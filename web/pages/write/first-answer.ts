import { findMappedFault } from '../../../core/language/parse/faults.ts';
import { runLazily } from '../../../core/language/lazy.ts';
import type { TextRun } from '../../../core/language/run.ts';
import { verdictOf } from '../../../core/language/judge/verdict.ts';
import type { TextAnswer } from './answer.ts';

/** Answers a valid text, as most links have, before the suggestions and the other machines are loaded. Undefined for any other text. */
export async function firstAnswer(text: string): Promise<TextAnswer | undefined> {
  const result = await runLazily(text);
  return result && answerOf(text, result);
}

/** What the page shows of a run. */
export function answerOf(text: string, played: TextRun): TextAnswer {
  const { figure, judged = [], script } = played;
  const verdict = verdictOf(played);
  const mapLink = findMappedFault(script.faults)?.labels.link;
  return {
    text,
    diagnostics: [],
    judged: judged.map(({ line, holds, says }) => ({ line, holds, says })),
    vain: [],
    ...(script.title !== undefined && { title: script.title }),
    ...(figure && { figure }),
    ...(verdict && { verdict }),
    ...(mapLink !== undefined && { mapLink }),
  };
}
