/** Has a run's claims evaluated on its history of fields. */

import { bisect } from '../../collections/bisect.ts';
import {
  designLimits,
  notBoolean,
  preludeMs,
  type ClaimReading,
  type DesignClaim,
  type DesignSetup,
  type FieldUpdate,
  type JudgeRequest,
  type MissingName,
  type RunDesignTurn,
} from '../../machines/program/design-protocol.ts';
import type { ProcessHistory } from '../../machines/program/protocol.ts';
import type { TraceRecord } from '../../trace/record.ts';
import type { CanBeFalse } from '../sandbox/claim-results.ts';
import { ProgramError } from '../sandbox/program-error.ts';
import type { ClaimResult, DesignDiagnostic } from './design.ts';
import type { FieldHistory } from './field-history.ts';

export interface RunToJudge {
  runTurn: RunDesignTurn;
  setup: DesignSetup;
  claims: readonly DesignClaim[];
  history: FieldHistory;
  records: readonly TraceRecord[];
  endMs: number;
  /** By index, the claims that pass by any truthy value, each with the value that it was first seen to return. */
  truthyClaims: Map<number, string>;
}

export interface ClaimJudgement {
  result: ClaimResult;
  missing: MissingName[];
  /** What the claim threw, instead of being true or false. */
  error: DesignDiagnostic | undefined;
  doubtfulValue: string | undefined;
}

interface TimedReading extends ClaimReading {
  seq: number | undefined;
  hasReadClock: boolean;
}

export function judgeClaim(run: RunToJudge, index: number): ClaimJudgement {
  const claim = run.claims[index]!;
  const { holds, read, seq, atMs, missing, error, hasReadClock, doubtfulValue } =
    claim.kind === 'always' ? firstFailure(run, index) : finalReading(run, index);
  const when = seq === undefined ? {} : { seq, ...(atMs !== undefined && { atMs }) };
  const truthyValue = run.truthyClaims.get(index);
  const remarks = { ...(hasReadClock && { hasReadClock }), ...(truthyValue !== undefined && { truthyValue }) };
  return { result: { claim, holds, read, ...when, ...remarks }, missing, error, doubtfulValue };
}

/**
 * For the run as written. A claim that returns a truthy value is accepted, in this run and all others, if it can be false:
 * its code says so, or it is false at some moment of this run.
 */
export function judgeWrittenClaim(run: RunToJudge, index: number, canBeFalse: () => CanBeFalse): ClaimJudgement {
  const judgement = judgeClaim(run, index);
  const byCode = judgement.doubtfulValue === undefined ? 'no' : canBeFalse();
  if (byCode === 'no') return judgement;
  run.truthyClaims.set(index, judgement.doubtfulValue!);
  if (byCode === 'yes' || !isInvariant(run, index)) return judgeClaim(run, index);
  run.truthyClaims.delete(index);
  return judgement;
}

export const isInvariant = (run: RunToJudge, index: number): boolean => firstFailure(run, index).holds;

function firstFailure(run: RunToJudge, index: number): TimedReading {
  const missing = new Map<string, MissingName>();
  let last!: TimedReading;
  for (last of everyReading(run, index)) {
    for (const each of last.missing) missing.set(`${each.who} ${each.name}`, each);
    if (!last.holds) break;
  }
  return { ...last, seq: last.holds ? undefined : last.seq, missing: [...missing.values()] };
}

/** If it is false or shows a bug, it has the record since which that has been so. */
function finalReading(run: RunToJudge, index: number): TimedReading {
  const final = claimReader(run, index)({ updates: finalUpdates(run.history) }, run.endMs)[0]!;
  if (final.holds !== (run.claims[index]!.kind === 'bug')) return final;
  let since: TimedReading | undefined;
  for (const reading of everyReading(run, index))
    since = reading.holds === final.holds ? (since ?? reading) : undefined;
  return { ...final, seq: since?.seq, ...(since?.atMs !== undefined && { atMs: since.atMs }) };
}

/** Leaves out the values that were overwritten. A crash lists all that came before it. */
function finalUpdates({ updates, latest }: FieldHistory): FieldUpdate[] {
  return [...latest.keys()].sort().flatMap((who) => {
    const own = updates.filter(({ update }) => update.who === who).map(({ update }) => update);
    const crash = own.findLastIndex(({ isCrash }) => isCrash);
    const changes = [...new Map(own.slice(crash + 1).flatMap((update) => update.changes))];
    return [...(crash < 0 ? [] : [own[crash]!]), { who, changes }];
  });
}

/**
 * At the start, and after every change of a participant that the claim has looked at. A claim that reads the clock is also
 * read between changes, and up to the end.
 */
function* everyReading(run: RunToJudge, index: number): Generator<TimedReading> {
  const { updates } = run.history;
  const read = watchingReader(run, index);
  let done = 0;
  let lastMs = preludeMs;
  let last = read.at(done, lastMs);
  yield last;
  for (;;) {
    let next = done;
    while (next < updates.length && !read.watched.has(updates[next]!.update.who)) next++;
    const change = updates[next];
    const untilMs = change ? change.atMs - 0.001 : run.endMs;
    // Within one millisecond, `Date.now()` stays the same.
    const between = last.hasReadClock && Math.floor(lastMs) + 1 <= untilMs ? read.between(lastMs, untilMs) : [];
    if (!between) continue;
    yield* between.map((each) => ({ ...each, seq: bisect(run.records, ({ atMs }) => atMs > each.atMs!) - 1 }));
    if (!change) return;
    done = next + 1;
    lastMs = change.atMs;
    last = read.at(done, lastMs);
    last.seq = change.seq;
    yield last;
  }
}

interface WatchingReader {
  watched: ReadonlySet<string>;
  /** @param count how many of the run's updates have happened. */
  at(count: number, nowMs: number): TimedReading;
  /** @returns undefined if the claim has looked at another participant, whose changes may fall in that period. */
  between(sinceMs: number, untilMs: number): TimedReading[] | undefined;
}

/** Holds back a participant's updates until the claim looks at it. Most claims ignore most participants. */
function watchingReader(run: RunToJudge, index: number): WatchingReader {
  const read = claimReader(run, index);
  const watched = new Set<string>();
  let withheld: FieldUpdate[] = [];
  let happened = 0;
  function attempt(request: Pick<JudgeRequest, 'sinceMs'>, nowMs: number): TimedReading[] | undefined {
    const updates = withheld.filter(({ who }) => watched.has(who));
    withheld = withheld.filter(({ who }) => !watched.has(who));
    const readings = read({ updates, ...request }, nowMs);
    const others = readings[0]!.participants.filter((who) => !watched.has(who));
    for (const who of others) watched.add(who);
    const isStale = request.sinceMs === undefined ? withheld.some(({ who }) => watched.has(who)) : others.length > 0;
    return isStale ? undefined : readings;
  }
  return {
    watched,
    between: (sinceMs, untilMs) => attempt({ sinceMs }, untilMs),
    at(count, nowMs) {
      for (; happened < count; happened++) withheld.push(run.history.updates[happened]!.update);
      for (;;) {
        const readings = attempt({}, nowMs);
        if (readings) return readings[0]!;
      }
    },
  };
}

/** Starts a process that applies updates, and then evaluates one claim. */
function claimReader(
  run: RunToJudge,
  claim: number,
): (request: Omit<JudgeRequest, 'claim'>, nowMs: number) => TimedReading[] {
  let history: ProcessHistory | null = null;
  let lines = 0;
  return (request, nowMs) => {
    const { updates, sinceMs } = request;
    history = { event: { type: 'judge', updates, sinceMs, claim, nowMs }, earlier: history };
    const effects = run.runTurn(run.setup, history);
    const summary = effects.find((effect) => effect.type === 'turnEnded');
    const threw = effects.find((effect) => effect.type === 'threw');
    if (threw) throw new ProgramError(threw.message, 'code', threw.line);
    // A sweep limits its own work.
    if (sinceMs === undefined) lines += summary?.lines ?? 0;
    if (lines > designLimits.linesPerRun)
      throw new ProgramError(
        'This claim computes too much. Keep a count in a field, and compare that.',
        'code',
        run.claims[claim]!.line,
      );
    const readings: TimedReading[] = [];
    const timing = { seq: undefined, hasReadClock: summary?.hasReadClock ?? false };
    // A spread that adds fields is several times slower, and a search does this at every change of every run.
    for (const effect of effects)
      if (effect.type === 'judged') readings.push(Object.assign({}, interpret(run, claim, effect.reading), timing));
    return readings;
  };
}

function interpret(run: RunToJudge, claim: number, reading: ClaimReading): ClaimReading {
  if (!run.truthyClaims.has(claim)) return withoutVacuousPass(run, claim, reading);
  const { doubtfulValue, error: _, ...rest } = reading;
  return doubtfulValue === undefined ? reading : { ...rest, holds: true };
}

/** Returning a stored value tests that it has arrived, which means nothing if the claim has returned one from the start. */
function withoutVacuousPass(
  { runTurn, setup, claims }: RunToJudge,
  claim: number,
  reading: ClaimReading,
): ClaimReading {
  if (reading.storedValue === undefined) return reading;
  const effects = runTurn(setup, { event: { type: 'judge', updates: [], claim, nowMs: preludeMs }, earlier: null });
  if (!effects.some((effect) => effect.type === 'judged' && effect.reading.storedValue !== undefined)) return reading;
  const error = { line: claims[claim]!.line, message: notBoolean(reading.storedValue) };
  return { ...reading, holds: false, error, doubtfulValue: reading.storedValue };
}
