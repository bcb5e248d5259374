import type { PartOf, StagePart } from '../../frame/stage/stage.ts';
import type { WallClock } from '../../machines/clock/clocks.ts';
import type { Stamp } from '../../machines/clock/node.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Feed } from '../../trace/feed.ts';
import { numberOf, textOf } from '../../trace/fields.ts';
import type { Cast, Member } from '../cast.ts';
import { inputOf } from '../code/listing.ts';
import { changesOf, latest, trackOf } from '../fold.ts';

/** By the clock that orders writes: the parts of a stamp that it keeps. */
const countersByClock: Readonly<Record<string, Record<string, (stamp: Stamp) => string | number>>> = {
  lamport: { count: ({ lamport }) => lamport },
  hybrid: { seen: ({ hybrid }) => formatDuration(hybrid.l), count: ({ hybrid }) => hybrid.c },
};

/** Limitation: shows the offset that the clock starts with, and neither its drift nor later adjustments. */
export function clockParts(feed: Feed, { actors }: Cast, { input, steps }: Member): StagePart[] {
  const { wall, phoned } = input as { wall?: WallClock } & Pick<PartOf<'clock'>, 'phoned'>;
  if (!wall) {
    const value = trackOf(feed, steps, ({ event }) => numberOf(event, 'version')?.toString(), '0');
    return [{ is: 'clock', counters: [{ label: 'last version seen', value }], phoned }];
  }
  const stamps = trackOf(feed, steps, ({ effects }) => effects[0]?.['stamp'] as Stamp | undefined);
  const kept = countersByClock[textOf(inputOf(actors, 'stamped-store'), 'clock') ?? ''] ?? {};
  const counters = Object.entries(kept).map(([label, read]) => ({
    label,
    value: trackOf(feed, changesOf(stamps), () => String(read(latest(stamps)!)), '0'),
  }));
  return [{ is: 'clock', offsetMs: wall.offsetMs, counters, phoned }];
}
