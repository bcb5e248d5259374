import breakers from '../../../lessons/how-breakers-work/primer.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import { withoutStory } from '../../../lessons/kit/source/open/bare-beat.ts';
import { OpenRunSource } from '../../player/open-run.ts';
import type { RunEvent } from '../../player/run-source.ts';
import { yieldToInput } from '../../site/yield-to-input.ts';

const { startMs = 0, ...setup } = breakers.beats['recover']!;
/** By then, the traffic is under way. */
export const heroStartMs = startMs;

/** Steady traffic through a circuit breaker, from its very beginning. */
export function openHero(): BeatPlay {
  return new BeatPlay({ ...breakers, beats: { recover: setup } }, withoutStory('recover'));
}

/** Goes to `heroStartMs` in slices, between which the page can respond. */
export async function startRun(): Promise<HeroRun> {
  await yieldToInput();
  const play = openHero();
  do await yieldToInput();
  while (!play.approach(heroStartMs));
  return new HeroRun(play);
}

/** An open run that never waits or ends. */
export class HeroRun extends OpenRunSource {
  get reply(): string {
    return replyTo(this.play);
  }

  /** A play that has reached its limit starts again, since the home page may stay open all day. */
  setBroken(isBroken: boolean): RunEvent {
    if (this.play.run.limit) this.play.restart();
    this.play.press({ control: isBroken ? 'down' : 'healthy' });
    return { type: 'pressed' };
  }

  override advance(screenMs: number): undefined {
    if (this.play.run.limit) this.setBroken(this.play.valueOf('down') > 0);
    super.advance(screenMs);
  }

  override settle(): RunEvent {
    skipToResult(this.play);
    return { type: 'moved' };
  }
}

/** For a figure that stands still: goes on until the breaker has reacted to the service's health. */
function skipToResult(play: BeatPlay): void {
  const result = play.valueOf('down') ? 'open' : 'closed';
  if (play.holds(result)) return;
  while (!play.holds(result) && !play.isOver) play.step();
  // Lets the calls that were under way clear the switch.
  play.step();
}

/** @returns what is going on, as HTML. */
export function replyTo(play: BeatPlay): string {
  if (play.nowMs < play.headMs) return '<b>You’ve gone back in time.</b> Play on, or change what happens next.';
  const isClosed = play.holds('closed');
  if (play.valueOf('down'))
    return isClosed
      ? '<b>The service is down.</b> Watch the breaker count the failures.'
      : '<b>The breaker tripped.</b> Calls fail at once, and the service gets a rest.';
  if (!isClosed) return '<b>Healed, but the breaker can’t know yet.</b> Watch for its next trial call.';
  const refused = Number(play.number('refused'));
  return refused > 0
    ? `<b>One good trial closed it.</b> It refused ${refused} more ${refused === 1 ? 'call' : 'calls'} before it found out.`
    : '<b>So far, so good.</b> Your app calls a service through a <a href="./how-breakers-work.html">circuit breaker</a>.';
}
