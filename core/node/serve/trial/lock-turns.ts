/** Follows who holds one lock during a trial, and who has lost it. */
import { tellHolders } from '../../../analysis/check/gate-story.ts';
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import { formatList } from '../../../text/sentence.ts';
import type { CheckCoverage } from './check-coverage.ts';
import type { Exposure } from './exposure.ts';
import type { Journal } from './journal.ts';
import type { TransactionObserver } from './transaction-observer.ts';

interface TurnsContext {
  observer: TransactionObserver;
  journal: Journal;
  coverage?: Pick<CheckCoverage, 'onHeld' | 'onHandover'>;
  exposure: Exposure;
}

/** @returns how a holder lost its lock. */
export function describeLoss(session: string, { endOf }: TransactionObserver): string {
  return endOf(session) === 'expired' ? 'its session expired' : 'its znode was deleted';
}

/** @returns `the lock`, or `its permit`. */
export function ownShareOf(lock: string, { incidentAt }: TransactionObserver): string {
  return incidentAt(lock)?.purpose === 'semaphore' ? 'its permit' : 'the lock';
}

/** @returns `while ana held it`, or `while ana and bo each held a permit`. */
export function whileHeldBy(holders: readonly Ephemeral[], nameOf: (session: string) => string): string {
  const names = [...new Set(holders.map(({ session }) => nameOf(session)))];
  if (holders[0]?.kind !== 'lease') return `while ${formatList(names) || 'nobody'} held it`;
  return `while ${tellHolders('semaphore', names)}`;
}

/** Ends the description of a write, or a request, by a holder of the lock's read side. */
export const underReadLock = "while it held only a read lock, which doesn't exclude other readers";

export type LockTurns = ReturnType<typeof lockTurns>;

export type NamedTurns = [lock: string, turns: LockTurns];

/** @param held the znodes of those who hold it already. */
export function lockTurns(lock: string, held: readonly Ephemeral[], context: TurnsContext) {
  const { observer, journal, coverage, exposure } = context;
  const turns = new Map<string, number>();
  /** Sessions that were opened after a holder's session expired, with that holder's turn. */
  const reconnected = new Map<string, number>();
  let holders = held;
  let turn = 0;
  let lostTurn: number | undefined;
  /** For each holder's session that expired, how many sessions had been opened by then. */
  const lost = new Map<string, number>();
  /** The holders that did not give the lock up themselves. */
  const ousted = new Set<string>();

  function acquire({ session }: Ephemeral): void {
    turns.set(session, ++turn);
    exposure.onHeld(lock, (other) => observer.nameOf(other) === observer.nameOf(session));
    coverage?.onHeld(lock, session);
    journal.add({ type: 'acquired', session, path: lock });
  }

  /** For a session without a name: the named holder whose session expired just before it opened, unless that one is back elsewhere. */
  function likelyNameOf(session: string): string | undefined {
    const { sessions, nameOf, isNamed, sessionOf } = observer;
    const [only, ...others] = [...lost]
      .filter(([, opened]) => sessions()[opened] === session)
      .map(([holder]) => holder);
    if (only === undefined || others.length > 0 || isNamed(session) || !isNamed(only)) return undefined;
    return sessionOf(nameOf(only)) === only ? nameOf(only) : undefined;
  }

  held.forEach(acquire);
  return {
    /** Call it with each transaction, after the observer has seen it. */
    onTransaction({ header: { session, timeMs }, txn, asker }: Proposal): void {
      if (txn.type === 'createSession' && lostTurn !== undefined) reconnected.set(session, lostTurn);
      // No other transaction changes the holders.
      if (!['create', 'delete', 'closeSession', 'multi'].includes(txn.type)) return;
      const before = holders;
      holders = observer.holdingsOf(lock);
      const arrived = holders.filter(({ path }) => !before.some((ephemeral) => ephemeral.path === path));
      const left = before.filter(({ path }) => !holders.some((ephemeral) => ephemeral.path === path));
      arrived.forEach(acquire);
      if (arrived.length + left.length > 0) coverage?.onHandover();
      const hasExpired = txn.type === 'closeSession' && !asker;
      for (const holder of left) {
        if (!hasExpired && holder.session === session) {
          exposure.onRelease(lock, session, holder.heldFromMs ?? timeMs);
          continue;
        }
        ousted.add(holder.session);
        observer.lostLocks.add(lock);
        exposure.onLoss(lock, holder.session, timeMs);
      }
      if (!hasExpired || !before.some((ephemeral) => ephemeral.session === session)) return;
      lostTurn = turns.get(session);
      lost.set(session, observer.sessions().length);
    },
    likelyNameOf,
    nameWithGuess(session: string): string {
      const earlier = likelyNameOf(session);
      return observer.nameOf(session) + (earlier === undefined ? '' : ` (probably ${earlier}, on a new session)`);
    },
    /** @returns the session in which this client lost the lock, if it has. */
    lostBy: (session: string): string | undefined =>
      [...ousted].findLast(
        (holder) =>
          observer.nameOf(holder) === observer.nameOf(session) || observer.successorsOf(holder).includes(session),
      ),
    /** The sessions that have lost it, in order. */
    losers: (): string[] => [...ousted],
    /** The znodes of the current holders. */
    holders: () => holders,
    /**
     * The number of this client's last turn with the lock; undefined if it never held it.
     *
     * Limitation: a client whose session expired may come back without a name, so any client that connects later is taken for it.
     */
    turnOf(session: string): number | undefined {
      const name = observer.nameOf(session);
      const own = [...turns].filter(([holder]) => observer.nameOf(holder) === name).map(([, at]) => at);
      return own.length > 0 ? Math.max(...own) : reconnected.get(session);
    },
  };
}
