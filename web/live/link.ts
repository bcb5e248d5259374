import { formatDecision, type Decision } from '../../core/scenario/decision.ts';
import { linkTo } from '../../lessons/kit/choose.ts';
import type { BeatPlay } from '../../lessons/kit/primer/beat-play.ts';
import type { BeatControl } from '../../lessons/kit/primer/controls.ts';
import { readPlay } from '../../lessons/kit/primer/read-play.ts';

/** @returns the fragment of a link to this moment: `#backoff?at=30300&do=service=2@7000;service=0@18000`. */
export function hashOf({ beat, nowMs, decisions }: BeatPlay): string {
  return `#${beat.id}?at=${nowMs}${decisions.length > 0 ? `&do=${decisions.map(formatDecision).join(';')}` : ''}`;
}

/** @returns the same run in Explore, within the site. */
export function exploreLinkOf({ primer, beat, seed, knobs, run, nowMs }: BeatPlay): string {
  // Before the first press there is hardly a run yet, so it gets the variant's usual length.
  const decisions = run.finished.length > 1 ? run.finished : [];
  return `${linkTo(primer, { variant: beat, seed, knobs, decisions })}&at=${nowMs}`;
}

/**
 * @param query what follows the `?` of `hashOf`.
 * @throws {RangeError} with a sentence for the reader, if the beat's controls couldn't have made this play.
 */
export function parsePlay(query: string, controls: readonly BeatControl[]): { atMs: number; decisions: Decision[] } {
  const parameters = new URLSearchParams(query);
  const at = parameters.get('at') ?? '0';
  if (!/^\d+$/.test(at)) throw new RangeError('Its time isn’t a number of milliseconds.');
  const actions = parameters.get('do')?.split(';').filter(Boolean) ?? [];
  return { atMs: Number(at), decisions: readPlay(Number(at), actions, controls) };
}
