/** What is wrong with a design's runs as written, in words. */

import { preludeMs, zookeeperId, type DesignPlan } from '../../machines/program/design-protocol.ts';
import { formatLongDuration } from '../../text/duration.ts';
import { counted } from '../../text/count.ts';
import { formatList } from '../../text/sentence.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';
import type {
  CaseRun,
  ClaimResult,
  DesignCase,
  DesignDiagnostic,
  DesignFinding,
  DesignGap,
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
  return cases.flatMap((each) => {
    const found = [...each.asWritten.claims.filter(({ holds }) => !holds).map(falseClaim), ...hangsOf(each.asWritten)];
    return found.map((finding) => ({ ...finding, message: inCase(each, finding.message) }));
  });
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

export function hangsOf(run: DesignRun): DesignFinding[] {
  const { plan, records, ending, waiting, livelock } = run;
  if (ending !== 'hang' || plan.claims.some(({ kind }) => kind === 'bug')) return [];
  if (livelock) return [{ kind: 'hang', line: livelock.line, message: describeLivelock(plan, livelock) }];
  const cause = hasLoss(records) ? 'with or without the faults' : 'although nothing was lost';
  const waits = [...new Set(waiting.map((waiter) => describeWait(plan, waiter, 'waits for ever')))].slice(0, 3);
  return [{ kind: 'hang', line: waiting[0]!.line, message: `${waits.join(', and ')}, ${cause}. ${explainHang(run)}` }];
}

function explainHang({ plan, records, waiting }: DesignRun): string {
  const errors = uncaughtErrors(records);
  const isInvolved = (who: string): boolean =>
    waiting.some((waiter) => [waiter.who, waiter.call?.to, waiter.blocked?.who].includes(who));
  const own = errors.findLast(({ who }) => isInvolved(who));
  const error = own ?? errors.at(-1);
  const uncaught = error && `Nothing catches ${nameOf(plan, error.who)}’s “${error.text}” at line ${error.line}`;
  if (own) return `${uncaught}. Catch it, and then try again or end the wait.`;
  const blocks = new Set(waiting.flatMap(({ blocked }) => (blocked ? describeBlock(plan, blocked) : [])));
  return [
    ...[...blocks].slice(0, 3),
    ...(uncaught ? [`${uncaught}.`] : []),
    'Look for a deadlock or a missed wake-up, which a timeout would only hide.',
    'If the wait is meant to last, wrap it in timeout(Infinity, () => …).',
  ].join(' ');
}

function describeBlock(plan: DesignPlan, { who, line, request }: NonNullable<Waiter['blocked']>): string {
  const awaited = request
    ? `“${request}”, which ${nameOf(plan, zookeeperId)} never answers`
    : 'a promise that nothing resolves';
  return `${nameOf(plan, who)} is stuck at line ${line}, waiting for ${awaited}.`;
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

/** @returns the lines that take no effect at all: faults on a message that is never sent, and starts after the end. */
export function idleLines(run: DesignRun): DesignGap[] {
  const late = new Set(skippedStarts(run).flatMap(({ atMs, line }) => (isAfterEnd(run, atMs) ? line : [])));
  return [
    ...run.unusedFaults.map((line): DesignGap => ({
      code: 'fault-hits-nothing',
      line,
      says: 'No such message follows this fault.',
      advice: 'Name the sender first, and put the fault before the call.',
    })),
    ...[...late].map((line): DesignGap => ({
      code: 'after-the-end',
      line,
      says: 'This comes after the end of the run.',
      advice: 'Give runUntil a later time.',
    })),
  ];
}

export function warningsOf(each: CaseRun): DesignDiagnostic[] {
  const run = each.asWritten;
  const { plan } = run;
  const warnings = [
    ...truthyWarnings(run),
    ...skippedStarts(run)
      .filter(({ atMs }) => !isAfterEnd(run, atMs))
      .map(({ who, line }) => ({
        line,
        message: `This never runs, because ${nameOf(plan, who)} is down at that time.`,
      })),
    ...waitWarnings(run),
    ...errorWarnings(run),
    ...idleRestarts(run),
    ...skewWarnings(run),
  ];
  return [...new Map(warnings.map(({ line, message }) => [line, { line, message: inCase(each, message) }])).values()];
}

function truthyWarnings({ claims }: DesignRun): DesignDiagnostic[] {
  return claims.flatMap(({ claim, truthyValue }) => {
    const message = `This claim returns ${truthyValue}, which counts as true. Compare it with something, so that a wrong value fails.`;
    return truthyValue === undefined ? [] : { line: claim.line, message };
  });
}

/** A deadline in a field may come from a wrong clock, and then means nothing on the true one. */
function skewWarnings({ plan, records, claims }: DesignRun): DesignDiagnostic[] {
  const skew = records.find((record) => record.kind === 'step' && record.event.type === 'skewed');
  if (!skew) return [];
  const message = `This claim reads the true clock, but ${nameOf(plan, participantOf(skew.actor))}’s is skewed. Claim what the participants do, without Date.`;
  return claims.filter(({ hasReadClock }) => hasReadClock).map(({ claim }) => ({ line: claim.line, message }));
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

function errorWarnings({ plan, records }: DesignRun): DesignDiagnostic[] {
  return uncaughtErrors(records)
    .filter(({ isOwn }) => isOwn)
    .map(({ who, line, text }) => ({
      line,
      message: `${nameOf(plan, who)} throws “${text}”, which nothing catches. Only a claim can fail a run.`,
    }));
}

interface UncaughtError {
  who: string;
  line: number;
  text: string;
  isOwn: boolean;
  atMs: number;
}

export function uncaughtErrors(records: readonly TraceRecord[]): UncaughtError[] {
  return records.flatMap((record) => {
    const marks = codeEffects(record).flatMap((effect) =>
      effect.type === 'marked' ? { ...effect.mark, line: effect.line } : [],
    );
    return marks
      .filter((mark) => mark.is === 'uncaught')
      .map(({ isOwn, ...mark }) => {
        // The message of a ZooKeeper error has only the call. The error's own mark has its name and its line.
        const { text, line } =
          marks
            .filter((other) => other.is === 'zk')
            .find(({ step, path }) => !isOwn && step === 'error' && mark.text.includes(path)) ?? mark;
        return { who: participantOf(record.actor), line, text, isOwn, atMs: record.atMs };
      });
  });
}

export function idleRestarts({ plan, crashes = [] }: DesignRun): DesignDiagnostic[] {
  return crashes.flatMap(({ who, unresumed }) => {
    if (!unresumed) return [];
    const name = nameOf(plan, who);
    return {
      line: unresumed.line,
      message: `${name} restarts, but its code at line ${unresumed.line} doesn’t. If it should, start it again in an onRestart() method.`,
    };
  });
}
