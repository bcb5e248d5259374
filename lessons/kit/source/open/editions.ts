/** A play's link holds only presses and a time. Its edition says which seed, knobs and scenario they apply to. */
import type { Primer } from './primer.ts';

/** Editions are numbered from 1. */
export function editionNumber({ earlier = [] }: Primer): number {
  return earlier.length + 1;
}

/**
 * @param edition as a link has it.
 * @returns the primer with today's controls and goals, and that edition's runs.
 * @throws {RangeError} with a sentence for the reader, if there is no such edition.
 */
export function inEdition(primer: Primer, edition: string): Primer {
  if (!/^[1-9]\d{0,5}$/.test(edition)) throw new RangeError('Its edition isn’t a number such as 1.');
  const latest = editionNumber(primer);
  if (Number(edition) > latest)
    throw new RangeError(`It needs edition ${edition} of this primer, and this site’s latest is ${latest}.`);
  return Number(edition) === latest ? primer : inEdition(previousEdition(primer), edition);
}

function previousEdition({ earlier = [], ...primer }: Primer): Primer {
  const changes = earlier.at(-1)!;
  const beats = Object.entries(primer.beats).map(([id, setup]) => [id, { ...setup, ...changes.beats?.[id] }] as const);
  return { ...primer, ...changes, beats: Object.fromEntries(beats), earlier: earlier.slice(0, -1) };
}
