/**
 * The one account of a gate: whose belief was false, and when too many claimed a permit. A lock is a gate with one permit, and
 * so is an election.
 *
 * Simulated runs, recordings, servers' logs and tests only supply the evidence. `check/gate-story.ts` tells the result.
 */
import { groupBy } from '../../../collections/group-by.ts';
import { commonPart, finishOf, periodBetween, type RecordedPeriod, startOf } from '../recording/periods.ts';
import type { Interval } from '../steps.ts';

export interface Gate {
  path: string;
  kind: 'lock' | 'semaphore' | 'election';
  /** Undefined if the evidence doesn't show a semaphore's size. */
  permits: number | undefined;
}

/** A time in which a process believed that it held a permit. */
export interface GateBelief extends RecordedPeriod {
  who: string;
  /** The belief rests on the grants with this key: the path of its znode, or else the name of its process. */
  key: string | undefined;
  /** The readers of a read/write lock share it. */
  isShared?: boolean | undefined;
}

/** A time in which the server had granted a permit. */
export interface GateGrant extends RecordedPeriod, Pick<GateBelief, 'key' | 'isShared'> {
  /** Undefined if the evidence doesn't name its owner. */
  who: string | undefined;
  /** It had ended by `toMs`, but nothing shows how long before. */
  isEndUndated?: boolean | undefined;
}

export interface GateEvidence {
  gate: Gate;
  /** In order of their start, as are the beliefs. */
  grants: readonly GateGrant[];
  beliefs: readonly GateBelief[];
  /** Whether the grants are all that there were, and not only those of the clients that kept a record. */
  hasAllGrants: boolean;
}

/** A process believed that it held a permit after its grant had ended. */
export interface FalseBelief extends GateBelief {
  /** Everybody who held a permit during it, in order. */
  meanwhile: (string | undefined)[];
  /** Whether the gate was full without this process at some moment of it. */
  isOverLimit: boolean;
}

/** More believed that they held a permit than the gate has. */
export interface Excess<Belief = GateBelief> extends RecordedPeriod {
  /** The beliefs at its start. The last one is the one too many, which need not be the false one. */
  beliefs: readonly Belief[];
}

export interface GateAccount extends Pick<GateEvidence, 'gate' | 'hasAllGrants'> {
  /** In order, as are the excesses. */
  falseBeliefs: FalseBelief[];
  excesses: Excess[];
}

export function accountOf({ gate, grants, beliefs, hasAllGrants }: GateEvidence): GateAccount {
  const { permits = Infinity } = gate;
  const falseBeliefs = falsePartsOf(beliefs, grants).map((belief): FalseBelief => {
    const others = grants.flatMap((grant) => {
      const part = commonPart(grant, belief);
      return part ? { ...grant, ...part } : [];
    });
    const claims = [belief, ...others.filter((other) => !other.isShared || !belief.isShared)];
    const isOverLimit = excessesOf(claims, permits).length > 0;
    return { ...belief, meanwhile: [...new Set(others.map(({ who }) => who))], isOverLimit };
  });
  return { gate, hasAllGrants, falseBeliefs, excesses: excessesOf(beliefs, permits) };
}

/** For evidence that has times, but no records to order what happens at the same time. */
export function byTime<Timed extends Interval>(interval: Timed): Timed & RecordedPeriod {
  return { ...interval, fromSeq: interval.fromMs, toSeq: interval.toMs };
}

/** @returns the parts of the beliefs from the end of a grant that they rest on until the next, if there is one. */
export function falsePartsOf<Belief extends GateBelief>(
  beliefs: readonly Belief[],
  grants: readonly GateGrant[],
): Belief[] {
  const lapses = new Map([...groupBy(grants, ({ key }) => key)].map(([key, own]) => [key, lapsesBetween(own)]));
  return beliefs
    .flatMap((belief) =>
      (lapses.get(belief.key) ?? []).flatMap((lapse) => {
        // If both last to the end, the belief says when that is.
        const part = commonPart(lapse, belief);
        const { isTornFrom: _from, isTornTo: _to, ...whole } = belief;
        return part ? { ...(whole as Belief), ...part } : [];
      }),
    )
    .sort((a, b) => a.fromSeq - b.fromSeq);
}

function lapsesBetween(grants: readonly GateGrant[]): RecordedPeriod[] {
  let last = grants[0]!;
  return grants.map((grant, at) => {
    if (grant.toSeq > last.toSeq) last = grant;
    const next = grants[at + 1];
    const lapse = periodBetween(finishOf(last), next ? startOf(next) : { atMs: Infinity, seq: Infinity });
    return last.isEndUndated ? { ...lapse, isTornFrom: true } : lapse;
  });
}

/** @returns the periods with more than `permits` claims at once. A claim may begin at the instant at which another ends. */
export function excessesOf<Claim extends RecordedPeriod & Pick<GateBelief, 'isShared'>>(
  claims: readonly Claim[],
  permits = 1,
): Excess<Claim>[] {
  const excesses: Excess<Claim>[] = [];
  let current: Claim[] = [];
  for (const claim of claims) {
    if (claim.toSeq <= claim.fromSeq) continue;
    current = current.filter(({ toSeq }) => toSeq > claim.fromSeq);
    const rivals = current.filter((other) => !other.isShared || !claim.isShared);
    current.push(claim);
    // The excess lasts until this claim ends, or until too few of the earlier ones are left.
    const last = rivals.toSorted((a, b) => b.toSeq - a.toSeq || 0)[permits - 1];
    const period = last && commonPart(last, claim);
    if (!period) continue;
    const before = excesses.at(-1);
    if (!before || before.toSeq < period.fromSeq) excesses.push({ ...period, beliefs: [...rivals, claim] });
    else if (period.toSeq > before.toSeq)
      Object.assign(before, { toMs: period.toMs, toSeq: period.toSeq, isTornTo: period.isTornTo });
  }
  return excesses;
}

/**
 * A client learns late that it has lost its permit, and a killed one never does. But the server grants in the order of the line,
 * and never too many. So a grant had ended by the time a client behind it got the last permit that the others had left.
 *
 * @param grants as their clients saw them, in order of their start.
 * @param placeOf a grant's place in the line.
 * @returns for each grant that this cuts short, the one that had replaced it.
 */
export function replacementsIn<Grant extends GateGrant>(
  grants: readonly Grant[],
  permits: number,
  placeOf: (grant: Grant) => number,
): Map<Grant, Grant> {
  const replacements = new Map<Grant, Grant>();
  let open: Grant[] = [];
  for (const next of grants) {
    open = open.filter((grant) => grant.toSeq > next.fromSeq && !replacements.has(grant));
    const rivals = open.filter((grant) => !grant.isShared || !next.isShared);
    // Among several permits, only a grant with a known end is sure to have lasted.
    const sure = permits > 1 ? rivals.filter(({ isEndUndated }) => !isEndUndated) : [];
    if (sure.length + 1 >= permits)
      for (const grant of rivals)
        if (!sure.includes(grant) && placeOf(grant) < placeOf(next)) replacements.set(grant, next);
    open.push(next);
  }
  return replacements;
}

const lengthOf = ({ fromMs, toMs }: Interval): number => toMs - fromMs;

/** @returns the one to tell: the longest of those that put the gate over its limit, or else of all. */
export function worstOf(falseBeliefs: readonly FalseBelief[]): FalseBelief | undefined {
  const overLimit = falseBeliefs.filter(({ isOverLimit }) => isOverLimit);
  return longestOf(overLimit.length > 0 ? overLimit : falseBeliefs);
}

/** @returns the last of them, if several are equally long. */
export function longestOf<Timed extends Interval>(intervals: readonly Timed[]): Timed | undefined {
  return intervals.toSorted((a, b) => lengthOf(a) - lengthOf(b)).at(-1);
}

/** @returns the false beliefs behind an excess. There are none if the evidence doesn't show who was wrong. */
export function culpritsOf({ falseBeliefs }: GateAccount, excess: Excess): FalseBelief[] {
  return falseBeliefs.filter((belief) => commonPart(belief, excess));
}

/** @returns the excesses for which the evidence doesn't show who was wrong. */
export function unexplainedIn(account: GateAccount): Excess[] {
  return account.excesses.filter((excess) => culpritsOf(account, excess).length === 0);
}
