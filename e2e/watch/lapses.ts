/**
 * Who went on without its permit, according to the server's records and the processes' own logs. It imports nothing from the
 * product. Where they only bracket an instant, a claim about it is `sure`, or merely `possible`.
 */
import type { Bracket, Life, LogEntry, ServerZnode, Truth } from './truth.ts';

interface Period {
  who: string;
  from: Bracket;
  to: Bracket;
}

/** From the deletion of a holder's znode until the holder stopped. */
export interface Lapse extends Period {
  lengthMs: Bracket;
  /** Those who held a permit during it. */
  meanwhile: { sure: string[]; possible: string[] };
  /** Whether the gate was full without it. */
  isOverLimit: { sure: boolean; possible: boolean };
  /** From when the other processes' logs alone prove it, because they had taken every permit. */
  provenMs: number;
}

interface Belief extends Period {
  life: Life;
  znode: ServerZnode;
}

type Stretch = { who: string; fromMs: number; toMs: number };

/** When a znode was deleted, or heard to be. */
function deletionOf({ stamped, deleted }: ServerZnode): Bracket {
  return [stamped![0], Number.isFinite(deleted![1]) ? Math.max(stamped![1], deleted![1]) : stamped![1]];
}

/** A frozen process does nothing, so what it notes after a freeze happened after it too. */
function momentOf({ freezes }: Life, { at: [sinceMs], notedMs }: LogEntry): Bracket {
  const thawedMs = freezes.findLast(({ toMs }) => toMs <= notedMs!)?.toMs ?? 0;
  return [Math.max(sinceMs, thawedMs), notedMs!];
}

const ownerOf = ({ sessions }: Truth, { session }: ServerZnode): string =>
  sessions.find(({ id }) => id === session)!.name!;

function beliefsOf(life: Life, truth: Truth): Belief[] {
  const { name: who, log, killed, style } = life;
  const end = killed ?? truth.closed;
  return log.flatMap((begun, at): Belief[] => {
    if (begun.type !== 'believes') return [];
    const znode = truth.znodes.findLast((own) => ownerOf(truth, own) === who && own.created[0] < begun.notedMs!)!;
    const later = log.slice(at + 1);
    const stop = later.find(({ type }) => type === 'stops');
    // A process notes that it stops, and releases later in the same turn.
    const to: Bracket = stop ? [momentOf(life, stop)[0], Math.min(stop.at[1], end[1])] : end;
    const belief = { who, life, znode, from: momentOf(life, begun), to };
    if (style !== 'withLock') return [belief];
    // `withLock` ends only after its work, so the last sure sign of its belief is a try whose signal hasn't aborted.
    const own = stop ? later.slice(0, later.indexOf(stop)) : later;
    const last = own.findLast(({ type }) => type === 'tries' || type === 'tried') ?? begun;
    const sureMs = last.type === 'tries' ? belief.to[0] : momentOf(life, last)[0];
    return [{ ...belief, to: [sureMs, belief.to[1]] }];
  });
}

/** @returns the longest time for which the server may have granted each znode a permit. */
function possibleGrants(truth: Truth, permits: number): Stretch[] {
  return truth.znodes.map((znode, at) => {
    const ahead = truth.znodes.slice(0, at).map((older) => deletionOf(older)[0]);
    const vacatedMs = ahead.sort((a, b) => b - a)[permits - 1] ?? 0;
    return { who: ownerOf(truth, znode), fromMs: Math.max(znode.created[0], vacatedMs), toMs: deletionOf(znode)[1] };
  });
}

const within = (stretches: readonly Stretch[], fromMs: number, toMs: number): Stretch[] =>
  stretches
    .map((each) => ({ ...each, fromMs: Math.max(each.fromMs, fromMs), toMs: Math.min(each.toMs, toMs) }))
    .filter((each) => each.fromMs < each.toMs);

/** @returns the first moment at which they take all permits. */
function fullAt(stretches: readonly Stretch[], permits: number): number {
  const isFull = (ms: number) => stretches.filter(({ fromMs, toMs }) => fromMs <= ms && ms < toMs).length >= permits;
  return Math.min(...stretches.map(({ fromMs }) => fromMs).filter(isFull));
}

/** Wall clocks are read in whole milliseconds. */
const resolutionMs = 2;

function lapseFinder(truth: Truth, permits: number, beliefs: readonly Belief[]) {
  const granted = possibleGrants(truth, permits);
  const held = beliefs.map(({ who, from, to, znode }) => {
    return { who, fromMs: from[1], toMs: Math.min(to[0], deletionOf(znode)[0]) };
  });
  return ({ who, from, to }: Period): Lapse[] => {
    if (to[1] + resolutionMs <= from[0]) return [];
    const sure = within(held, from[1] + resolutionMs, to[0] - resolutionMs);
    const others = granted.filter((grant) => grant.who !== who || grant.fromMs >= from[0]);
    const possible = within(others, from[0] - resolutionMs, to[1] + resolutionMs);
    const [sureNames, possibleNames] = [sure, possible].map((all) => [...new Set(all.map((each) => each.who))]);
    const provenMs = fullAt(sure, permits);
    return [
      {
        who,
        from,
        to,
        lengthMs: [to[0] - from[1] - resolutionMs, to[1] - from[0] + resolutionMs],
        meanwhile: { sure: sureNames!, possible: possibleNames! },
        isOverLimit: { sure: provenMs < Infinity, possible: fullAt(possible, permits) < Infinity },
        provenMs,
      },
    ];
  };
}

/** A lapse ends when its process's signal or machine says so, when the process dies, or when the recording ends. */
export function lapsesOf(truth: Truth, permits: number): Lapse[] {
  const beliefs = truth.lives.flatMap((life) => beliefsOf(life, truth));
  const lapseIn = lapseFinder(truth, permits, beliefs);
  return beliefs.flatMap(({ who, from, to, znode }) => {
    const [earliestMs, latestMs] = deletionOf(znode);
    return lapseIn({ who, from: [Math.max(from[0], earliestMs), Math.max(from[1], latestMs)], to });
  });
}

/** The same as a test can see them: each ends with the last receipt that arrived before its process had a permit again. */
export function lapsesByReceipts(truth: Truth, permits: number): Lapse[] {
  const beliefs = truth.lives.flatMap((life) => beliefsOf(life, truth));
  const lapseIn = lapseFinder(truth, permits, beliefs);
  const granted = possibleGrants(truth, permits);
  return beliefs.flatMap(({ who, life: { log }, from, znode }) => {
    const nextMs = beliefs.find((next) => next.who === who && next.from[1] > from[1] && next.znode !== znode)?.from[1];
    const arrivals = log
      .filter(({ type, notedMs }) => type === 'posts' && from[1] <= notedMs! && notedMs! < (nextMs ?? Infinity))
      .map(({ receipt, notedMs }): Bracket => {
        const answer = log.find((entry) => entry.type === 'posted' && entry.receipt === receipt);
        return [notedMs!, answer?.notedMs ?? truth.closed[1]];
      });
    if (arrivals.length === 0 || beliefs.findLast((each) => each.znode === znode)!.from !== from) return [];
    // A receipt that arrives when its sender has been granted its next permit is in order.
    const againMs = granted.find((grant) => grant.who === who && grant.fromMs > from[1])?.fromMs ?? Infinity;
    const sureMs = Math.max(0, ...arrivals.flatMap(([sentMs, answeredMs]) => (answeredMs < againMs ? sentMs : [])));
    const isAnswered = arrivals.at(-1)![1] < truth.closed[1];
    const to: Bracket = [isAnswered ? sureMs : 0, Math.max(...arrivals.map(([, answeredMs]) => answeredMs))];
    return lapseIn({ who, from: znode.stamped!, to });
  });
}
