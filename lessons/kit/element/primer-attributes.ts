import { suggestOrList } from '../../../core/text/did-you-mean.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import { withoutStory } from '../source/open/bare-beat.ts';
import { type BeatIds, findBeat } from '../story/beat-ids.ts';
import { BeatPlay } from '../source/open/beat-play.ts';
import { inEdition } from '../source/open/editions.ts';
import { readPlay } from '../source/open/read-play.ts';
import type { Primer } from '../source/open/primer.ts';
import { type AttributeReader, wordsIn } from './attributes.ts';

/** @throws {RangeError} unless it is one of the primer's beats. */
export function checkBeat(primer: string, beat: string, beats: readonly string[]): void {
  if (!beats.includes(beat))
    throw new RangeError(`"${primer}" has no beat "${beat}"; ${suggestOrList(beat, beats, 'its beats are')}`);
}

/**
 * Reads the attributes of an element that shows a primer.
 * @returns its one beat, unless it shows all, and the play to open, in the form that a link has. An element names no
 * edition, so its play belongs to the first.
 * @throws {RangeError}
 */
export function requestedBeat(
  read: AttributeReader,
  primer: Primer,
  beats: readonly BeatIds[],
): { beat?: string; query?: string } {
  const stray = ['variant', 'seed', 'knobs', 'names'].find((name) => read(name) !== null);
  if (stray) throw new RangeError(`a primer takes no "${stray}"; choose its run with "beat", "do" and "at"`);
  const ids = beats.map(({ id }) => id);
  const named = read('beat');
  const beat = findBeat(beats, named ?? '')?.id ?? named;
  const at = read('at');
  const actions = wordsIn(read('do'));
  if (beat !== null) checkBeat(primer.id, beat, ids);
  if (at === null && actions.length === 0) return beat === null ? {} : { beat };
  if (beat === null) throw new RangeError(`"at" and "do" need a beat, such as beat="${ids[0]}"`);
  const atMs = timeIn(at ?? '0s');
  if (atMs === undefined) throw new RangeError(`"at" takes a time, such as 12s, not "${at}"`);
  const query = `at=${Math.round(atMs)}${actions.length > 0 ? `&do=${encodeURIComponent(actions.join(';'))}` : ''}`;
  const controls = primer.beats[beat]!.controls.map((id) => primer.controls[id]!);
  // Opening the play checks its decisions against each other and against its limits.
  new BeatPlay(inEdition(primer, '1'), withoutStory(beat), {
    decisions: readPlay(atMs, actions, controls),
    isDrawn: false,
  });
  return { beat, query };
}
