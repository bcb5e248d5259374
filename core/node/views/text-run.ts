import type { Stage } from '../../frame/stage/stage.ts';
import { coverageOf } from '../../language/judge/untested.ts';
import { headlineOf } from '../../language/judge/verdict.ts';
import { verdictOfCalls } from '../../language/own-code/calls-verdict.ts';
import type { TextRun } from '../../language/run.ts';
import { stageOfText } from '../../language/stage.ts';
import type { ResolvedRun } from './resolve-run.ts';

/** Apart from resolve-run.ts, which loads every lesson. @param played a valid text's run, with its figure. */
export function textRun(played: TextRun): ResolvedRun {
  const { trace } = played.run!;
  let stage: Stage | undefined;
  return {
    title: played.script.title ?? (trace.header.ownCode ? 'Your code' : 'Your own run'),
    lead: trace.header.ownCode ? verdictOfCalls(played).why : headlineOf(played, coverageOf(played))!.says,
    trace,
    figure: played.figure!,
    stage: () => (stage ??= stageOfText(played)!),
  };
}
