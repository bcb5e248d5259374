import { getsTheLock } from '../../core/analysis/check/handed-on.ts';
import { harmAt, neverHappens, missedDeadline } from '../../core/analysis/check/harm.ts';
import { killed } from '../../core/analysis/facts/faults.ts';
import { seesZnodes } from '../../core/analysis/facts/znodes.ts';
import { numberOf } from '../../core/trace/fields.ts';
import { handoversOf, endOf, hadTheLock, wasEvicted, placesOf } from '../../core/analysis/facts/lock-queue.ts';
import { isComplete, stepsInto, stepsOf, effectsIn } from '../../core/analysis/facts/steps.ts';
import { didNotHappen, type Finding, holdsSoFar } from '../../core/analysis/check/verdict.ts';
import { formatRoughDuration } from '../../core/text/duration.ts';
import type { Trace } from '../../core/trace/record.ts';
import { stuckInLine } from '../kit/outcome/locks.ts';
import { at, no, topic, who, recordOf } from '../kit/outcome/note.ts';
import type { OutcomeReader } from '../kit/outcome/outcome.ts';
import { hears } from '../kit/story/events.ts';

/** Waiting longer than this for the lock is harm. */
export const patienceMs = 60_000;

export const boFinishes = hears('bo/caller', 'written');

/** Bo gets the lock within `patienceMs`, and finishes his work. Measures how long he waited. */
export function boGetsHisTurn(trace: Trace): Finding {
  const found = getsTheLock('bo')(trace);
  if (found.verdict !== 'holds') return found;
  if (found.measured! > patienceMs) return { ...found, verdict: 'broken', why: 'bo waits more than a minute' };
  if (trace.records.some(boFinishes)) return found;
  return { ...found, verdict: isComplete(trace) ? 'broken' : 'unknown', why: 'bo doesn’t finish his work' };
}

/** No live holder loses the lock without releasing it. */
export function keptWhileAlive(trace: Trace): Finding {
  for (const { who, seq } of lossesOf(trace))
    return { verdict: 'broken', why: `${who} is alive and loses the lock`, records: [seq] };
  return holdsSoFar(trace);
}

/** In a client's trace, a holder has also lost the lock once another client acquires it. */
function lossesOf(trace: Trace): { who: string; seq: number }[] {
  const places = placesOf(trace);
  const evicted = places.filter((place) => wasEvicted(place) && hadTheLock(place, places));
  const losses = evicted.map(({ who, deleted }) => ({ who, seq: deleted!.seq }));
  if (seesZnodes(trace)) return losses;
  const holders = places.filter(({ acquired }) => acquired);
  const replaced = holders.flatMap((place) => {
    const next = holders.find(
      ({ acquired }) => acquired!.seq > place.acquired!.seq && acquired!.seq < (endOf(place)?.seq ?? Infinity),
    );
    return next ? [{ who: place.who, seq: next.acquired!.seq }] : [];
  });
  return [...losses, ...replaced].sort((a, b) => a.seq - b.seq);
}

/**
 * The lock stays with a holder who is killed for about as long as her session timeout: for half of that at least, and for twice that
 * at most. Measures how long.
 */
export function staysWithTheDead(trace: Trace): Finding {
  const dead = placesOf(trace).find(({ who, acquired, left }) => acquired && left && killed(left) === who);
  if (!dead) return didNotHappen(trace, 'no holder is killed');
  // A client's trace doesn't show when the znode was deleted, only who had the lock next.
  const next = handoversOf(trace).find(({ from }) => from === dead)?.to.acquired;
  const end = dead.deleted ?? next;
  if (!end) return didNotHappen(trace, 'the lock stays with the dead holder until the end of the run');
  const granted = effectsIn(stepsOf(trace, `${dead.who}/session`), 'connected').at(-1)?.effect;
  const [stayedMs, timeoutMs] = [end.atMs - dead.left!.atMs, numberOf(granted, 'timeoutMs') ?? 0];
  const found = { measured: Math.round(stayedMs), unit: 'ms' };
  if (stayedMs >= timeoutMs / 2 && stayedMs <= timeoutMs * 2) return { verdict: 'holds', ...found };
  return { verdict: 'broken', why: `it stays for ${found.measured} ms`, records: [end.seq], ...found };
}

export const lostAlive: OutcomeReader = (trace, { goal }) => {
  const note = topic('lost-alive', 'Lock taken from a live holder');
  const loss = recordOf(trace, keptWhileAlive(trace));
  if (loss) {
    const victim = lossesOf(trace)[0]!.who;
    const harm = harmAt(loss, 'broken-rule', `${who(victim)} is alive, but loses the lock.`, { victim });
    return [
      note.harm([harm], `yes, ${at(loss.atMs)}`, [`${who(victim)} is alive`, `but loses the lock ${at(loss.atMs)}.`]),
    ];
  }
  const hasHeld = stepsInto(trace, 'bo/lock', 'held').length > 0;
  const isOut = goal.verdict === 'broken' && !hasHeld && stuckInLine(trace, { goal, inTime: goal })[0]!.is !== 'harm';
  if (!isOut) return [no(trace, note)];
  return [
    no(trace, note),
    topic('next', 'Bo gets the lock').harm([neverHappens(trace, 'bo', 'Bo never gets the lock.')], 'never'),
  ];
};

/** He got the lock, but too late, or couldn't finish under it. */
export const turnSpoiled: OutcomeReader = (trace, { goal }) => {
  const [got] = stepsInto(trace, 'bo/lock', 'held');
  const { verdict, measured = 0 } = boGetsHisTurn(trace);
  if (!got || goal.verdict !== 'broken' || verdict !== 'broken') return [];
  const note = topic('turn', 'Bo’s turn');
  if (measured <= patienceMs)
    return [note.harm([neverHappens(trace, 'bo', 'Bo gets the lock, but doesn’t finish his work.')], 'cut short')];
  const waited = formatRoughDuration(measured);
  const harm = missedDeadline(
    trace,
    got.atMs - measured + patienceMs,
    'bo',
    'Bo has waited over a minute for the lock.',
  );
  return [note.harm([harm], `after ${waited}`, `Bo waits ${waited} for the lock.`)];
};
