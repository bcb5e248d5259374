import type { Finding } from '../../../check/verdict.ts';
import type { Proposal } from '../../../sim/changes/proposal.ts';
import type { Txn } from '../../../sim/tree/txn.ts';
import type { Ephemeral } from '../../../incident/ephemeral.ts';
import { type TransactionObserver, isWithin } from './transaction-observer.ts';

/** A write that somebody made without the lock. */
export interface Intrusion {
  atMs: number;
  session: string;
  /** Who held the lock; or, if it `isOver` theirs, who had held it later than the writer. */
  holder: string;
  isOver: boolean;
}

/**
 * Mutual exclusion, as far as it shows: nobody writes at or below a path while another client holds the lock, or over what somebody
 * has written who held it later. ZooKeeper makes some writes safe by itself, and they count for nothing: those that name the version
 * which they replace, and those in one transaction with a check of the holder's znode.
 */
export interface Guard {
  lock: string;
  path: string;
  statement: string;
  /** Call it with each transaction, once the witness has seen it. */
  look(proposal: Proposal): void;
  finding(): Finding;
  intrusions: readonly Intrusion[];
}

/** @param claim such as `/report under /lock`. @throws {RangeError} for any other. */
export function readClaim(claim: string): Pick<Guard, 'path' | 'lock'> {
  const [, path, lock] = /^(\/\S*) under (\/\S+)$/.exec(claim.trim()) ?? [];
  if (path === undefined || lock === undefined)
    throw new RangeError(`"${claim}" is not a claim; try "/report under /lock"`);
  return { path, lock };
}

/** @throws {RangeError} for what is not a claim. */
export function guard(claim: string, seen: TransactionObserver): Guard {
  const { path, lock } = readClaim(claim);
  const turns = lockTurns(lock, seen);
  const intrusions: Intrusion[] = [];
  /** By path, who wrote last under the lock, and when they had got it. */
  const written = new Map<string, { holder: string; turn: number }>();
  let allowed = 0;

  // To queue for a lock below the path is not to write there.
  const isGuarded = (change: Change) => isWithin(change.path, path) && !isWithin(change.path, lock);

  /** @returns who is wronged by a change without the lock, if anybody is. */
  function wronged(session: string, { type, path: at }: Change): Pick<Intrusion, 'holder' | 'isOver'> | undefined {
    const last = written.get(at);
    if (type !== 'setData' || !last || (turns.turnOf(session) ?? Infinity) >= last.turn) return undefined;
    return { holder: last.holder, isOver: true };
  }

  return {
    lock,
    path,
    intrusions,
    statement: `nobody writes ${path} while another client holds ${lock}, or over what a later holder wrote`,
    look(proposal) {
      const { txn, namesVersions } = proposal;
      const { session, timeMs: atMs } = proposal.header;
      const before = turns.holders();
      turns.look(proposal);
      const changes = changesIn(txn).filter(isGuarded);
      if (changes.length === 0) return;
      // One transaction may write and let go, or get the lock and write.
      const own = [...before, ...turns.holders()].find((ephemeral) => ephemeral.session === session);
      const holder = own ?? before.find((ephemeral) => checksIn(txn).includes(ephemeral.path));
      if (holder) {
        allowed++;
        const turn = turns.turnOf(holder.session)!;
        for (const change of changes) written.set(change.path, { holder: holder.session, turn });
      } else if (!namesVersions) {
        const [other] = before;
        const wrong = other
          ? { holder: other.session, isOver: false }
          : changes.map((change) => wronged(session, change)).find((found) => found);
        if (wrong) intrusions.push({ atMs, session, ...wrong });
      }
      for (const { type, path: at } of changes) if (type === 'delete') written.delete(at);
    },
    finding() {
      const [first] = intrusions;
      if (!first && allowed === 0) return { verdict: 'unknown', why: `no holder of ${lock} wrote ${path}` };
      if (!first) return { verdict: 'holds' };
      const count = intrusions.length === 1 ? 'one write' : `${intrusions.length} writes, the first`;
      const [who, holder] = [seen.nameOf(first.session), seen.nameOf(first.holder)];
      const during = who === holder ? 'while another session of that name held it' : `while ${holder} held it`;
      const how = first.isOver ? `over that of ${holder}, who had held it later` : during;
      return { verdict: 'broken', why: `${count} by ${who} ${how}` };
    },
  };
}

type Change = Extract<Txn, { type: 'create' | 'delete' | 'setData' }>;

function partsOf(txn: Txn): readonly Txn[] {
  return txn.type === 'multi' ? txn.parts : [txn];
}

function changesIn(txn: Txn): Change[] {
  return partsOf(txn).filter((part): part is Change => ['create', 'delete', 'setData'].includes(part.type));
}

/** @returns the paths of znodes that have to be there for it to be done. */
function checksIn(txn: Txn): string[] {
  return partsOf(txn).flatMap((part) => (part.type === 'check' ? [part.path] : []));
}

function lockTurns(lock: string, seen: TransactionObserver) {
  const turns = new Map<string, number>();
  /** Who connected after a holder had lost its session, and that one's turn. */
  const comers = new Map<string, number>();
  let holders: readonly Ephemeral[] = [];
  let turn = 0;
  let lostTurn: number | undefined;

  return {
    /** Call it with each transaction, once the witness has seen it. */
    look({ header: { session }, txn, asker }: Proposal): void {
      if (txn.type === 'createSession' && lostTurn !== undefined) comers.set(session, lostTurn);
      // Nothing else changes who holds.
      if (!['create', 'delete', 'closeSession', 'multi'].includes(txn.type)) return;
      const before = holders;
      holders = seen.holdingsOf(lock);
      for (const { path, session: holder } of holders)
        if (!before.some((ephemeral) => ephemeral.path === path)) turns.set(holder, ++turn);
      const hasExpired = txn.type === 'closeSession' && !asker;
      if (hasExpired && before.some((ephemeral) => ephemeral.session === session)) lostTurn = turns.get(session);
    },
    /** The znodes of those who hold it at this moment. */
    holders: () => holders,
    /**
     * When this client held the lock last: the later, the greater. Undefined if it never did. A client that lost the lock with its
     * session may come back on another and say no name: any client that connects after that is taken for them.
     */
    turnOf(session: string): number | undefined {
      const name = seen.nameOf(session);
      const own = [...turns].filter(([one]) => seen.nameOf(one) === name).map(([, at]) => at);
      return own.length > 0 ? Math.max(...own) : comers.get(session);
    },
  };
}
