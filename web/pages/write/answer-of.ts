import { coverageOf } from '../../../core/authoring/language/judge/untested.ts';
import { verdictOf } from '../../../core/authoring/language/judge/verdict.ts';
import { findMappedFault } from '../../../core/authoring/language/parse/convert-faults.ts';
import type { TextRun } from '../../../core/authoring/language/run.ts';
import { firstAnswer, type TextAnswer } from './first-answer.ts';

export { judgeRun } from '../../../core/authoring/language/run.ts';

/** The figure with its verdict. */
export function answerOf(text: string, result: TextRun): TextAnswer {
  const { judged = [], script } = result;
  const coverage = coverageOf(result);
  const verdict = verdictOf(result, coverage);
  const mapLink = findMappedFault(script.faults)?.labels.link;
  return {
    ...firstAnswer(text, result),
    judged: judged.map(({ line, holds, says, hasWarning }) => ({
      line,
      holds,
      says,
      hasWarning:
        hasWarning || coverage.caveats.some((caveat) => caveat.line === line && caveat.code === 'not-at-risk'),
      isUndecided: coverage.undecided.includes(line),
    })),
    untested: coverage.untested,
    warnings: script.warnings,
    ...(verdict && { verdict }),
    ...(mapLink !== undefined && { mapLink }),
  };
}
