/** Gives the machines of a trace their addresses, such as `billing-1/lock` and `billing-1/retry-2`. */

import type { CastMember } from '../record.ts';
import type { MachinePlace } from './entry.ts';
import { participantAt } from './roster.ts';

export interface Addresses {
  byPlace: ReadonlyMap<MachinePlace, string>;
  cast: Record<string, CastMember>;
}

const collator = new Intl.Collator('en', { numeric: true });

/** The numbering follows the machines' keys, not their first records, so that it stays the same while the history is trimmed. */
export function addressesOf(places: Iterable<MachinePlace>): Addresses {
  const seats = new Map<string, MachinePlace[]>();
  for (const place of places) {
    const seat = `${participantAt(place)}/${place.key} ${place.index}`;
    const sitters = seats.get(seat);
    if (sitters) sitters.push(place);
    else seats.set(seat, [place]);
  }
  const byPlace = new Map<MachinePlace, string>();
  const counts = new Map<string, number>();
  const cast: Record<string, CastMember> = {};
  for (const [, sitters] of [...seats].sort(([a], [b]) => collator.compare(a, b))) {
    const latest = sitters.at(-1)!;
    const plain = `${participantAt(latest)}/${latest.machine}`;
    const count = (counts.get(plain) ?? 0) + 1;
    counts.set(plain, count);
    const address = count === 1 ? plain : `${plain}-${count}`;
    cast[address] = { machine: latest.machine, input: latest.input };
    for (const place of sitters) byPlace.set(place, address);
  }
  return { byPlace, cast };
}
