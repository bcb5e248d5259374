import type { Figure } from '../../frame/figure/figure.ts';
import type { Sequence } from '../../frame/sequence/sequence.ts';
import type { Stage } from '../../frame/stage/stage.ts';
import { coverageOf } from '../../language/judge/untested.ts';
import { headlineOf } from '../../language/judge/verdict.ts';
import { verdictOfCalls } from '../../language/own-code/calls-verdict.ts';
import type { TextRun } from '../../language/index.ts';
import { sequenceOfText, stageOfText } from '../../language/stage.ts';
import type { Trace } from '../../trace/record.ts';

export interface DrawableRun {
  title: string;
  /** The title, if its author has written one. */
  heading?: string | undefined;
  /** A lesson's question, or a text's verdict. */
  lead: string;
  trace: Trace;
  figure: Figure;
  /** These two are computed on the first call. */
  stage: () => Stage;
  sequence: () => Sequence;
}

/** Apart from resolve-run.ts, which loads every lesson. @param played a valid text's run, with its figure. */
export function textRun(played: TextRun): DrawableRun {
  const { trace } = played.run!;
  let stage: Stage | undefined;
  let sequence: Sequence | undefined;
  return {
    title: played.script.title ?? (trace.header.ownCode ? 'Your code' : 'Your own run'),
    heading: played.script.title,
    lead: trace.header.ownCode ? verdictOfCalls(played).why : headlineOf(played, coverageOf(played))!.says,
    trace,
    figure: played.figure!,
    stage: () => (stage ??= stageOfText(played)!),
    sequence: () => (sequence ??= sequenceOfText(played)),
  };
}
