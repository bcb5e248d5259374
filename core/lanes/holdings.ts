import { numberOf, textOf } from '../trace/fields.ts';
import { effectsIn, type RunView, stepsOf } from '../frame/figure/run.ts';
import type { Interval } from '../frame/figure/spans.ts';
import type { Contender, Queue } from '../facts/holdings.ts';
import { participantOf } from '../trace/participant-of.ts';
import { mayHold, wordsFor } from '../frame/reading/words.ts';
import { markOf } from './states.ts';

/** Somebody has something, by the word of the one that grants it. */
export interface Holding extends Interval {
  participant: string;
  session?: string;
}

/**
 * @returns who had the lock when, by the znodes in line for it. A trace of clients alone does not tell when a znode went,
 * but a watch on it fires at that moment.
 */
export function holdingsOf({ index: { queue, header }, endMs }: RunView): Holding[] {
  const gone = new Map<string, number>();
  if (header.vantage === 'client')
    for (const { path, firedMs } of queue.watches) gone.set(path, Math.min(firedMs, gone.get(path) ?? Infinity));
  const contenders = queue.contenders.map((contender) => {
    return { ...contender, deletedMs: Math.min(contender.deletedMs, gone.get(contender.path) ?? Infinity) };
  });
  return byZnodes({ ...queue, contenders }, endMs).sort((a, b) => a.fromMs - b.fromMs);
}

/** @returns who had a lease or a service's lock when, by the word of the server that grants it. */
export function leasesOf(run: RunView): Holding[] {
  const said = effectsIn(stepsOf(run), 'leased', 'ended');
  return said.flatMap(({ atMs: fromMs, effect }, at) => {
    if (effect.type === 'ended') return [];
    const toMs = said.find((later, index) => index > at && later.effect.type === 'ended')?.atMs ?? Infinity;
    return { participant: textOf(effect, 'holder') ?? '', fromMs, toMs };
  });
}

/**
 * Fencing tokens are zxids, too long to be read: they are shown as 1, 2, 3 in the order of their size. There are none where
 * the resource does not look at them.
 */
export function fencingNumbersOf(run: RunView) {
  const held = resourceOf(run)?.checks ? effectsIn(stepsOf(run, 'lock'), 'held') : [];
  const given = held.map(({ effect, ...rest }) => ({ ...rest, token: numberOf(effect, 'token') ?? 0 }));
  const tokens = [...new Set(given.map(({ token }) => token))].sort((a, b) => a - b);
  const of = (token: number | null | undefined) => tokens.indexOf(token ?? NaN) + 1 || undefined;
  return {
    of,
    /** Of somebody who has the lock from here to here. */
    during: ({ participant, fromMs, toMs }: Holding) =>
      of(given.find(({ who, atMs }) => who === participant && atMs >= fromMs && atMs <= toMs)?.token),
  };
}

/** Somebody has the lock, or one of its permits. */
export type HolderTurn = Interval & Pick<Holding, 'participant'>;

/** @returns who had the lock when, as the znodes say: the first `permits` contenders in line. */
export function byZnodes({ contenders, permits }: Queue, endMs: number): HolderTurn[] {
  const turns = contenders
    .flatMap((contender) => [
      { atMs: contender.createdMs, one: contender, comes: true },
      { atMs: contender.deletedMs, one: contender, comes: false },
    ])
    .filter(({ atMs }) => atMs <= endMs)
    .sort((a, b) => a.atMs - b.atMs);
  const line: Contender[] = [];
  const since = new Map<Contender, number>();
  const sittings: HolderTurn[] = [];
  const sits = ({ participant }: Contender, fromMs: number, toMs: number) =>
    sittings.push({ participant, fromMs, toMs });
  for (const { atMs, one, comes } of turns) {
    if (comes) line.splice(placeOf(one, line), 0, one);
    else line.splice(line.indexOf(one), 1);
    const fromMs = since.get(one);
    if (!comes && fromMs !== undefined) sits(one, fromMs, atMs);
    if (!comes) since.delete(one);
    for (const first of line.slice(0, permits)) if (!since.has(first)) since.set(first, atMs);
  }
  for (const [one, fromMs] of since) sits(one, fromMs, endMs);
  return sittings;
}

function placeOf({ sequence }: Contender, line: readonly Contender[]): number {
  const behind = line.findIndex((other) => other.sequence > sequence);
  return behind === -1 ? line.length : behind;
}

/** A write as the resource met it. */
export interface WriteMet {
  atMs: number;
  seq: number;
  /** Whose. */
  who: string;
  /** Its name in the run, without its writer's: `#1` of `ana#1`. */
  name: string;
  /** Its fencing token; null where it came with none. */
  token: number | null;
  taken: boolean;
  /** Accepted after a write by a later holder. */
  late: boolean;
  /** Of somebody who had read before: whose later write is gone with this one. */
  loses?: Lost;
}

/** A write that is overwritten by somebody who hasn't seen it. */
interface Lost {
  readMs: number;
  who: string;
  atMs: number;
}

/** What the resource behind a lock has been through; null where there is none. */
export interface Resource {
  writes: readonly WriteMet[];
  checks: boolean;
}

export function resourceOf(run: RunView, address = 'resource'): Resource | null {
  const steps = stepsOf(run, address);
  if (steps.length === 0) return null;
  const turnOf = turns(run);
  const seen = new Map<string, number>();
  let latest = 0;
  let last: Omit<Lost, 'readMs'> | undefined;
  const writes = steps.flatMap((step) => {
    const who = participantOf(textOf(step.event, 'from') ?? '');
    if (step.event.type === 'read') seen.set(who, step.atMs);
    if (step.event.type !== 'write') return [];
    const taken = step.effects.some((effect) => textOf(effect['message'], 'type') === 'written');
    const turn = turnOf(who, step.atMs);
    const late = taken && turn < latest;
    if (taken) latest = Math.max(latest, turn);
    const readMs = seen.get(who);
    const loses = taken && readMs !== undefined && last && last.who !== who && last.atMs > readMs;
    const lost = loses ? { loses: { ...last!, readMs } } : {};
    if (taken) last = { who, atMs: step.atMs };
    if (taken && readMs !== undefined) seen.set(who, step.atMs);
    const name = (textOf(step.event, 'write') ?? '').replace(/^[^#]*/, '');
    const token = numberOf(step.event, 'token') ?? null;
    return [{ atMs: step.atMs, seq: step.seq, who, name, token, taken, late, ...lost }];
  });
  const checks = markOf(run, steps[0]!) === 'holds';
  return { writes, checks };
}

/** @returns as which taker of the lock somebody was in by an instant: 1 for the first. */
function turns(run: RunView): (who: string, atMs: number) => number {
  const taken = stepsOf(run, 'lock').filter(({ actor, from, to }) => {
    const [before, now] = [from ?? '', to].map((state) => wordsFor(run.words, actor, state));
    return now!.mark === 'holds' && !mayHold(before!);
  });
  return (who, atMs) => taken.findLastIndex((record) => participantOf(record.actor) === who && record.atMs <= atMs) + 1;
}
