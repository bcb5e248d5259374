/** A worker of its own, so that computing a stage never delays the verdict, and the page's first load doesn't pay for it. */
import type { Instant } from '../../../core/frame/stage/track.ts';
import { type FaultOffer, messageOffers, participantOffers } from '../../../core/language/offer-faults.ts';
import { nextTask, onJob } from '../../worker.ts';
import { type StagedText, stageText } from './staged-text.ts';

export type Pressed = { message: string } | { participant: string; atMs: number };

/** Asks for the stage of a text or, with `pressed`, for the faults to offer in its run. */
export interface StageRequest {
  text: string;
  pressed?: Pressed;
  /** Asks for the instant of a link's `step` instead. */
  releasedStep?: number;
}

export interface StageReply {
  staged?: StagedText | undefined;
  offers?: FaultOffer[];
  instant?: Instant | undefined;
}

/** Counts the jobs for a stage. When texts arrive faster than they can be run, the older ones are skipped. */
let latest = 0;
let last: ReturnType<typeof stageText>;

onJob<StageRequest, StageReply>(async ({ text, pressed, releasedStep }, reply) => {
  if (releasedStep !== undefined) {
    const steps = (await import('../../address/released-steps.min.js')).releasedSteps(text);
    return reply({ instant: steps[releasedStep - 1] ?? steps.at(-1) });
  }
  if (!pressed) {
    const job = ++latest;
    await nextTask();
    if (job !== latest) return;
  }
  if (last?.played.text !== text) last = stageText(text);
  if (!last || !pressed) reply({ staged: last?.staged });
  else if ('message' in pressed) reply({ offers: messageOffers(last.played, pressed.message) });
  else reply({ offers: participantOffers(last.played, pressed.participant, pressed.atMs) });
});
