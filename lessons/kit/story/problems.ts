/** How an author's mistakes are collected, so that one compilation reports them all. */
import { suggestOrList } from '../../../core/text/did-you-mean.ts';
import type { Attempt, ReportProblem } from './markdown.ts';

interface Problem {
  line: number;
  problem: string;
}

export interface Reporter {
  report: ReportProblem;
  attempt: Attempt;
}

/** Has a line for each mistake: `lessons/lease/story.md:12: unknown event "late-wirte"; did you mean "late-write"?` */
class StoryError extends RangeError {
  override name = 'StoryError';
  // The compiler's stack says nothing about the story.
  override stack = this.message;
}

/**
 * @returns what `compile` returns.
 * @throws {StoryError} if it has reported anything.
 */
export function withProblems<T>(file: string, compile: (reporter: Reporter) => T): T {
  const problems: Problem[] = [];
  const report: ReportProblem = (line, problem) => problems.push({ line, problem });
  const attempt: Attempt = (line, fallback, make) => {
    try {
      return make();
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      report(line, error.message);
      return fallback;
    }
  };
  const compiled = compile({ report, attempt });
  if (problems.length === 0) return compiled;
  const lines = problems.sort((a, b) => a.line - b.line).map(({ line, problem }) => `${file}:${line}: ${problem}`);
  throw new StoryError([...new Set(lines)].join('\n'));
}

/** @returns the name. @throws {RangeError} if it is unknown, with the one that was probably meant, or else with all. */
export function knownName<Name extends string>(kind: string, name: string, known: readonly Name[]): Name {
  if (known.includes(name as Name)) return name as Name;
  const remedy = known.length > 0 ? suggestOrList(name, [...new Set(known)], 'expected one of:') : 'define it first';
  throw new RangeError(`unknown ${kind} "${name}"; ${remedy}`);
}
