/** Tells the account of a gate. Every headline, verdict, band and report takes its words from here, so they agree. */
import { formatLongDuration } from '../../text/duration.ts';
import { formatFirst, formatList } from '../../text/sentence.ts';
import {
  culpritsOf,
  type Excess,
  type FalseBelief,
  type Gate,
  type GateAccount,
  longestOf,
  worstOf,
} from '../facts/gate/account.ts';
import type { RecordedPeriod } from '../facts/recording/periods.ts';

/** Stands for a holder that the evidence doesn't name. */
export const stranger = 'another client';

const mostNames = 6;
const byName = new Intl.Collator('en', { numeric: true }).compare;

export interface GateWords {
  /** `the lock`, `a permit` or `the lead`. */
  it: string;
  holds: string;
  /** In the past tense. */
  held: string;
  takes: string;
  releases: string;
  loses: string;
}

export function gateWords(kind: Gate['kind']): GateWords {
  if (kind === 'election')
    return {
      it: 'the lead',
      holds: 'leads',
      held: 'led',
      takes: 'becomes the leader',
      releases: 'steps down',
      loses: 'is no longer the leader',
    };
  const [it, its] = kind === 'semaphore' ? ['a permit', 'its permit'] : ['the lock', 'the lock'];
  return {
    it,
    holds: `holds ${it}`,
    held: `held ${it}`,
    takes: `takes ${it}`,
    releases: `releases ${its}`,
    loses: `loses ${its}`,
  };
}

/** @returns what a holder holds: `/jobs/report`, or `a permit of /llm/gate`. */
export function permitOf({ kind, path }: Gate): string {
  return kind === 'semaphore' ? `a permit of ${path}` : path;
}

/** Whether the period may have been longer than the evidence shows. */
export function isPartial({ isTornFrom, isTornTo, toSeq }: RecordedPeriod): boolean {
  return isTornFrom === true || isTornTo === true || toSeq === Infinity;
}

/** @returns `5.4 s` or `at least 12 s`, rounded as a picture's bands are. */
function lengthOf(period: RecordedPeriod): string {
  const ms = period.toMs - period.fromMs;
  return `${isPartial(period) ? 'at least ' : ''}${formatLongDuration(ms < 10_000 ? ms : 1000 * Math.round(ms / 1000))}`;
}

function listOf(names: readonly string[]): string {
  const sorted = names.toSorted(byName);
  return names.length > mostNames ? formatFirst(sorted, mostNames) : formatList(sorted);
}

/** @returns `w1 wrongly believed for 5.4 s that it held a permit of /llm/gate`. */
function beliefClause(gate: Gate, belief: FalseBelief): string {
  const deed = gate.kind === 'election' ? 'was the leader of' : 'held';
  return `${belief.who} wrongly believed for ${lengthOf(belief)} that it ${deed} ${permitOf(gate)}`;
}

/** @returns `w2 and w3 each held a permit`. */
export function tellHolders(kind: Gate['kind'], names: readonly string[]): string {
  return `${listOf(names)} ${names.length > 1 ? 'each ' : ''}${gateWords(kind).held}`;
}

/** Names the process, how long its belief was false, and everybody who held the gate meanwhile. */
export function tellFalseBelief({ gate, hasAllGrants }: GateAccount, belief: FalseBelief): string {
  const { held } = gateWords(gate.kind);
  const { who, meanwhile, isOverLimit } = belief;
  const names = meanwhile.map((name) => (name === who ? `another part of ${who}` : (name ?? stranger)));
  const nobody = hasAllGrants ? `no other client ${held}` : `no other client is known to have ${held}`;
  const limit =
    gate.kind === 'semaphore' && gate.permits !== undefined && (isOverLimit || hasAllGrants)
      ? `, so the limit of ${gate.permits} was ${isOverLimit ? '' : 'not '}exceeded`
      : '';
  const others = names.length === 0 ? nobody : tellHolders(gate.kind, names) + limit;
  return `${beliefClause(gate, belief)}. Meanwhile, ${others}.`;
}

/** @returns `w1, w2 and w3 claimed the 2 permits of /llm/gate at the same time`. */
function excessClause({ kind, path, permits }: Gate, { beliefs }: Excess, verb = 'claimed'): string {
  const names = [...new Set(beliefs.map(({ who }) => who))].map((name) => {
    const count = beliefs.filter(({ who }) => who === name).length;
    return count === 1 ? name : `${count} parts of ${name}`;
  });
  const what = { lock: path, election: `the lead of ${path}`, semaphore: `the ${permits} permits of ${path}` }[kind];
  return `${listOf(names)} ${verb} ${what} at the same time`;
}

/** Says who claimed the gate at once, and which of them was wrong. @param isNow tells its beginning, as a step of a picture does. */
export function tellExcess(account: GateAccount, excess: Excess, isNow = false): string {
  const culprits = [...new Set(culpritsOf(account, excess).map(({ who }) => who))];
  const [verb, was, were] = isNow ? ['claim', 'is', 'are'] : ['claimed', 'was', 'were'];
  const clause = excessClause(account.gate, excess, verb);
  if (culprits.length === 0) return `${clause}, for ${lengthOf(excess)}. Nothing shows which of them ${was} wrong.`;
  return `${clause}, and ${listOf(culprits)} ${culprits.length > 1 ? were : was} wrong.`;
}

/** @returns what went wrong at a gate, without a full stop; undefined if nothing did. */
export function gateHeadline({ gate, falseBeliefs, excesses }: GateAccount): string | undefined {
  const [belief, excess] = [worstOf(falseBeliefs), longestOf(excesses)];
  return belief ? beliefClause(gate, belief) : excess && excessClause(gate, excess);
}

/** The form in which `--json` has a false belief. @param timeOf writes an instant. */
export function falseBeliefJson<Time>(belief: FalseBelief, timeOf: (atMs: number) => Time) {
  const { who, fromMs, toMs, meanwhile, isOverLimit } = belief;
  return {
    who,
    from: timeOf(fromMs),
    to: timeOf(toMs),
    durationMs: Math.round(toMs - fromMs),
    isAtLeast: isPartial(belief),
    meanwhile: meanwhile.map((name) => name ?? null),
    isOverLimit,
  };
}
