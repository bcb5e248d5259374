/** Tracks and lists that grow as a feed hands out records, and shrink when it forgets. Create them before the first record. */

import { bisect } from '../../../collections/bisect.ts';
import type { Lifetime, StageEntry, StagePart } from '../stage.ts';
import { indexAt, type Instant, setValue, type Track } from '../track.ts';
import type { Feed, Stream } from '../../../trace/feed.ts';

/** The instant before the first record. */
export const beforeStart: Instant = { atMs: 0, seq: -1 };

const followers = new WeakMap<Track<unknown>, ((now: Instant) => void)[]>();

/** @returns a track to `put` values into. */
export function openTrack<T>(feed: Feed, first?: T): Track<T> {
  const track: Track<T> = first === undefined ? [] : [[beforeStart.atMs, beforeStart.seq, first]];
  feed.onForget((beforeMs) => trim(track, beforeMs));
  return track;
}

/** @returns a list that forgets the items that have ended. @param tracksOf an item's own tracks, which are plain arrays. */
export function openList<Item extends Pick<Lifetime, 'to'>>(
  feed: Feed,
  tracksOf?: (item: Item) => Track<unknown>[],
): Item[] {
  const items: Item[] = [];
  feed.onForget((beforeMs) => {
    for (const item of items.splice(0)) if (!item.to || item.to.atMs >= beforeMs) items.push(item);
    if (tracksOf) for (const track of items.flatMap(tracksOf)) trim(track, beforeMs);
  });
  return items;
}

export const mostEntries = 60;

/** @returns a list that forgets old entries, as long as enough are left to fill a box. */
export function openEntries(feed: Feed): StageEntry[] {
  const entries: StageEntry[] = [];
  feed.onForget((beforeMs) => entries.splice(0, bisect(entries, ({ from }) => from.atMs >= beforeMs) - mostEntries));
  return entries;
}

function trim(track: Track<unknown>, beforeMs: number): void {
  track.splice(0, indexAt(track, { atMs: beforeMs, seq: beforeStart.seq }));
}

/** Sets a value from this record on. It replaces forecasts, and updates the tracks that are derived from this one. */
export function put<T>(track: Track<T>, now: Instant, value: T): void {
  const last = track.at(-1);
  dropForecasts(track, now.atMs);
  setValue(track, now, value);
  if (track.at(-1) !== last) followers.get(track)?.forEach((follow) => follow(now));
}

/** Sets a value at a later time that has no record, unless a `put` comes first. Derived tracks don't follow it. */
export function forecast<T>(track: Track<T>, now: Instant, atMs: number, value: T): void {
  if (Number.isFinite(atMs) && latest(track) !== value) track.push([atMs, now.seq, value]);
}

export function dropForecasts(track: Track<unknown>, afterMs: number): void {
  while (track.length > 0 && track.at(-1)![0] > afterMs) track.pop();
}

/** @returns the current value of a track that has no forecasts. */
export function latest<T>(track: Track<T>): T | undefined {
  return track.at(-1)?.[2];
}

export function add(count: Track<number>, now: Instant, change: number): void {
  if (change !== 0) put(count, now, (latest(count) ?? 0) + change);
}

/** @returns a track with the value at each of these records; undefined leaves it as it is. */
export function trackOf<R extends Instant, T>(
  feed: Feed,
  records: Stream<R>,
  valueOf: (record: R) => T | undefined,
  first?: T,
): Track<T> {
  const track = openTrack<T>(feed, first);
  records.forEach((record) => {
    const value = valueOf(record);
    if (value !== undefined) put(track, record, value);
  });
  return track;
}

/** @returns a running total, from 0. */
export function totalOf<R extends Instant>(
  feed: Feed,
  records: Stream<R>,
  changeAt: (record: R) => number,
): Track<number> {
  const total = openTrack(feed, 0);
  records.forEach((record) => add(total, record, changeAt(record)));
  return total;
}

/** @returns the instants at which a track gets a value, including the one that it starts with. */
export function changesOf(track: Track<unknown>): Stream<Instant> {
  return {
    forEach(follow) {
      followers.set(track, [...(followers.get(track) ?? []), follow]);
      if (track.length > 0) follow(beforeStart);
    },
  };
}

/** @returns a track that is computed from others whenever one of them changes, which may be several times for one record. */
export function derived<T>(
  feed: Feed,
  sources: readonly Track<unknown>[],
  valueOf: (now: Instant) => T | undefined,
): Track<T> {
  return trackOf(feed, merged(...sources.map(changesOf)), valueOf);
}

export function merged<Item>(...streams: Stream<Item>[]): Stream<Item> {
  return { forEach: (read) => streams.forEach((stream) => stream.forEach(read)) };
}

/** @returns what `pick` makes of each item, unless that is undefined. It runs once for each reader. */
export function picked<Item, T>(items: Stream<Item>, pick: (item: Item) => T | undefined): Stream<T> {
  return {
    forEach: (read) =>
      items.forEach((item) => {
        const result = pick(item);
        if (result !== undefined) read(result);
      }),
  };
}

/** A stream of what a fold finds, for other folds. */
export class Channel<Item> implements Stream<Item> {
  readonly #readers: ((item: Item) => void)[] = [];

  forEach(read: (item: Item) => void): void {
    this.#readers.push(read);
  }

  send(item: Item): void {
    for (const read of this.#readers) read(item);
  }
}

/** For a fold that several builders share: only the first call with a feed runs it. */
export function oncePerFeed<Rest extends unknown[], T>(fold: (feed: Feed, ...rest: Rest) => T): typeof fold {
  const results = new WeakMap<Feed, T>();
  return (feed, ...rest) => {
    if (!results.has(feed)) results.set(feed, fold(feed, ...rest));
    return results.get(feed)!;
  };
}

const revisions = new WeakMap<StagePart, () => StagePart[]>();

/** @returns the part, which an open stage shows. A finished stage shows what `revise` returns after the last record. */
export function inHindsight(part: StagePart, revise: () => StagePart[]): StagePart {
  revisions.set(part, revise);
  return part;
}

/** @returns the part, which a finished stage leaves out unless it turns out to matter. */
export function keptIf(part: StagePart, matters: () => boolean): StagePart {
  return inHindsight(part, () => (matters() ? [part] : []));
}

export function revised(part: StagePart): StagePart[] {
  return revisions.get(part)?.() ?? [part];
}
