/** What an incident's files show of a gate, as evidence for its account. */
import { accountOf, byTime, type FalseBelief, type Gate, type GateAccount } from '../analysis/facts/gate/account.ts';
import type { Aftermath } from './aftermath.ts';
import type { EphemeralHolding, Incident } from './incident.ts';
import type { NameOf } from './names.ts';

function gateOf({ path, purpose, queue }: Incident): Gate {
  if (purpose !== 'semaphore') return { path, kind: purpose === 'election' ? 'election' : 'lock', permits: 1 };
  // Only our own semaphores have their size in the names of their znodes.
  const sizes = queue.ephemerals.flatMap(({ leases }) => leases ?? []);
  const permits = sizes.length > 0 ? sizes.reduce((a, b) => Math.max(a, b)) : undefined;
  return { path, kind: permits === 1 ? 'lock' : 'semaphore', permits };
}

/** A lock of one znode has the same path in every turn. */
const keyOf = ({ ephemeral, fromMs }: EphemeralHolding): string => `${ephemeral.path} ${fromMs}`;

/** @param losses the lost holdings about which a client's log, trace or late writes tell more, in order. */
export function incidentAccount(
  incident: Incident,
  losses: readonly { lost: EphemeralHolding; aftermath: Aftermath }[],
  nameOf: NameOf,
): GateAccount {
  const claimOf = (holding: EphemeralHolding, toMs: number) => {
    const { session, kind } = holding.ephemeral;
    return byTime({
      who: nameOf(session),
      key: keyOf(holding),
      isShared: kind === 'shared',
      fromMs: holding.fromMs,
      toMs,
    });
  };
  // An entry in a list excludes nobody.
  const beliefs = (incident.purpose === 'list' ? [] : losses).map(({ lost, aftermath }) => ({
    ...claimOf(lost, Math.min(aftermath.believesUntilMs, lost.ephemeral.provenUntilMs ?? Infinity)),
    ...(mayLastLonger(aftermath) && { isTornTo: true as const }),
  }));
  // A client that never learned of its turn held nothing.
  const held = beliefs.length === 0 ? [] : incident.holdings.filter(({ ephemeral }) => ephemeral.hasBelieved !== false);
  const grants = held.map((holding) => ({
    ...claimOf(holding, Math.min(holding.toMs, holding.ephemeral.provenUntilMs ?? Infinity)),
    isEndUndated: holding.ephemeral.endKnownBy !== undefined,
  }));
  return accountOf({ gate: gateOf(incident), grants, beliefs, hasAllGrants: incident.queue.isWhole });
}

function mayLastLonger({ isCutShort, isOpenEnded, maybeAheadMs, work = [], believesUntilMs }: Aftermath): boolean {
  const goesOn = work.some(({ kind, atMs }) => kind === 'mayWrite' && atMs > believesUntilMs);
  return isCutShort === true || isOpenEnded === true || maybeAheadMs !== undefined || goesOn;
}

/** @returns the false belief that followed a loss, if the evidence shows one. */
export function falseBeliefAfter(
  account: GateAccount | undefined,
  lost: EphemeralHolding | undefined,
): FalseBelief | undefined {
  return lost && account?.falseBeliefs.find(({ key }) => key === keyOf(lost));
}
