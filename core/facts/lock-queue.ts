import type { RecordOf, Trace, TraceRecord } from '../trace/record.ts';
import { participantOf } from '../trace/participant-of.ts';
import { entered, oncePerTrace, effectsIn, stepsOf, type Step } from './steps.ts';
import { sessionsOf } from './sessions.ts';
import { killed } from './faults.ts';
import { textOf } from '../trace/fields.ts';
import { seesZnodes } from './znodes.ts';

/** A contender's place in the line for a lock, with the records that describe it. */
export interface QueueEntry {
  who: string;
  /** The path of its znode. A client's trace has it only once the client holds the lock. */
  path?: string;
  /** The client asked for the lock. */
  asked?: TraceRecord;
  /** The znode was created. */
  came?: TraceRecord;
  /** The client learned that it had the lock, while it still had it. */
  heard?: TraceRecord;
  /** The client let go or gave up, closed its session, or was killed. Its znode may stay for a while. */
  left?: TraceRecord;
  /** The znode was deleted. */
  gone?: TraceRecord;
}

/**
 * @returns all places in the line for the trace's only lock, in order of arrival. They follow the creation and deletion
 * of znodes, regardless of when clients learned of it. A client's trace doesn't record that, so there a place starts
 * with its request and ends when a client is notified.
 */
export const placesOf = oncePerTrace((trace): readonly QueueEntry[] => {
  const line = new Line(trace);
  for (const record of trace.records) {
    const dead = killed(record);
    if (dead !== undefined) line.leave(dead, record);
    if (record.kind === 'znode') line.change(record);
    if (record.kind === 'step') line.step(record);
  }
  return line.places;
});

/** @returns the record at which a holder stopped using the lock or lost it; undefined if it still has it. */
export function endOf({ left, gone }: QueueEntry): TraceRecord | undefined {
  return left && gone ? (left.seq < gone.seq ? left : gone) : (left ?? gone);
}

/** @returns the places that still exist, and are still wanted, at the end of the trace. */
export function openPlaces(trace: Trace): QueueEntry[] {
  return placesOf(trace).filter((place) => !endOf(place));
}

/** @returns whether the place was removed while its client still wanted it. */
export function isRobbed(place: QueueEntry): boolean {
  return place.gone !== undefined && endOf(place) === place.gone;
}

/** @returns whether that client had the lock before its place ended. The first in line has it, even if it never finds out. */
export function hadTheLock(place: QueueEntry, places: readonly QueueEntry[]): boolean {
  const end = endOf(place);
  if (place.heard || !place.came || !end) return place.heard !== undefined;
  return places.slice(0, places.indexOf(place)).every(({ gone }) => gone !== undefined && gone.atMs < end.atMs);
}

const isLock = ({ actor }: TraceRecord) => /\/\w*lock$/.test(actor);

/** @returns the paths under which locks request or have a place. Other sequential ephemerals are not places. */
function linesOf(trace: Trace): ReadonlySet<string> {
  const paths = effectsIn(stepsOf(trace).filter(isLock), 'held', 'submit').map(
    ({ effect: { type, path, request } }) => {
      if (type === 'held') return path;
      return textOf(request, 'mode') === 'ephemeralSequential' ? textOf(request, 'path') : undefined;
    },
  );
  return new Set(paths.filter((path) => typeof path === 'string').map(parentOf));
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** Lock states in which the client doesn't want the lock, or no longer does. */
const unwanted = /^(idle|releasing|cleaning|lost|failed)/;

class Line {
  places: QueueEntry[] = [];
  /** The participant, by session id. */
  readonly #owners: ReadonlyMap<string, string>;
  readonly #seen = new Set<string>();
  readonly #seesZnodes: boolean;
  readonly #lines: ReadonlySet<string>;

  constructor(trace: Trace) {
    this.#owners = sessionsOf(trace).owners;
    this.#seesZnodes = seesZnodes(trace);
    this.#lines = linesOf(trace);
  }

  leave(who: string, record: TraceRecord): void {
    for (const place of this.places) if (place.who === who && !place.gone) place.left ??= record;
  }

  change(record: RecordOf<'znode'>): void {
    const { path, change, owner, zxid } = record;
    // Every server records the change; the first record is from the first server to apply it.
    const key = `${zxid} ${change} ${path}`;
    if (this.#seen.has(key) || owner === '0x0' || !this.#lines.has(parentOf(path))) return;
    this.#seen.add(key);
    const place = this.#at(path);
    if (change === 'deleted' && place) place.gone = record;
    if (change !== 'created') return;
    const who = this.#owners.get(owner) ?? owner;
    const asked = this.places.find((place) => place.who === who && !place.path && !place.left);
    this.places = [...this.places.filter((place) => place !== asked), { ...asked, who, path, came: record }];
  }

  step(record: Step): void {
    const { actor, event, effects, to } = record;
    const who = participantOf(actor);
    if (event.type === 'close' && actor.endsWith('/session')) this.leave(who, record);
    if (!isLock(record)) return;
    const own = this.#openOf(who);
    if (event.type === 'acquire' && !own) this.places.push({ who, asked: record });
    const held = effects.find(({ type }) => type === 'held');
    if (held || entered(record, 'lock', 'held')) this.#take(who, held?.['path'] as string | undefined, record);
    if (!this.#seesZnodes) this.#infer(own, record);
    if (unwanted.test(to) || event.type === 'cancel') this.leave(who, record);
  }

  #at(path: unknown): QueueEntry | undefined {
    return this.places.find((place) => place.path === path && !place.gone);
  }

  #openOf(who: string): QueueEntry | undefined {
    return this.places.findLast((place) => place.who === who && !endOf(place));
  }

  #take(who: string, path: string | undefined, record: TraceRecord): void {
    let place = this.#seesZnodes ? this.#at(path) : this.#openOf(who);
    if (!place && !this.#seesZnodes) this.places.push((place = { who }));
    if (!place) return;
    place.heard ??= record;
    if (path !== undefined) place.path = path;
  }

  /** Infers from what clients are told that a place is gone: their own, or their predecessor's. */
  #infer(own: QueueEntry | undefined, record: Step): void {
    const { event } = record;
    const watched = event.type === 'notified' && event['event'] === 'NodeDeleted' && this.#at(event['path']);
    if (watched) watched.gone ??= record;
    if (event.type === 'expired' && own?.heard) own.gone ??= record;
  }
}

/** The lock passing from one holder to the next. */
export interface Handover {
  from: QueueEntry;
  to: QueueEntry;
  /** How long the next holder waited while the lock was unused. */
  freeMs: number;
}

/** @returns the handovers, in the order in which the next holders joined the line. */
export function handoversOf(trace: Trace): Handover[] {
  const places = placesOf(trace);
  const hadIt = places.filter((place) => hadTheLock(place, places));
  return hadIt.flatMap((to) => {
    const heardSeq = to.heard?.seq ?? -Infinity;
    // A client that never learned it had the lock still held it until its place ended.
    const before = hadIt.filter((place) => (place.heard?.seq ?? endSeq(place)) < heardSeq);
    const [from] = before.sort((a, b) => endSeq(b) - endSeq(a));
    return from ? [{ from, to, freeMs: freeMs(from, to) }] : [];
  });
}

function endSeq(place: QueueEntry): number {
  return endOf(place)?.seq ?? Infinity;
}

function freeMs(from: QueueEntry, { heard, came, asked }: QueueEntry): number {
  const end = endOf(from);
  // The holders overlap, or no client was waiting.
  if (!end || end.seq > heard!.seq || (came && came.seq > end.seq)) return 0;
  return heard!.atMs - Math.max(end.atMs, came ? 0 : (asked?.atMs ?? heard!.atMs));
}
