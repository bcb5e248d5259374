import { sum } from '../../../collections/sum.ts';
import type { Disturbance } from '../../../machines/program/design-protocol.ts';
import { RaceSearch, type RaceCounts } from '../../../analysis/search/races/race-search.ts';
import type { Design, DesignRun } from '../design.ts';
import { linesOf } from '../lines-of.ts';
import { CaseSubject } from './case-subject.ts';
import { headingOf } from './heading.ts';
import { brokenAsWritten, type BrokenRun } from './judge-run.ts';
import { summaryOf, type SummaryParagraph } from './summary.ts';

/** The progress and result of a search, as plain data. */
export interface DesignSearch {
  runs: number;
  /** From 0 to 1. It never falls. */
  part: number;
  /** Only in the final report. */
  counterexample?: DesignCounterexample;
  /** Runs by their one disturbance; those with two count as `pair`. */
  tried: RaceCounts['tried'];
  /** How many runs had no verdict. */
  unjudged: number;
  /** The budget ran out while there was more to try. */
  isCutShort: boolean;
  /** What it has tried, assumed and been unable to judge so far. Empty once something is found. */
  summary: SummaryParagraph[];
}

export interface DesignCounterexample {
  /** An index into the design's `cases`. */
  caseIndex: number;
  kind: 'claim' | 'hang' | 'mistake';
  /** What goes wrong, in one line, and where. */
  message: string;
  line: number;
  /** `It breaks if …`, which names its case. */
  heading: string;
  /** Without the claims that this run can't judge. */
  run: DesignRun;
  /** Empty if the design fails as written. */
  disturbances: Disturbance[];
  /** Appending these to the design reproduces the run. */
  lines: string[];
}

/**
 * Looks for the simplest counterexample in any case. Yields after every run, so the caller can stop at any point.
 *
 * @throws {ProgramError} if a run exceeds a limit of the sandbox.
 */
export function* searchDesign(design: Design): Generator<DesignSearch, DesignSearch> {
  const subjects = design.cases.map((designCase) => new CaseSubject(designCase));
  const search = new RaceSearch(subjects);

  function report(part = 1): DesignSearch {
    const { runs, tried, isCutShort } = search.count;
    const unjudged = sum(subjects.flatMap((subject) => [...subject.unjudged.values()].map(({ count }) => count)));
    return { runs: subjects.length + runs, part, tried: { ...tried }, unjudged, isCutShort, summary: [] };
  }

  function reportBroken(caseIndex: number, { run, disturbances, failure }: BrokenRun): DesignSearch {
    const heading = headingOf(design.cases[caseIndex]!, run, disturbances);
    const lines = linesOf(run.plan, disturbances);
    const compared = { ...run, asWritten: design.cases[caseIndex]!.asWritten };
    return { ...report(), counterexample: { caseIndex, ...failure, heading, run: compared, disturbances, lines } };
  }

  for (const [caseIndex, { asWritten }] of design.cases.entries()) {
    const broken = brokenAsWritten(asWritten);
    if (broken) return reportBroken(caseIndex, broken);
  }
  const summarize = () => (search.found ? [] : summaryOf(subjects, search.count, report().runs));
  // Most progress reports are never read.
  for (const part of search.steps())
    yield {
      ...report(part),
      get summary() {
        return summarize();
      },
    };
  if (!search.found) return { ...report(), summary: summarize() };
  const { subject, variation } = search.found;
  return reportBroken(subjects.indexOf(subject), subject.reproduce(variation));
}
