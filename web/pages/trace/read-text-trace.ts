import { reopenText } from '../../../core/embedding/fence/reopen-text.ts';
import { textRun } from '../../../core/embedding/fence/text-run.ts';
import { compareTextRuns } from '../../../core/authoring/language/compare-runs.ts';
import { run, type TextRun } from '../../../core/authoring/language/index.ts';
import { coverageOf } from '../../../core/authoring/language/judge/untested.ts';
import { expectationVerdicts } from '../../../core/authoring/language/judge/verdict.ts';
import { annotateSteps, stagedRunOfText } from '../../../core/authoring/language/stage.ts';
import { debuggedRun } from '../../../core/pictures/debugger/debugged-run.ts';
import { notTested, summaryOf } from '../../../core/text/verdict.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { textFragment } from '../../address/text-link.ts';
import type { ShownRun, TraceReading } from './opened-trace.ts';

export function readTextTrace(trace: Trace): TraceReading {
  const { header } = trace;
  const { text = '', seed, ownCode } = header;
  const played = reopenText(trace);
  const link = ownCode ? undefined : `./write.html${textFragment(text)}`;
  return {
    opened: {
      header,
      warning: played.replayWarning,
      title: textRun(played).title,
      source: text,
      link,
      recorded: show(played),
    },
    simulate() {
      const simulated = run(text, { seed });
      return { ...show(simulated), comparison: compareTextRuns(simulated, played) };
    },
  };
}

function show(played: TextRun): ShownRun {
  const debugged = debuggedRun(stagedRunOfText(played), played.figure!);
  annotateSteps(debugged.stage, played);
  return { ...debugged, headline: ['', textRun(played).lead], results: resultsOf(played) };
}

/** One for each expectation, and for each other line that wasn't tested. */
function resultsOf(played: TextRun): ShownRun['results'] {
  const coverage = coverageOf(played);
  const judged = played.judged!;
  const expected = expectationVerdicts(played, coverage).map((verdict, at) => {
    const { line, text, says } = judged[at]!;
    const isWrong = verdict.status === 'broken';
    const answer = verdict.status === 'unknown' ? summaryOf(verdict) : `${isWrong ? 'Not true' : 'True'}. ${says}`;
    return { id: `expect ${line} ${text}`, statement: text, says: answer, isWrong };
  });
  const gaps = coverage.untested
    .filter(({ line }) => !judged.some((expectation) => expectation.line === line))
    .map((gap) => ({
      id: `line ${gap.line}`,
      statement: `Line ${gap.line}`,
      says: summaryOf(notTested(gap)),
      isWrong: false,
    }));
  return [...expected, ...gaps];
}
