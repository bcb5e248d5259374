import type { TextRun } from '../../../core/authoring/language/run.ts';
import type { Untested } from '../../../core/authoring/language/judge/untested.ts';
import type { TextHeadline } from '../../../core/authoring/language/judge/verdict.ts';
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Diagnostic } from '../../../core/authoring/language/parse/diagnostic.ts';
import type { Assumption } from '../../../core/authoring/language/assumptions.ts';
import type { Control } from '../../../core/authoring/language/edit/index.ts';
import type { markOf } from '../../../core/text/verdict.ts';
import type { Fix } from './fix.ts';

/** Everything the page shows for a text. Plain data, since a worker computes it. */
export interface TextAnswer {
  text: string;
  title?: string;
  diagnostics: readonly Diagnostic[];
  /** The text with all corrections, if it runs that way. */
  corrected?: string;
  /** Also present if the only diagnostics are on `expect` lines. */
  figure?: Timeline;
  headline?: TextHeadline;
  /** The text's requirements are met, or no harm is done, so a search for faults makes sense. */
  isBreakable?: boolean;
  /** The label of the link to the map of its fault, if that has one. */
  mapLink?: string;
  /** One for each `expect` line. */
  judged: readonly { line: number; says: string; mark: ReturnType<typeof markOf> }[];
  untested: readonly Untested[];
  warnings?: TextRun['script']['warnings'];
  /** A change that prevents the harm, or makes the expectations true. */
  fix?: Fix;
  /** The words that can be pressed or dragged. They arrive after the verdict, with the assumptions. */
  controls?: readonly Control[];
  assumptions?: readonly Assumption[];
}

/** The figure without its verdict, whose code loads afterwards so that it never delays a link's figure. */
export function firstAnswer(
  text: string,
  { figure, script: { title } }: Pick<TextRun, 'figure' | 'script'>,
): TextAnswer {
  return {
    text,
    diagnostics: [],
    judged: [],
    untested: [],
    ...(title !== undefined && { title }),
    ...(figure && { figure }),
  };
}
