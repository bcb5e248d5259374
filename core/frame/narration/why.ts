import { capitalize } from '../../text/sentence.ts';
import type { RecordKind, RecordOf, Trace, TraceRecord } from '../../trace/record.ts';
import { whoIs } from '../../text/names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { type Words, wordsFor } from '../reading/words.ts';
import type { Sessions } from '../../facts/sessions.ts';
import { firedTimer, type Timers } from '../views/timers.ts';
import { countUntil, createStringTable } from '../reading/timeline.ts';
import { isNarrated, captionRecord, otherIn } from './record-caption.ts';
import { affectedBy } from '../../facts/faults.ts';

/** The cause of each record, in typed arrays indexed by `seq` to keep it small. */
export interface CauseIndex {
  /** The record that caused this one, or −1. */
  causes: Int32Array;
  /** 1 if only time passed since the cause: a timer fired, or a session expired. */
  waited: Uint8Array;
  atMs: Float64Array;
  /** The participant, the caption and the other participant, as indexes into `words`. */
  who: Int32Array;
  caption: Int32Array;
  other: Int32Array;
  /** 1 if the record gets a line in a chain: see `isNarrated`. */
  narrated: Uint8Array;
  words: readonly string[];
  /** Events that may have affected an actor that was only waiting, and which actors they affected. */
  disturbances: readonly Disturbance[];
}

interface Disturbance {
  seq: number;
  affected: readonly string[];
}

export function whyOf({ records }: Trace, words: Words, { owners }: Sessions, timers: Timers): CauseIndex {
  const count = records.length;
  const { intern, strings } = createStringTable();
  const why = {
    causes: new Int32Array(count),
    waited: new Uint8Array(count),
    atMs: new Float64Array(count),
    who: new Int32Array(count),
    caption: new Int32Array(count),
    other: new Int32Array(count),
    narrated: new Uint8Array(count),
    disturbances: findDisturbances(records, words, owners),
  };
  const causeOf = causeFinder(timers);
  records.forEach((record, seq) => {
    const cause = causeOf(record);
    why.causes[seq] = cause?.seq ?? -1;
    why.waited[seq] = cause?.waited ? 1 : 0;
    why.atMs[seq] = record.atMs;
    why.who[seq] = intern(participantOf(record.actor));
    why.caption[seq] = intern(captionRecord(record, words));
    why.other[seq] = intern(otherIn(record, owners));
    why.narrated[seq] = isNarrated(record) ? 1 : 0;
  });
  return { ...why, words: strings };
}

/** Faults, session expiries, and a lock being taken while another client believes that it holds it. */
function findDisturbances(records: Trace['records'], words: Words, owners: Sessions['owners']): Disturbance[] {
  const holders = new Set<string>();
  return records.flatMap((record): Disturbance[] => {
    const { seq } = record;
    if (record.kind === 'fault') return [{ seq, affected: affectedBy(record) }];
    if (record.kind === 'session' && record.change === 'expired')
      return [{ seq, affected: [owners.get(record.session) ?? ''] }];
    if (record.kind !== 'step' || machineOf(record.actor) !== 'lock') return [];
    const who = participantOf(record.actor);
    const isHeld = wordsFor(words, record.actor, record.to).mark === 'holds';
    const isNew = !holders.has(who) && isHeld;
    holders.delete(who);
    const affected = isNew ? [...holders] : [];
    if (isHeld) holders.add(who);
    return affected.length > 0 ? [{ seq, affected }] : [];
  });
}

/** A record of a chain, with its caption. */
export interface CauseLink {
  seq: number;
  atMs: number;
  caption: string;
  /** `waiting`: only time passed since the previous link. `meanwhile`: something that happened during such a wait. */
  by: 'cause' | 'waiting' | 'meanwhile';
}

export interface Chain {
  /** From the root cause to the selected record. */
  links: CauseLink[];
  effects: CauseLink[];
}

export function chainOf(why: CauseIndex, seq: number): Chain {
  const seqs = [seq];
  for (let cause = why.causes[seq] ?? -1; cause >= 0; cause = why.causes[cause] ?? -1) seqs.unshift(cause);
  const narrated = seqs.filter((at, i) => i === 0 || at === seq || why.narrated[at] === 1 || why.waited[at] === 1);
  return {
    links: narrated.flatMap((at) => [...meanwhile(why, at), linkOf(why, at)]),
    effects: effectsOf(why, seq).slice(0, 6),
  };
}

/** @returns the last narrated record of a participant (of any, if `who` is null), or null if there is none yet. */
export function lastOf(why: CauseIndex, who: string | null, atMs: number): number | null {
  const place = why.words.indexOf(who ?? '');
  let seq = why.atMs.findLastIndex((at) => at <= atMs);
  while (seq >= 0 && !((who === null || why.who[seq] === place) && why.narrated[seq] === 1)) seq -= 1;
  return seq >= 0 ? seq : null;
}

/** What happened to the same participant during a wait. A trace records no cause for silence, so this is a hint. */
function meanwhile(why: CauseIndex, seq: number): CauseLink[] {
  if (why.waited[seq] !== 1) return [];
  const [since, affected] = [why.causes[seq] ?? 0, [why.words[why.other[seq] ?? 0], why.words[why.who[seq] ?? 0]]];
  return why.disturbances
    .filter((event) => event.seq > since && event.seq < seq && event.affected.some((name) => affected.includes(name)))
    .map((event) => linkOf(why, event.seq, 'meanwhile'));
}

/** The first narrated record on each causal path that leads away from `seq`. */
function effectsOf(why: CauseIndex, seq: number): CauseLink[] {
  const open = new Set([seq]);
  const effects: CauseLink[] = [];
  for (let at = seq + 1; at < why.causes.length; at += 1) {
    if (!open.has(why.causes[at] ?? -1)) continue;
    if (why.narrated[at] === 1) effects.push(linkOf(why, at));
    else open.add(at);
  }
  return effects;
}

function linkOf(why: CauseIndex, seq: number, by: CauseLink['by'] = why.waited[seq] ? 'waiting' : 'cause'): CauseLink {
  const word = (places: Int32Array) => why.words[places[seq] ?? 0] ?? '';
  const [who, other] = [word(why.who), word(why.other)];
  const caption = word(why.caption).replace('{who}', whoIs(who)).replace('{other}', whoIs(other));
  return { seq, atMs: why.atMs[seq] ?? 0, by, caption: capitalize(caption) };
}

/**
 * Returns a function that gives each record's cause, and must be called in trace order. Most causes are in the trace.
 * The rest are inferred from the order of records: which step set a timer, when an expired session was last heard from,
 * and what led to what within one instant on a server (a session expires, its znode is deleted, a watch fires, the
 * watcher is notified). `waited` means that only time passed between the cause and its effect.
 */
function causeFinder(timers: Timers): (record: TraceRecord) => { seq: number; waited: boolean } | null {
  const lastSeen = new Map<string, number>();
  const latest = new Map<string, TraceRecord>();
  return (record) => {
    const since = waitStart(record, timers, lastSeen);
    if (record.kind === 'session') lastSeen.set(record.session, record.seq);
    latest.set(`${record.actor} ${record.kind}`, record);
    if (record.cause === null && since !== undefined) return { seq: since, waited: true };
    const seq = serverCause(record, latest)?.seq ?? record.cause;
    return seq === null ? null : { seq, waited: false };
  };
}

/** The record that led to this one, on the same server at the same instant. @param latest by actor and kind. */
function serverCause(record: TraceRecord, latest: ReadonlyMap<string, TraceRecord>): TraceRecord | undefined {
  const atSameInstant = <K extends RecordKind>(kind: K): RecordOf<K> | undefined => {
    const found = latest.get(`${record.actor} ${kind}`);
    return found?.atMs === record.atMs ? (found as RecordOf<K>) : undefined;
  };
  if (record.kind === 'znode' && record.cause === null) {
    const session = atSameInstant('session');
    return session?.session === record.owner ? session : undefined;
  }
  if (record.kind === 'watch' && record.change === 'fired') {
    const znode = atSameInstant('znode');
    return znode?.path.startsWith(record.path) ? znode : undefined;
  }
  if (record.kind !== 'send' || record.message.type !== 'notification') return undefined;
  const watch = atSameInstant('watch');
  return watch?.change === 'fired' && watch.path === record.message['path'] ? watch : undefined;
}

/** The record that set the timer that fired, or the last record of the session that expired. */
function waitStart(record: TraceRecord, timers: Timers, lastSeen: ReadonlyMap<string, number>): number | undefined {
  if (record.kind === 'session' && record.change === 'expired') return lastSeen.get(record.session);
  if (record.kind !== 'step') return undefined;
  const fired = firedTimer(record.event.type);
  const wait = timers.get(record.actor)?.find(({ timer }) => timer === fired);
  return wait?.seqs[countUntil(wait.seqs, record.seq - 1) - 1];
}
