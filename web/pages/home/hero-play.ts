import breakers from '../../../lessons/how-breakers-work/primer.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import { withoutStory } from '../../../lessons/kit/source/open/bare-beat.ts';

/** Steady traffic through a circuit breaker. */
export function openHero(): BeatPlay {
  return new BeatPlay(breakers, withoutStory('recover'));
}

/** A play that has reached its limit starts again, since the home page may stay open all day. */
export function setBroken(play: BeatPlay, isBroken: boolean): void {
  if (play.run.limit) play.restart();
  play.press({ control: isBroken ? 'down' : 'healthy' });
}

/** For a figure that stands still: goes on until the breaker has reacted to the service's health. */
export function skipToResult(play: BeatPlay): void {
  const result = play.valueOf('down') ? 'open' : 'closed';
  if (play.holds(result)) return;
  while (!play.holds(result) && !play.isOver) play.step();
  // Lets the calls that were under way clear the switch.
  play.step();
}

/** @returns what is going on, as HTML. */
export function replyTo(play: BeatPlay): string {
  const isClosed = play.holds('closed');
  if (play.valueOf('down'))
    return isClosed
      ? '<b>The service is down.</b> Watch the breaker count the failures.'
      : '<b>The breaker tripped.</b> Calls fail at once, and the service gets a rest.';
  if (!isClosed) return '<b>Healed, but the breaker can’t know yet.</b> Watch for its next trial call.';
  const refused = Number(play.number('refused'));
  return refused > 0
    ? `<b>One good trial closed it.</b> It refused ${refused} more ${refused === 1 ? 'call' : 'calls'} before it found out.`
    : '<b>So far, so good.</b> Your app calls a service through a circuit breaker.';
}
