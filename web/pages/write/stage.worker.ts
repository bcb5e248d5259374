/** A worker of its own, so that computing a stage never delays the verdict, and the page's first load doesn't pay for it. */
import type { Instant } from '../../../core/pictures/stage/track.ts';
import { textWithDecision } from '../../../core/authoring/language/offer-faults.ts';
import type { Decision } from '../../../core/simulator/scenario/decision.ts';
import { instantOfStep } from '../../address/text-link.ts';
import { nextTask, onJob } from '../../worker.ts';
import { type StagedText, stageText } from './staged-text.ts';

/** Asks for the run of a text or, with `decision`, for the text with that fault. */
export interface StageRequest {
  text: string;
  decision?: Decision;
  /** Asks for the instant of a link's `step` instead. */
  releasedStep?: number;
}

export interface StageReply {
  staged?: StagedText | undefined;
  textWithFault?: string | undefined;
  instant?: Instant | undefined;
}

/** Counts the jobs for a stage. When texts arrive faster than they can be run, the older ones are skipped. */
let latest = 0;
let last: ReturnType<typeof stageText>;

onJob<StageRequest, StageReply>(async ({ text, decision, releasedStep }, reply) => {
  if (releasedStep !== undefined) {
    const steps = (await import('../../address/released-steps.min.js')).releasedSteps(text);
    return reply({ instant: instantOfStep(steps, releasedStep) });
  }
  if (!decision) {
    const job = ++latest;
    await nextTask();
    if (job !== latest) return reply({});
  }
  if (last?.played.text !== text) last = stageText(text);
  reply(decision ? { textWithFault: last && textWithDecision(last.played, decision) } : { staged: last?.staged });
});
