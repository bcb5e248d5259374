import { capitalize } from '../../text/sentence.ts';
import type { RecordKind, RecordOf, Trace, TraceRecord } from '../../trace/record.ts';
import { textOf } from '../../trace/fields.ts';
import { whoIs } from '../../text/names.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { type Words, wordsFor } from '../reading/words.ts';
import type { Sessions } from '../../facts/sessions.ts';
import { firedTimer, type Lives } from '../views/statechart-life.ts';
import { countUntil, createStringTable } from '../reading/timeline.ts';
import { isNarrated, tellingOf } from './record-caption.ts';

/** The cause of each record, in typed arrays indexed by `seq` to keep it small. */
export interface CauseIndex {
  /** The record that caused this one, or −1. */
  causes: Int32Array;
  /** 1 if only time passed since the cause: a timer fired, or a session expired. */
  waited: Uint8Array;
  atMs: Float64Array;
  /** The participant, the caption and the other participant, as indexes into `words`. */
  who: Int32Array;
  says: Int32Array;
  other: Int32Array;
  /** 1 if the record gets a line in a chain: see `isNarrated`. */
  told: Uint8Array;
  words: readonly string[];
  /** Events that may have affected an actor that was only waiting, and which actors they affected. */
  news: readonly News[];
}

interface News {
  seq: number;
  affected: readonly string[];
}

export function whyOf({ records }: Trace, words: Words, { owners }: Sessions, lives: Lives): CauseIndex {
  const count = records.length;
  const { intern, strings } = createStringTable();
  const why = {
    causes: new Int32Array(count),
    waited: new Uint8Array(count),
    atMs: new Float64Array(count),
    who: new Int32Array(count),
    says: new Int32Array(count),
    other: new Int32Array(count),
    told: new Uint8Array(count),
    news: newsOf(records, words, owners),
  };
  const causeOf = causeFinder(lives);
  records.forEach((record, seq) => {
    const cause = causeOf(record);
    const { says, other } = tellingOf(record, words, owners);
    why.causes[seq] = cause?.seq ?? -1;
    why.waited[seq] = cause?.waited ? 1 : 0;
    why.atMs[seq] = record.atMs;
    why.who[seq] = intern(participantOf(record.actor));
    why.says[seq] = intern(says);
    why.other[seq] = intern(other);
    why.told[seq] = isNarrated(record) ? 1 : 0;
  });
  return { ...why, words: strings };
}

/** Faults, session expiries, and a lock being taken while another client believes that it holds it. */
function newsOf(records: Trace['records'], words: Words, owners: Sessions['owners']): News[] {
  const holders = new Set<string>();
  return records.flatMap((record): News[] => {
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

function affectedBy({ fault }: RecordOf<'fault'>): string[] {
  const { between } = fault;
  return Array.isArray(between) ? between.map(String) : [textOf(fault, 'process') ?? ''];
}

/** A record of a chain, as a point on a participant's lane. */
export interface Knot {
  seq: number;
  atMs: number;
  who: string;
}

/** A record of a chain, with its caption. */
export interface CauseLink extends Knot {
  says: string;
  /** `waiting`: only time passed since the previous link. `meanwhile`: something that happened during such a wait. */
  by: 'cause' | 'waiting' | 'meanwhile';
}

export interface Chain {
  /** From the root cause to the selected record. */
  links: CauseLink[];
  effects: CauseLink[];
  /** All records from the root cause to the selected one. Other views highlight them. */
  seqs: ReadonlySet<number>;
  who: ReadonlySet<string>;
}

export function chainOf(why: CauseIndex, seq: number): Chain {
  const seqs = [seq];
  for (let cause = why.causes[seq] ?? -1; cause >= 0; cause = why.causes[cause] ?? -1) seqs.unshift(cause);
  const told = seqs.filter((each, i) => i === 0 || each === seq || why.told[each] === 1 || why.waited[each] === 1);
  return {
    links: told.flatMap((each) => [...meanwhile(why, each), linkOf(why, each)]),
    effects: effectsOf(why, seq).slice(0, 6),
    seqs: new Set(seqs),
    who: new Set(seqs.map((each) => why.words[why.who[each] ?? 0] ?? '')),
  };
}

/** @returns the last narrated record of a participant (of any, if `who` is null), or null if there is none yet. */
export function lastOf(why: CauseIndex, who: string | null, atMs: number): number | null {
  const place = why.words.indexOf(who ?? '');
  let seq = why.atMs.findLastIndex((each) => each <= atMs);
  while (seq >= 0 && !((who === null || why.who[seq] === place) && why.told[seq] === 1)) seq -= 1;
  return seq >= 0 ? seq : null;
}

/** @returns the records of a chain that are shown. */
export function knotsOf(why: CauseIndex, seqs: ReadonlySet<number>): Knot[] {
  return [...seqs]
    .filter((seq) => why.told[seq] === 1 || why.waited[seq] === 1)
    .map((seq) => ({ seq, atMs: why.atMs[seq] ?? 0, who: why.words[why.who[seq] ?? 0] ?? '' }));
}

/** What happened to the same participant during a wait. A trace records no cause for silence, so this is a hint. */
function meanwhile(why: CauseIndex, seq: number): CauseLink[] {
  if (why.waited[seq] !== 1) return [];
  const [since, affected] = [why.causes[seq] ?? 0, [why.words[why.other[seq] ?? 0], why.words[why.who[seq] ?? 0]]];
  return why.news
    .filter((news) => news.seq > since && news.seq < seq && news.affected.some((name) => affected.includes(name)))
    .map((news) => linkOf(why, news.seq, 'meanwhile'));
}

/** The first narrated record on each causal path that leads away from `seq`. */
function effectsOf({ causes, told, ...why }: CauseIndex, seq: number): CauseLink[] {
  const open = new Set([seq]);
  const effects: CauseLink[] = [];
  for (let each = seq + 1; each < causes.length; each += 1) {
    if (!open.has(causes[each] ?? -1)) continue;
    if (told[each] === 1) effects.push(linkOf({ causes, told, ...why }, each));
    else open.add(each);
  }
  return effects;
}

function linkOf(why: CauseIndex, seq: number, by?: CauseLink['by']): CauseLink {
  const word = (places: Int32Array) => why.words[places[seq] ?? 0] ?? '';
  const [who, other] = [word(why.who), word(why.other)];
  const says = word(why.says).replace('{who}', whoIs(who)).replace('{other}', whoIs(other));
  return {
    seq,
    who,
    atMs: why.atMs[seq] ?? 0,
    by: by ?? (why.waited[seq] === 1 ? 'waiting' : 'cause'),
    says: capitalize(says),
  };
}

/** `waited`: only time passed between the cause and its effect. */
interface Cause {
  seq: number;
  waited: boolean;
}

/**
 * Returns a function that gives each record's cause, and must be called in trace order. Most causes are in the trace.
 * The rest are inferred from the order of records: which step set a timer, when an expired session was last heard from,
 * and what led to what within one instant on a server (a session expires, its znode is deleted, a watch fires, the
 * watcher is notified).
 */
function causeFinder(lives: Lives): (record: TraceRecord) => Cause | null {
  const heardOf = new Map<string, number>();
  const lately = new Map<string, TraceRecord>();
  const justNow = <K extends RecordKind>(record: TraceRecord, kind: K): RecordOf<K> | undefined => {
    const found = lately.get(`${record.actor} ${kind}`);
    return found?.atMs === record.atMs ? (found as RecordOf<K>) : undefined;
  };
  return (record) => {
    const since = sinceOf(record, lives, heardOf);
    if (record.kind === 'session') heardOf.set(record.session, record.seq);
    lately.set(`${record.actor} ${record.kind}`, record);
    if (record.cause === null && since !== undefined) return { seq: since, waited: true };
    const seq = stepOf(record, justNow)?.seq ?? record.cause;
    return seq === null ? null : { seq, waited: false };
  };
}

type JustNow = <K extends RecordKind>(record: TraceRecord, kind: K) => RecordOf<K> | undefined;

/** The record that led to this one, on the same server at the same instant. */
function stepOf(record: TraceRecord, justNow: JustNow): TraceRecord | undefined {
  if (record.kind === 'znode' && record.cause === null) {
    const session = justNow(record, 'session');
    return session?.session === record.owner ? session : undefined;
  }
  if (record.kind === 'watch' && record.change === 'fired') {
    const znode = justNow(record, 'znode');
    return znode?.path.startsWith(record.path) ? znode : undefined;
  }
  if (record.kind !== 'send' || record.message.type !== 'notification') return undefined;
  const watch = justNow(record, 'watch');
  return watch?.change === 'fired' && watch.path === record.message['path'] ? watch : undefined;
}

/** The record that set the timer that fired, or the last record of the session that expired. */
function sinceOf(record: TraceRecord, lives: Lives, heardOf: ReadonlyMap<string, number>): number | undefined {
  if (record.kind === 'session' && record.change === 'expired') return heardOf.get(record.session);
  if (record.kind !== 'step') return undefined;
  const fired = firedTimer(record.event.type);
  const wait = lives.byActor.get(record.actor)?.waits.find(({ timer }) => timer === fired);
  return wait?.seqs[countUntil(wait.seqs, record.seq - 1) - 1];
}
