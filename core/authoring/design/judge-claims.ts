/** Has a run's claims evaluated on its history of fields. */

import {
  designLimits,
  preludeMs,
  type ClaimReading,
  type DesignClaim,
  type DesignSetup,
  type FieldUpdate,
  type MissingName,
  type RunDesignTurn,
} from '../../machines/program/design-protocol.ts';
import type { ProcessHistory } from '../../machines/program/protocol.ts';
import { ProgramError } from '../sandbox/program-error.ts';
import type { ClaimResult, DesignDiagnostic } from './design.ts';
import type { FieldHistory } from './field-history.ts';

export interface RunToJudge {
  runTurn: RunDesignTurn;
  setup: DesignSetup;
  claims: readonly DesignClaim[];
  history: FieldHistory;
  end: { seq: number; atMs: number };
}

export interface ClaimJudgement {
  result: ClaimResult;
  missing: MissingName[];
  /** What the claim threw, instead of being true or false. */
  error: DesignDiagnostic | undefined;
}

interface TimedReading extends ClaimReading {
  seq: number | undefined;
  hasReadClock: boolean;
}

export function judgeClaim(run: RunToJudge, index: number): ClaimJudgement {
  const claim = run.claims[index]!;
  const { holds, read, seq, missing, error } =
    claim.kind === 'always' ? firstFailure(run, index) : finalReading(run, index);
  return { result: { claim, holds, read, ...(seq !== undefined && { seq }) }, missing, error };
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
  const final = claimReader(run, index)(finalUpdates(run.history), run.end.atMs, undefined);
  if (final.holds !== (run.claims[index]!.kind === 'bug')) return final;
  let since: TimedReading | undefined;
  for (const reading of everyReading(run, index))
    since = reading.holds === final.holds ? (since ?? reading) : undefined;
  return { ...final, seq: since?.seq };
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
 * At the start, and after every change. A claim that reads the clock is also read just before every change, and at the end.
 *
 * Limitation: it can still be false only in the middle of a period in which no field changes.
 */
function* everyReading(run: RunToJudge, index: number): Generator<TimedReading> {
  const read = claimReader(run, index);
  let lastMs = preludeMs;
  let last = read([], lastMs, undefined);
  yield last;
  for (const { seq, atMs, update } of run.history.updates) {
    if (last.hasReadClock && atMs > lastMs) yield read([], atMs - 0.001, seq - 1);
    lastMs = atMs;
    last = read([update], atMs, seq);
    yield last;
  }
  if (last.hasReadClock) yield read([], run.end.atMs, run.end.seq);
}

/** Starts a process that applies updates, and then evaluates one claim. */
function claimReader(
  { runTurn, setup, claims }: RunToJudge,
  claim: number,
): (updates: FieldUpdate[], nowMs: number, seq: number | undefined) => TimedReading {
  let history: ProcessHistory | null = null;
  let lines = 0;
  return (updates, nowMs, seq) => {
    history = { event: { type: 'judge', updates, claim, nowMs }, earlier: history };
    const effects = runTurn(setup, history);
    const summary = effects.find((effect) => effect.type === 'turnEnded');
    const threw = effects.find((effect) => effect.type === 'threw');
    if (threw) throw new ProgramError(threw.message, 'code', threw.line);
    lines += summary?.lines ?? 0;
    if (lines > designLimits.linesPerRun)
      throw new ProgramError(
        'This claim computes too much. Keep a count in a field, and compare that.',
        'code',
        claims[claim]!.line,
      );
    return {
      ...effects.find((effect) => effect.type === 'judged')!.reading,
      seq,
      hasReadClock: summary?.hasReadClock ?? false,
    };
  };
}
