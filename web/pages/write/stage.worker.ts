/** A worker of its own, so that computing a stage never delays the verdict, and the page's first load doesn't pay for it. */
import { type FaultOffer, messageOffers, participantOffers } from '../../../core/language/offer-faults.ts';
import { nextTask, onJob } from '../../worker.ts';
import { type StagedText, stageText } from './staged-text.ts';

export type Pressed = { message: string } | { participant: string; atMs: number };

/** Asks for the stage of a text or, with `pressed`, for the faults to offer in its run. */
export interface StageRequest {
  text: string;
  pressed?: Pressed;
}

export interface StageReply {
  staged?: StagedText | undefined;
  offers?: FaultOffer[];
}

/** Counts the jobs for a stage. When texts arrive faster than they can be run, the older ones are skipped. */
let latest = 0;
let last: ReturnType<typeof stageText>;

onJob<StageRequest, StageReply>(async ({ text, pressed }, reply) => {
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
