/** Work that never got to its end might have broken a claim that is true so far. */

import { preludeMs } from '../../../machines/program/design-protocol.ts';
import { formatDuration } from '../../../text/duration.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { inSameFunction, isLastStep } from '../../sandbox/failed-step.ts';
import { hasSkippedCode } from '../../sandbox/unrun-code.ts';
import { codeEffects } from '../code-effects.ts';
import type { ClaimResult, DesignDiagnostic, DesignRun } from '../design.ts';
import { fieldHistory } from '../field-history.ts';
import { nameOf, uncaughtErrors } from '../findings.ts';
import { changesIn, type ClaimRisk, type InspectedRun } from './claim-risk.ts';
import type { WrittenFault } from './written-faults.ts';

interface RunWithSequel extends InspectedRun {
  sequel: DesignRun | undefined;
  faults: readonly WrittenFault[];
  /** Empty unless the run has an error that nothing catches. */
  withoutFaults: readonly TraceRecord[];
}

/** What a run lacks to show that a true claim holds. */
export interface Shortfall {
  /** Completes “It is true, but …”. */
  reason: string;
  /** How to get the claim tested. Absent if the claim was tested in part, which passes. */
  advice?: string | undefined;
  /** Absent if `warningsOf` has one. */
  warning?: DesignDiagnostic | undefined;
}

export function unfinishedWork(source: RunWithSequel, result: ClaimResult, risk: ClaimRisk): Shortfall | undefined {
  const cutOff = cutOffWork(source, result, risk);
  if (result.claim.kind === 'bug') return cutOff;
  const shortfalls = [cutOff, failedWork(source), stuckWork(source.run)];
  return shortfalls.find((each) => each?.advice) ?? shortfalls.find(Boolean);
}

/** A claim about the end may describe just the instant at which `runUntil` stops, and a loop has to be stopped somewhere. */
function cutOffWork(source: RunWithSequel, { claim }: ClaimResult, risk: ClaimRisk): Shortfall | undefined {
  const { run, sequel, history } = source;
  const later = sequel?.claims.find((each) => each.claim === claim);
  if (!sequel || !later) return undefined;
  const hasEnd = sequel.ending !== 'endless' && sequel.ending !== 'mistake';
  const shortfall = (isUntested: boolean, before: string): Shortfall => {
    const reason = `runUntil ends the run at ${formatDuration(run.endMs)}, before ${before}`;
    const advice = isUntested ? 'Give runUntil a later time.' : undefined;
    return { reason, advice, warning: { line: claim.line, message: `This claim is true, but ${reason}.` } };
  };
  if (!later.holds) {
    return shortfall(
      hasEnd && risk.is !== 'became' && claim.kind !== 'bug',
      `it becomes false${whenItTurns(sequel, later)}`,
    );
  }
  if (!hasEnd || claim.kind === 'bug') return undefined;
  const laterHistory = fieldHistory(sequel.records);
  const pending = risk.fields.find((field) => changesIn(history, field) === 0 && changesIn(laterHistory, field) > 0);
  return (
    pending && shortfall(risk.is !== 'changed', `${nameOf(run.plan, pending.who)}’s ${pending.name} first changes`)
  );
}

/** For a claim that is false: the work may only have needed more time. */
export function lateTruths({ run, sequel }: RunWithSequel): DesignDiagnostic[] {
  return run.claims.flatMap(({ claim, holds }) => {
    const later = sequel?.claims.find((each) => each.claim === claim);
    if (holds || !later?.holds) return [];
    const message = `runUntil ends the run at ${formatDuration(run.endMs)}. Without it, this claim is true at the end.`;
    return { line: claim.line, message };
  });
}

function whenItTurns({ records }: DesignRun, { seq, atMs = records[seq ?? -1]?.atMs }: ClaimResult): string {
  return atMs === undefined ? '' : ` at ${formatDuration(Math.round(atMs - preludeMs))}`;
}

/** An error that a fault causes is part of what the fault tests. Any other may have skipped the work that would break the claim. */
function failedWork(source: RunWithSequel): Shortfall | undefined {
  const { run, faults, withoutFaults } = source;
  const errors = uncaughtErrors(run.records).filter((error) => skipsWork(source, error));
  const anyway = uncaughtErrors(withoutFaults);
  const unprovoked = errors.find(
    ({ who, line, atMs }) =>
      !faults.some(({ hitMs }) => hitMs <= atMs) || anyway.some((other) => other.who === who && other.line === line),
  );
  const error = unprovoked ?? errors.find(({ isOwn }) => isOwn);
  if (!error) return undefined;
  return {
    reason: `${nameOf(run.plan, error.who)} stops at line ${error.line} with “${error.text}”`,
    advice: unprovoked && 'Remove the cause of that error, or catch it.',
  };
}

/** A refusal skips nothing at the last step of the work, or if another participant got through the same code, as in a race. */
function skipsWork({ run, inspected }: RunWithSequel, { line }: { line: number }): boolean {
  if (!inspected || hasSkippedCode(inspected)) return true;
  if (isLastStep(inspected.program, line)) return false;
  const failed = uncaughtErrors(run.records).map(({ who }) => who);
  const isNear = inSameFunction(inspected.program, line);
  return !run.records.some(
    (record) =>
      !failed.includes(participantOf(record.actor)) &&
      codeEffects(record).some((effect) => effect.type !== 'turnEnded' && 'line' in effect && isNear(effect.line)),
  );
}

function stuckWork({ plan, ending, waiting, livelock }: DesignRun): Shortfall | undefined {
  const who = ending === 'hang' || ending === 'stranded' ? (livelock?.who[0] ?? waiting[0]?.who) : undefined;
  return who === undefined ? undefined : { reason: `${nameOf(plan, who)} never finishes` };
}
