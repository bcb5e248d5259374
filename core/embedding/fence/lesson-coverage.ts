/** What a figure's run of a lesson leaves untested. */
import { isLesson } from '../../../lessons/kit/lesson.ts';
import { missedDecisions } from '../../../lessons/kit/missed-decisions.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import type { Choices } from '../../../lessons/kit/run.ts';
import type { Coverage, Untested } from '../../authoring/language/judge/untested.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import type { Trace } from '../../trace/record.ts';

interface FigureLines {
  /** That of the setting `do`. */
  faults: number | undefined;
  /** Those of the claims that hold, unless the run does harm. */
  clear: readonly number[];
  /** Whether they are the author's `expect no harm`. A lesson's own claims may be about work that stays undone. */
  expectsNoHarm: boolean;
}

export function lessonCoverage(model: Model, choices: Choices, trace: Trace, lines: FigureLines): Coverage {
  const missed = lines.faults === undefined ? [] : missedDecisions(model, choices, trace);
  const untested = missed.map((says): Untested => ({
    line: lines.faults!,
    code: 'fault-hits-nothing',
    says,
    wasOverlooked: true,
  }));
  const isUndone = lines.expectsNoHarm && isLesson(model) && model.story.work(trace).verdict !== 'holds';
  const undone = 'The lesson’s work isn’t done in this run, so the absence of harm says little.';
  const caveats = isUndone ? lines.clear.map((line): LineWarning => ({ line, code: 'not-at-risk', says: undone })) : [];
  return { untested, undecided: untested.length > 0 ? lines.clear : [], caveats };
}

/** @returns a lesson's outcome, and then what its run leaves open. */
export function withDoubts({ says, untested, caveats }: Coverage & { says: string }): string {
  return [says, ...untested.map((gap) => `Not tested. ${gap.says}`), ...caveats.map((caveat) => caveat.says)].join(' ');
}
