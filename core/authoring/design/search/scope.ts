/** Which changes a search may make to a design's run, given its `assume`. */

import { raceKinds, type ChangeKind, type RacePoint } from '../../../analysis/search/races/variation.ts';
import type { FaultAssumption, Assumptions, FaultName } from '../../../machines/program/assumptions.ts';

interface ChangeLimit extends Pick<FaultAssumption, 'maxMs' | 'who'> {
  /** Only messages that nobody awaits. */
  isForEvents?: boolean;
  /** The time limits each message, start or participant separately, and not their total. */
  isForEach?: boolean;
}

/** A kind that is absent isn't tried. */
export type SearchScope = Partial<Record<ChangeKind, ChangeLimit>>;

const changeKinds = ['start', ...raceKinds] as const;
/** Most correct designs aren't meant to survive these. */
const onlyIfNamed: readonly ChangeKind[] = ['duplicate', 'skew', 'halt'];

export function faultNameOf(kind: ChangeKind): FaultName {
  if (kind === 'start') return 'startAt';
  return kind === 'halt' ? 'kill' : kind;
}

function limitOf(kind: ChangeKind, assumed: Assumptions): ChangeLimit | undefined {
  const assumption = assumed[faultNameOf(kind)];
  if (kind === 'halt') return assumption?.isForGood ? {} : undefined;
  if (!assumption) return onlyIfNamed.includes(kind) ? undefined : {};
  return assumption.who?.length === 0 ? undefined : assumption;
}

function scopeOf(limitFor: (kind: ChangeKind) => ChangeLimit | undefined): SearchScope {
  const limits = changeKinds.map((kind) => [kind, limitFor(kind)] as const);
  return Object.fromEntries(limits.filter(([, limit]) => limit));
}

/** What decides the verdict. */
export function assumedScope(assumed: Assumptions = {}): SearchScope {
  return scopeOf((kind) => limitOf(kind, assumed));
}

/** The kinds that have a time limit, if that applied to each of their targets. Authors often read it that way. */
export function forEachScope(assumed: Assumptions = {}): SearchScope {
  return scopeOf((kind) => {
    const limit = limitOf(kind, assumed);
    return limit?.maxMs === undefined ? undefined : { ...limit, isForEach: true };
  });
}

/** The kinds that the assumptions limit or leave out, without their limits. An assumption can hide a bug. */
export function outsideScope(assumed: Assumptions = {}): SearchScope {
  const scope = scopeOf((kind) => {
    const limit = limitOf(kind, assumed);
    if (kind === 'halt' || (limit && limit.maxMs === undefined && !limit.who)) return undefined;
    // A network doesn't repeat a call by itself, but a broker does deliver an event twice.
    return { isForEvents: kind === 'duplicate' && !limit };
  });
  // A fault often does harm only once a start is moved next to it.
  const start = Object.keys(assumed).length > 0 ? limitOf('start', assumed) : undefined;
  return { ...(start && { start }), ...scope };
}

type TargetedChange = Pick<RacePoint, 'targets'> & { kind: ChangeKind };

/** Whether a change to these participants is in the scope, whatever its size. */
export function covers(scope: SearchScope, change: TargetedChange): boolean {
  const limit = scope[change.kind];
  return limit !== undefined && (!limit.who || victimsOf(change).some((who) => limit.who!.includes(who)));
}

/** A message's last target is its receiver. A partition hits both sides. */
export function victimsOf({ kind, targets }: TargetedChange): readonly string[] {
  return kind === 'partition' ? targets : targets.slice(-1);
}
