import { reopenText } from '../../../core/embedding/fence/reopen-text.ts';
import { textRun } from '../../../core/embedding/fence/text-run.ts';
import { compareTextRuns } from '../../../core/authoring/language/compare-runs.ts';
import { run, type TextRun } from '../../../core/authoring/language/index.ts';
import { coverageOf } from '../../../core/authoring/language/judge/untested.ts';
import { annotateSteps, stagedRunOfText } from '../../../core/authoring/language/stage.ts';
import { debuggedRun } from '../../../core/pictures/debugger/debugged-run.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { textFragment } from '../../address/text-link.ts';
import type { ShownRun, TraceReading } from './opened-trace.ts';

export function readTextTrace(trace: Trace): TraceReading {
  const { header } = trace;
  const { text = '', seed, ownCode } = header;
  const played = reopenText(trace);
  const link = ownCode ? undefined : `./write.html${textFragment(text)}`;
  return {
    opened: { header, title: textRun(played).title, source: text, link, recorded: show(played) },
    simulate() {
      const simulated = run(text, { seed });
      return { ...show(simulated), comparison: compareTextRuns(simulated, played) };
    },
  };
}

function show(played: TextRun): ShownRun {
  const debugged = debuggedRun(stagedRunOfText({ run: played.run!, setup: played.setup! }), played.figure!);
  annotateSteps(debugged.stage, played);
  return { ...debugged, headline: ['', textRun(played).lead], results: resultsOf(played) };
}

/** One for each expectation, and for each other line that wasn't tested. */
function resultsOf(played: TextRun): ShownRun['results'] {
  const { untested, undecided } = coverageOf(played);
  const expected = played.judged!.map(({ line, text, holds, says }) => {
    const about = { id: `expect ${line} ${text}`, statement: text };
    if (!undecided.includes(line))
      return { ...about, says: `${holds ? 'True' : 'Not true'}. ${says}`, isWrong: !holds };
    const gap = untested.find((other) => other.line === line) ?? untested[0];
    return { ...about, says: `Not tested. ${gap?.says ?? says}`, isWrong: false };
  });
  const gaps = untested
    .filter(({ line }) => !undecided.includes(line))
    .map(({ line, says }) => ({
      id: `line ${line}`,
      statement: `Line ${line}`,
      says: `Not tested. ${says}`,
      isWrong: false,
    }));
  return [...expected, ...gaps];
}
