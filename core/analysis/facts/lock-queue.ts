/** The line for a lock, with what each client knew of its place. holdings.ts has only the grantor's view, for any lock. */

import type { RecordOf, Trace, TraceRecord } from '../../trace/record.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { entered, oncePerTrace, effectsIn, stepsOf, type Step } from './steps.ts';
import { sessionsOf } from './sessions.ts';
import { killed } from './faults.ts';
import { fieldOf, textOf } from '../../trace/fields.ts';
import { seesZnodes } from './znodes.ts';

/** A contender's place in the line for a lock, with the records that describe it. */
export interface QueueEntry {
  who: string;
  /** The path of its znode. A client's trace has it only once the client holds the lock. */
  path?: string;
  /** The client asked for the lock. */
  asked?: TraceRecord;
  /** The znode was created. */
  created?: TraceRecord;
  /** The client learned that it had the lock, while it still had it. */
  acquired?: TraceRecord;
  /** The client let go or gave up, closed its session, or was killed. Its znode may stay for a while. */
  left?: TraceRecord;
  /** The znode was deleted. */
  deleted?: TraceRecord;
}

/**
 * @returns all places in the line for the trace's only lock, in order of arrival. They follow the creation and deletion
 * of znodes, regardless of when clients learned of it. A client's trace doesn't record that, so there a place starts
 * with its request and ends when a client is notified.
 */
export const placesOf = oncePerTrace((trace): readonly QueueEntry[] => {
  const places: QueueEntry[] = [];
  const [{ owners }, lines, isOmniscient] = [sessionsOf(trace), linesOf(trace), seesZnodes(trace)];
  const seen = new Set<string>();
  for (const record of trace.records) {
    const dead = killed(record);
    if (dead !== undefined) leave(places, dead, record);
    if (record.kind === 'step') applyStep(places, record, isOmniscient);
    if (record.kind !== 'znode' || record.owner === '0x0' || !lines.has(parentOf(record.path))) continue;
    // Every server records the change; the first record is from the first server to apply it.
    const key = `${record.zxid} ${record.change} ${record.path}`;
    if (!seen.has(key)) applyChange(places, record, owners.get(record.owner) ?? record.owner);
    seen.add(key);
  }
  return places;
});

/** @returns the record at which a holder stopped using the lock or lost it; undefined if it still has it. */
export function endOf({ left, deleted }: QueueEntry): TraceRecord | undefined {
  return left && deleted ? (left.seq < deleted.seq ? left : deleted) : (left ?? deleted);
}

/** @returns the places that still exist, and are still wanted, at the end of the trace. */
export function openPlaces(trace: Trace): QueueEntry[] {
  return placesOf(trace).filter((place) => !endOf(place));
}

/** @returns whether the place was removed while its client still wanted it. */
export function wasEvicted(place: QueueEntry): boolean {
  return place.deleted !== undefined && endOf(place) === place.deleted;
}

/** @returns whether that client had the lock before its place ended. The first in line has it, even if it never finds out. */
export function hadTheLock(place: QueueEntry, places: readonly QueueEntry[]): boolean {
  const end = endOf(place);
  if (place.acquired || !place.created || !end) return place.acquired !== undefined;
  return places
    .slice(0, places.indexOf(place))
    .every(({ deleted }) => deleted !== undefined && deleted.atMs < end.atMs);
}

const isLock = ({ actor }: TraceRecord) => /\/\w*lock$/.test(actor);

/** @returns the paths under which locks request or have a place. Other sequential ephemerals are not places. */
function linesOf(trace: Trace): ReadonlySet<string> {
  const paths = effectsIn(stepsOf(trace).filter(isLock), 'held', 'submit').map(({ effect }) => {
    const { type, path, request } = effect;
    if (type === 'held') return path;
    return textOf(request, 'mode') === 'ephemeralSequential' ? textOf(request, 'path') : undefined;
  });
  return new Set(paths.filter((path) => typeof path === 'string').map(parentOf));
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** Lock states in which the client doesn't want the lock, or no longer does. */
const unwanted = /^(idle|releasing|cleaning|lost|failed)/;

function leave(places: readonly QueueEntry[], who: string, record: TraceRecord): void {
  for (const place of places) if (place.who === who && !place.deleted) place.left ??= record;
}

function placeAt(places: readonly QueueEntry[], path: unknown): QueueEntry | undefined {
  return places.find((place) => place.path === path && !place.deleted);
}

function applyChange(places: QueueEntry[], record: RecordOf<'znode'>, who: string): void {
  const { path, change } = record;
  const existing = placeAt(places, path);
  if (change === 'deleted' && existing) existing.deleted = record;
  if (change !== 'created') return;
  const request = places.find((place) => place.who === who && !place.path && !place.left);
  if (request) places.splice(places.indexOf(request), 1);
  places.push({ ...request, who, path, created: record });
}

function applyStep(places: QueueEntry[], record: Step, isOmniscient: boolean): void {
  const { actor, event, effects, to } = record;
  const who = participantOf(actor);
  if (event.type === 'close' && actor.endsWith('/session')) leave(places, who, record);
  if (!isLock(record)) return;
  const openPlace = () => places.findLast((place) => place.who === who && !endOf(place));
  const own = openPlace();
  if (event.type === 'acquire' && !own) places.push({ who, asked: record });
  const held = effects.find(({ type }) => type === 'held');
  if (held || entered(record, 'lock', 'held')) {
    const path = held?.['path'] as string | undefined;
    if (!isOmniscient && !openPlace()) places.push({ who });
    const place = isOmniscient ? placeAt(places, path) : openPlace();
    if (place) place.acquired ??= record;
    if (place && path !== undefined) place.path = path;
  }
  if (!isOmniscient) {
    // What clients are told shows that a place is gone: their predecessor's, or their own.
    const watched = event.type === 'notified' && event['event'] === 'NodeDeleted' && placeAt(places, event['path']);
    if (watched) watched.deleted = record;
    if (event.type === 'expired' && own?.acquired) own.deleted ??= record;
  }
  if (unwanted.test(to) || event.type === 'cancel') leave(places, who, record);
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
    const acquiredSeq = to.acquired?.seq ?? -Infinity;
    // A client that never learned it had the lock still held it until its place ended.
    const before = hadIt.filter((place) => (place.acquired?.seq ?? endSeq(place)) < acquiredSeq);
    const [from] = before.sort((a, b) => endSeq(b) - endSeq(a));
    return from ? [{ from, to, freeMs: freeMs(from, to) }] : [];
  });
}

function endSeq(place: QueueEntry): number {
  return endOf(place)?.seq ?? Infinity;
}

function freeMs(from: QueueEntry, { acquired, created, asked }: QueueEntry): number {
  const end = endOf(from);
  // The holders overlap, or no client was waiting.
  if (!end || end.seq > acquired!.seq || (created && created.seq > (from.deleted ?? end).seq)) return 0;
  return acquired!.atMs - Math.max(end.atMs, (created ?? asked ?? acquired!).atMs);
}

/** @returns the step at which a lock that got no reply to its `create` finds that znode in the line. */
export function recoveryOf(trace: Trace, who: string, path: string): Step | undefined {
  const steps = stepsOf(trace, `${who}/lock`);
  if (steps.some(({ event }) => textOf(event['body'], 'path') === path)) return undefined;
  return steps.find(({ event }) => [fieldOf(event['body'], 'children')].flat().includes(path.split('/').at(-1)));
}
