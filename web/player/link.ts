import { formatDecision } from '../../core/simulator/scenario/decision.ts';
import { linkTo } from '../../lessons/kit/choose.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import { editionNumber, inEdition } from '../../lessons/kit/source/open/editions.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { readPlay } from '../../lessons/kit/source/open/read-play.ts';
import type { LiveBeat } from '../../lessons/kit/story/live-beats.ts';

/** @returns the fragment of a link to this moment: `#backoff?at=30300&edition=1&do=service=2@7000;service=0@18000`. */
export function hashOf({ primer, beat, nowMs, decisions }: BeatPlay): string {
  const actions = decisions.length > 0 ? `&do=${decisions.map(formatDecision).join(';')}` : '';
  return `#${beat.id}?at=${nowMs}&edition=${editionNumber(primer)}${actions}`;
}

/** @returns the same run in Explore, within the site. */
export function exploreLinkOf({ primer, beat, seed, knobs, run, nowMs }: BeatPlay): string {
  // Before the first press there is hardly a run yet, so it gets the variant's usual length.
  const decisions = run.finished.length > 1 ? run.finished : [];
  return `${linkTo(primer, { variant: beat, seed, knobs, decisions })}&at=${nowMs}`;
}

/**
 * @param query what follows the `?` of `hashOf`.
 * @returns the play at its start, and the instant that the link shows.
 * @throws {RangeError} with a sentence for the reader, if the edition is unknown or the beat's controls couldn't have made this play.
 */
export function openPlay(current: Primer, beat: LiveBeat, query: string): { play: BeatPlay; atMs: number } {
  const parameters = new URLSearchParams(query);
  // The plays of 0.4.0 name no edition. A link to just a beat opens the current one.
  const isPlay = ['at', 'do', 'edition'].some((name) => parameters.has(name));
  if (!isPlay) return { play: new BeatPlay(current, beat), atMs: current.beats[beat.id]!.opening?.atMs ?? 0 };
  const primer = inEdition(current, parameters.get('edition') ?? '1');
  const at = parameters.get('at') ?? '0';
  if (!/^\d+$/.test(at)) throw new RangeError('Its time isn’t a number of milliseconds.');
  const actions = parameters.get('do')?.split(';').filter(Boolean) ?? [];
  const controls = primer.beats[beat.id]!.controls.map((id) => primer.controls[id]!);
  const decisions = readPlay(Number(at), actions, controls);
  return { play: new BeatPlay(primer, beat, { decisions }), atMs: Number(at) };
}
