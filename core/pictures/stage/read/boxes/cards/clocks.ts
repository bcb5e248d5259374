import type { StagePart } from '../../../stage.ts';
import type { Stamp } from '../../../../../machines/clock/node.ts';
import type { InputOf } from '../../../../../machines/catalogue.ts';
import { formatDuration } from '../../../../../text/duration.ts';
import type { Feed } from '../../../../../trace/feed.ts';
import { numberOf } from '../../../../../trace/fields.ts';
import { participantOf } from '../../../../../trace/participant-of.ts';
import type { Cast, Member } from '../../cast.ts';
import { inputOf } from '../../actors.ts';
import { changesOf, latest, trackOf } from '../../open-tracks.ts';

/** @returns the parts of a stamp that a kind of clock keeps. */
function countersOf(
  clock: string,
  { actors, nameOf }: Cast,
): [label: string, read: (stamp: Stamp) => string | number][] {
  if (clock === 'lamport') return [['count', ({ lamport }) => lamport]];
  if (clock === 'hybrid')
    return [
      ['seen', ({ hybrid }) => formatDuration(hybrid.l)],
      ['count', ({ hybrid }) => hybrid.c],
    ];
  const nodes = clock === 'vector' ? Object.keys(actors).filter((id) => actors[id]!.machine.id === 'clock') : [];
  return nodes.map((id) => [`by ${nameOf(id)}`, ({ vector }) => vector[id] ?? 0]);
}

/** A scenario may add these fields to the input of a clock or an editor, for the card to show. */
interface ClockCardInput extends Partial<Pick<InputOf<'clock'>, 'wall'>> {
  /** Who told it of a write by telephone, and when. */
  phoned?: { by: string; atMs: number };
}

/** Limitation: shows the offset that the clock starts with, and neither its drift nor later adjustments. */
export function clockParts(feed: Feed, cast: Cast, { address, machine, input, steps }: Member): StagePart[] {
  const { wall, phoned: call } = input as ClockCardInput;
  const phoned = call && { ...call, to: participantOf(address) };
  if (machine === 'editor') {
    const value = trackOf(
      feed,
      steps,
      ({ event }) => (event['version'] ? `v${numberOf(event, 'version')}` : undefined),
      'v0',
    );
    return [{ is: 'clock', offsetMs: wall?.offsetMs, counters: [{ label: 'saw', value }], phoned }];
  }
  const stamps = trackOf(feed, steps, ({ effects }) => effects[0]?.['stamp'] as Stamp | undefined);
  const clock = inputOf(cast.actors, 'stamped-store')?.clock ?? 'wall';
  const counters = countersOf(clock, cast).map(([label, read]) => ({
    label,
    value: trackOf(feed, changesOf(stamps), () => String(read(latest(stamps)!)), '0'),
  }));
  return [{ is: 'clock', ...(['wall', 'hybrid'].includes(clock) && { offsetMs: wall?.offsetMs }), counters, phoned }];
}
