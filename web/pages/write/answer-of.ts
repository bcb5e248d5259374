import { coverageOf } from '../../../core/authoring/language/judge/untested.ts';
import { expectationVerdicts, goesWell, headlineOf } from '../../../core/authoring/language/judge/verdict.ts';
import { findMappedFault } from '../../../core/authoring/language/parse/convert-faults.ts';
import type { TextRun } from '../../../core/authoring/language/run.ts';
import { apparentFailuresIn } from '../../../core/authoring/language/search-goal.ts';
import { markOf } from '../../../core/text/verdict.ts';
import { firstAnswer, type TextAnswer } from './first-answer.ts';

export { judgeRun } from '../../../core/authoring/language/run.ts';

/** The figure with its verdict. */
export function answerOf(text: string, result: TextRun): TextAnswer {
  const { judged = [], script } = result;
  const coverage = coverageOf(result);
  const headline = headlineOf(result, coverage);
  const verdicts = expectationVerdicts(result, coverage);
  const mapLink = findMappedFault(script.faults)?.labels.link;
  // A fix can meet the text's requirements and leave a risk, such as a false holder whose write is refused.
  const meetsRequirements = headline?.verdict?.status === 'holds' && apparentFailuresIn(result)?.length === 0;
  return {
    ...firstAnswer(text, result),
    judged: judged.map(({ line, says }, at) => ({ line, says, mark: markOf(verdicts[at]!) })),
    untested: coverage.untested,
    warnings: script.warnings,
    ...(headline && { headline, isBreakable: meetsRequirements || goesWell(result, coverage) }),
    ...(mapLink !== undefined && { mapLink }),
  };
}
