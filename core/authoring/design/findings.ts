/** What is wrong with a design's runs as written, in words. */

import { preludeMs, type DesignPlan } from '../../machines/program/design-protocol.ts';
import { formatLongDuration } from '../../text/duration.ts';
import { counted } from '../../text/count.ts';
import { formatList } from '../../text/sentence.ts';
import { participantOf } from '../../trace/participant-of.ts';
import { codeEffects } from './code-effects.ts';
import type {
  CaseRun,
  ClaimResult,
  DesignCase,
  DesignDiagnostic,
  DesignFinding,
  DesignRun,
  Livelock,
  Waiter,
} from './design.ts';
import { hasLoss } from './waiters.ts';

export const inCase = ({ title }: Pick<DesignCase, 'title'>, message: string): string =>
  title === undefined ? message : `In “${title}”: ${message}`;

export const nameOf = ({ columns }: DesignPlan, who: string): string =>
  columns.find(({ id }) => id === who)?.name ?? 'This at()';

export function findingsOf(cases: readonly CaseRun[]): DesignFinding[] {
  const broken = cases.flatMap((each) => {
    const found = [...each.asWritten.claims.filter(({ holds }) => !holds).map(falseClaim), ...hangsOf(each.asWritten)];
    return found.map((finding) => ({ ...finding, message: inCase(each, finding.message) }));
  });
  // A fix may well remove the message that a fault is aimed at.
  const untested = cases.map(({ asWritten }) => untestedLines(asWritten));
  const everywhere = untested[0]!.filter(({ line }) =>
    untested.every((lines) => lines.some((each) => each.line === line)),
  );
  return [...broken, ...everywhere.map((each): DesignFinding => ({ ...each, kind: 'untested' }))];
}

export function falseClaim({ claim, read }: ClaimResult): DesignFinding {
  if (claim.isAssertion) return { kind: 'claim', line: claim.line, message: `This assertion fails: “${claim.text}”` };
  const verdict = {
    end: 'This claim is false at the end',
    always: 'This claim doesn’t always hold',
    bug: 'This bug doesn’t happen',
  }[claim.kind];
  return { kind: 'claim', line: claim.line, message: `${verdict}: “${claim.text}”${read && ` Here, ${read}.`}` };
}

export function hangsOf({ plan, records, ending, waiting, livelock }: DesignRun): DesignFinding[] {
  if (ending !== 'hang' || plan.claims.some(({ kind }) => kind === 'bug')) return [];
  if (livelock) return [{ kind: 'hang', line: livelock.line, message: describeLivelock(plan, livelock) }];
  const remedy = 'Add a timeout, or if the wait is meant to last, wrap it in timeout(Infinity, () => …).';
  const cause = hasLoss(records) ? 'with or without the faults' : 'although nothing was lost';
  const waits = [...new Set(waiting.map((waiter) => describeWait(plan, waiter, 'waits for ever')))].slice(0, 3);
  return [{ kind: 'hang', line: waiting[0]!.line, message: `${waits.join(', and ')}, ${cause}. ${remedy}` }];
}

function describeLivelock(plan: DesignPlan, { who, rounds }: Livelock): string {
  const loopers = `${formatList(who.map((id) => nameOf(plan, id)))} ${who.length > 1 ? 'are' : 'is'}`;
  const remedy = 'Remove what keeps it from succeeding, or limit the loop.';
  return `This is a livelock: ${loopers} still in the same loop after ${counted(rounds, 'rounds')}, although nothing was lost. ${remedy}`;
}

function describeWait(plan: DesignPlan, { who, call }: Waiter, verb: string): string {
  return `${nameOf(plan, who)} ${verb}${call ? ` for ${nameOf(plan, call.to)} to answer “${call.label}”` : ''}`;
}

export function skippedStarts({ plan, records }: DesignRun): DesignPlan['starts'] {
  const cued = new Set(records.map((record) => (record.kind === 'step' ? record.event['start'] : undefined)));
  return plan.starts.filter((_, index) => !cued.has(index));
}

const isAfterEnd = ({ plan, endMs }: DesignRun, atMs: number): boolean =>
  atMs > endMs && plan.disturbances.some(({ kind }) => kind === 'runUntil');

function untestedLines(run: DesignRun): DesignDiagnostic[] {
  const late = new Set(skippedStarts(run).flatMap(({ atMs, line }) => (isAfterEnd(run, atMs) ? line : [])));
  return [
    ...run.unusedFaults.map((line) => ({
      line,
      message:
        'Not tested: no such message follows this fault. Name the sender first, and put the fault before the call.',
    })),
    ...[...late].map((line) => ({
      line,
      message: 'Not tested: this comes after the end of the run. Give runUntil a later time.',
    })),
  ];
}

export function warningsOf(each: CaseRun, _: number, cases: readonly CaseRun[]): DesignDiagnostic[] {
  const run = each.asWritten;
  const { plan } = run;
  const isTestedElsewhere = ({ line }: DesignDiagnostic): boolean =>
    cases.some(({ asWritten }) => untestedLines(asWritten).every((other) => other.line !== line));
  const warnings = [
    ...untestedLines(run).filter(isTestedElsewhere),
    ...skippedStarts(run)
      .filter(({ atMs }) => !isAfterEnd(run, atMs))
      .map(({ who, line }) => ({
        line,
        message: `This never runs, because ${nameOf(plan, who)} is down at that time.`,
      })),
    ...waitWarnings(run),
    ...uncaughtErrors(run),
  ];
  return [...new Map(warnings.map(({ line, message }) => [line, { line, message: inCase(each, message) }])).values()];
}

/** A shorter wait at the end of a run is just a call in progress. */
export const notableWaitMs = 100;

function waitWarnings({ plan, records, ending, endMs, waiting }: DesignRun): DesignDiagnostic[] {
  return waiting.flatMap((waiter) => {
    const { line, seq } = waiter;
    const waitedMs = preludeMs + endMs - records[seq]!.atMs;
    if (ending === 'stranded')
      return { line, message: `${describeWait(plan, waiter, 'waits for ever')}, after a fault.` };
    if (ending !== 'cutShort' || waitedMs < notableWaitMs) return [];
    return {
      line,
      message: `${describeWait(plan, waiter, `has waited ${formatLongDuration(waitedMs)}`)} when runUntil ends the run. That may be a hang.`,
    };
  });
}

function uncaughtErrors({ plan, records }: DesignRun): DesignDiagnostic[] {
  return records.flatMap((record) =>
    codeEffects(record).flatMap((effect) => {
      if (effect.type !== 'marked' || effect.mark.is !== 'uncaught' || !effect.mark.isOwn) return [];
      const who = nameOf(plan, participantOf(record.actor));
      return {
        line: effect.line,
        message: `${who} throws “${effect.mark.text}”, which nothing catches. Only a claim can fail a run.`,
      };
    }),
  );
}
