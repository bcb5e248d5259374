import type { Finding } from '../../../analysis/check/verdict.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { Txn } from '../../../simulator/sim/tree/txn.ts';
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import { isCuratorWriter } from '../../../incidents/znode-paths.ts';
import { checkCoverage, type CheckCoverage, type CheckPaths } from './check-coverage.ts';
import type { CuratorReader } from './curator-readers.ts';
import type { Journal } from './journal.ts';
import { checkPattern, fillPattern, isAtOrBelow, matchPath, starsIn } from './path-pattern.ts';
import { type TransactionObserver, type ChangeTxn, partsOf, znodeChangesIn } from './transaction-observer.ts';

/** A write without the lock, or without having it to oneself. */
export interface Violation {
  atMs: number;
  zxid: number;
  path: string;
  lock: string;
  session: string;
  /** The session that held the lock. With `isOver`, the later holder whose write was overwritten. */
  holder: string;
  isOver: boolean;
  /** Set if nobody held the lock, but the writer had lost it. `holder` is then the session that lost it. */
  isAfterLoss?: true;
  /** Set if the writer did hold the lock, but one of these readers held it too after a downgrade. */
  readers?: readonly CuratorReader[];
}

/** A reader may show only after the write that it was waiting. */
function confirmed(suspects: readonly Violation[]): Violation[] {
  return suspects.flatMap((suspect) => {
    if (!suspect.readers) return suspect;
    const reader = suspect.readers.find(({ seemsToWait }) => !seemsToWait);
    return reader ? { ...suspect, holder: reader.session } : [];
  });
}

function unclearDowngrade(suspects: readonly Violation[], { nameOf }: TransactionObserver): string | undefined {
  const reader = suspects.flatMap(({ readers = [] }) => readers).find(({ hasCompany }) => hasCompany);
  return (
    reader &&
    `Several threads of ${nameOf(reader.session)} were in line, so the check can't tell whether one had downgraded to a read lock, which is unsafe before Curator 5.5`
  );
}

interface ClaimContext {
  observer: TransactionObserver;
  journal: Journal;
  /** All the checks of the run. */
  checks: readonly CheckPaths[];
  /** Whether tests take turns with the ensemble. A single backend has no rival, so any write after losing the lock counts. */
  isShared: boolean;
}

interface GuardContext extends ClaimContext {
  suspects: Violation[];
  coverage: CheckCoverage;
}

export type LockClaim = ReturnType<typeof lockClaim>;

/** @param claim such as `/report under /lock`. @throws {RangeError} if it has another form. */
export function readClaim(claim: string): CheckPaths {
  const [, path, lock] = /^(\/\S*) under (\/\S+)$/.exec(claim.trim()) ?? [];
  if (path === undefined || lock === undefined)
    throw new RangeError(`"${claim}" is not a claim; try "/report under /lock"`);
  [path, lock].forEach(checkPattern);
  if (starsIn(lock) > starsIn(path))
    throw new RangeError(
      `"${claim}" doesn't say which lock a write needs; each * of the lock repeats one of the path, as in "/orders/* under /locks/*"`,
    );
  return { path, lock };
}

/**
 * Checks mutual exclusion: no client writes at or below a path while another holds the lock, or overwrites what a later
 * holder wrote. Writes that ZooKeeper makes safe by itself are ignored: those that name the version they replace, and
 * those in one transaction with a check of the holder's znode.
 */
export function lockClaim(check: CheckPaths, context: ClaimContext) {
  const { path, lock } = check;
  const { observer, isShared } = context;
  const coverage = checkCoverage(check, context.checks, observer);
  const suspects: Violation[] = [];
  /** One for each lock that fits the pattern. */
  const guards = new Map<string, LockGuard>();
  const newGuard = (name: string, held: readonly Ephemeral[] = []): LockGuard =>
    lockGuard(name, held, { ...context, suspects, coverage });
  for (const name of observer.locksLike(lock)) guards.set(name, newGuard(name, observer.holdingsOf(name)));

  /** @returns the locks that a transaction may pass on, or needs. */
  function locksIn(txn: Txn): string[] {
    if (starsIn(lock) === 0) return [lock];
    if (txn.type === 'createSession') return [...guards.keys()];
    const paths = txn.type === 'closeSession' ? txn.paths : znodeChangesIn(txn).map((change) => change.path);
    // Clients of kazoo's semaphore queue beside it.
    return paths.flatMap((at) => lockNeededFor(at) ?? matchPath(lock, at.replace('-__lock__/', '/'))?.root ?? []);
  }

  function lockNeededFor(written: string): string | undefined {
    const match = matchPath(path, written);
    // Queueing for a lock below the path doesn't count as writing there.
    return match && !isAtOrBelow(written, lock) ? fillPattern(lock, match.items) : undefined;
  }

  function unusedPath(): string | undefined {
    const all = [...guards].map(([name, { use }]) => ({ name, ...use }));
    if (!all.some(({ isHeld }) => isHeld)) return lock;
    const written = all.filter(({ isWritten }) => isWritten);
    return written.some(({ isHeld }) => isHeld) ? undefined : (written[0]?.name ?? path);
  }

  return {
    lock,
    path,
    get violations(): Violation[] {
      return confirmed(suspects);
    },
    lockNeededFor,
    gap: coverage.gap,
    statement: `nobody writes ${path} ${isShared ? 'after losing the lock, ' : ''}while another client holds ${lock}, or over what a later holder wrote`,
    /** Call it with each transaction, after the observer has seen it. */
    onTransaction(proposal: Proposal): void {
      for (const name of new Set(locksIn(proposal.txn))) {
        if (!guards.has(name)) guards.set(name, newGuard(name));
        const changes = znodeChangesIn(proposal.txn).filter((change) => lockNeededFor(change.path) === name);
        guards.get(name)!.onTransaction(proposal, changes);
      }
      const { session } = proposal.header;
      const others = znodeChangesIn(proposal.txn).filter((change) => coverage.isUncheckedData(change));
      if (others.length > 0 && [...guards.values()].some((guard) => guard.isHeldBy(session)))
        for (const change of others) coverage.onWriteElsewhere(session, change.path);
    },
    finding(): Finding & { unused?: string; note?: string } {
      const violations = confirmed(suspects);
      const [first] = violations;
      if (first) {
        const count = violations.length === 1 ? 'one write' : `${violations.length} writes, the first`;
        const item = starsIn(path) === 0 ? '' : ` to ${matchPath(path, first.path)!.root} without ${first.lock},`;
        return { verdict: 'broken', why: `${count}${item} by ${guards.get(first.lock)!.describe(first)}` };
      }
      const notes = [...[...guards.values()].map(({ use }) => use.note), unclearDowngrade(suspects, observer)];
      const [noted] = notes.flatMap((note) => (note ? { note } : []));
      if ([...guards.values()].some(({ use }) => use.isWrittenByHolder)) return { verdict: 'holds', ...noted };
      if (isShared && coverage.hasChangedHands() && !coverage.gap()) return { verdict: 'holds', ...noted };
      const unused = isShared ? coverage.gap()?.unused : unusedPath();
      return { verdict: 'unknown', why: `no holder of ${lock} wrote ${path}`, ...(unused && { unused }), ...noted };
    },
  };
}

type LockGuard = ReturnType<typeof lockGuard>;

/** Judges the writes that need one lock, and adds to `suspects`. @param held the znodes of those who hold it already. */
function lockGuard(lock: string, held: readonly Ephemeral[], context: GuardContext) {
  const { observer, suspects, coverage, isShared } = context;
  const turns = lockTurns(lock, held, context);
  /** For each path, the last holder that wrote it, and that holder's turn. */
  const written = new Map<string, { holder: string; turn: number }>();
  const use = { isHeld: held.length > 0, isWritten: false, isWrittenByHolder: false, note: '' };

  /** @returns the later holder whose write a change without the lock overwrites, if any. */
  function overwrittenBy(session: string, { type, path: at }: ChangeTxn) {
    const last = written.get(at);
    if (type !== 'setData' || !last || (turns.turnOf(session) ?? Infinity) >= last.turn) return undefined;
    return { holder: last.holder, isOver: true, path: at };
  }

  function afterLoss(session: string, changes: readonly ChangeTxn[]) {
    const write = changes.find(({ type }) => type !== 'delete');
    const holder = isShared ? turns.lostBy(session) : undefined;
    return write && holder ? ({ holder, isOver: false, isAfterLoss: true, path: write.path } as const) : undefined;
  }

  /** A lock that outlives tests is taken again in the background, so the work that lost it may never notice. */
  function noteReelection(session: string, { path }: ChangeTxn): void {
    if (held.length === 0 || turns.lostBy(session) === undefined) return;
    use.note ||= `${observer.nameOf(session)} lost ${lock}, took it again and wrote ${path}. The check can't tell whether that work began before the loss; to test that, add a standby`;
  }

  function readersBeside({ path, session }: Ephemeral): CuratorReader[] {
    return isCuratorWriter(path)
      ? observer.possibleDowngrades(lock).filter((reader) => reader.session !== session)
      : [];
  }

  return {
    use,
    isHeldBy: (session: string): boolean => turns.holders().some((holder) => holder.session === session),
    /** @param changes those of the transaction that need this lock. */
    onTransaction(proposal: Proposal, changes: readonly ChangeTxn[]): void {
      const { txn, namesVersions } = proposal;
      const { session, zxid, timeMs: atMs } = proposal.header;
      const before = turns.holders();
      turns.onTransaction(proposal);
      if (turns.holders().length > 0) use.isHeld = true;
      if (changes.length === 0) return;
      use.isWritten = true;
      // One transaction may write and release, or acquire and write.
      const own = [...before, ...turns.holders()].find((ephemeral) => ephemeral.session === session);
      const holder = own ?? before.find((ephemeral) => checksIn(txn).includes(ephemeral.path));
      if (holder) {
        use.isWrittenByHolder = true;
        const turn = turns.turnOf(holder.session)!;
        for (const change of changes) written.set(change.path, { holder: holder.session, turn });
        const isFenced = namesVersions || checksIn(txn).includes(holder.path);
        if (!isFenced) noteReelection(session, changes[0]!);
        const readers = isFenced ? [] : readersBeside(holder);
        if (readers[0])
          suspects.push({
            atMs,
            zxid,
            session,
            lock,
            path: changes[0]!.path,
            holder: readers[0].session,
            isOver: false,
            readers,
          });
      } else if (!namesVersions) {
        const [other] = before;
        const wrong = other
          ? { holder: other.session, isOver: false, path: changes[0]!.path }
          : (changes.map((change) => overwrittenBy(session, change)).find((found) => found) ??
            afterLoss(session, changes));
        if (wrong) suspects.push({ atMs, zxid, session, lock, ...wrong });
      }
      if (!holder) for (const change of changes) coverage.onUnlockedWrite(session, lock, change);
      const notesCreates = isShared && !holder && !observer.isGuest(session);
      const update = changes.find(({ type }) => type === 'setData' || (type === 'create' && notesCreates));
      const reason = namesVersions ? 'it named a version, though one read too late fences nothing' : 'nobody held it';
      if (!holder && use.isHeld && update)
        use.note ||= `${observer.nameOf(session)} wrote ${update.path} without ${lock}, which is allowed because ${reason}`;
      for (const { type, path: at } of changes) if (type === 'delete') written.delete(at);
    },
    /** @returns who wrote, and why that was wrong. */
    describe({ session, holder: holding, isOver, isAfterLoss, readers }: Violation): string {
      const [who, holder] = [observer.nameOf(session), observer.nameOf(holding)];
      const during = who === holder ? 'while another session of that name held it' : `while ${holder} held it`;
      const how = isOver ? `over that of ${holder}, who had held it later` : during;
      const earlier = turns.likelyNameOf(session);
      const guess = earlier === undefined ? '' : ` (probably ${earlier}, on a new session)`;
      const loss = observer.endOf(holding) === 'expired' ? 'its session expired' : 'its znode was deleted';
      if (isAfterLoss) return `${who}${guess} after it had lost the lock (${loss})`;
      const cause = readers ? ' as a reader, after a downgrade that is unsafe before Curator 5.5' : '';
      return `${who}${guess} ${how}${cause}`;
    },
  };
}

/** @returns the znodes that must exist for the transaction to succeed. */
function checksIn(txn: Txn): string[] {
  return partsOf(txn).flatMap((part) => (part.type === 'check' ? [part.path] : []));
}

function lockTurns(lock: string, held: readonly Ephemeral[], { observer, journal, coverage }: GuardContext) {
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
    coverage.onHeld(lock, session);
    journal.add({ type: 'acquired', session, path: lock });
  }

  held.forEach(acquire);
  return {
    /** Call it with each transaction, after the observer has seen it. */
    onTransaction({ header: { session }, txn, asker }: Proposal): void {
      if (txn.type === 'createSession' && lostTurn !== undefined) reconnected.set(session, lostTurn);
      // No other transaction changes the holders.
      if (!['create', 'delete', 'closeSession', 'multi'].includes(txn.type)) return;
      const before = holders;
      holders = observer.holdingsOf(lock);
      const arrived = holders.filter(({ path }) => !before.some((ephemeral) => ephemeral.path === path));
      const left = before.filter(({ path }) => !holders.some((ephemeral) => ephemeral.path === path));
      arrived.forEach(acquire);
      if (arrived.length + left.length > 0) coverage.onHandover();
      const hasExpired = txn.type === 'closeSession' && !asker;
      for (const holder of left.filter((ephemeral) => hasExpired || ephemeral.session !== session)) {
        ousted.add(holder.session);
        observer.lostLocks.add(lock);
      }
      if (!hasExpired || !before.some((ephemeral) => ephemeral.session === session)) return;
      lostTurn = turns.get(session);
      lost.set(session, observer.sessions().length);
    },
    /** For a session without a name: the named holder whose session expired just before it opened, unless that one is back elsewhere. */
    likelyNameOf(session: string): string | undefined {
      const { sessions, nameOf, isNamed, sessionOf } = observer;
      const [only, ...others] = [...lost]
        .filter(([, opened]) => sessions()[opened] === session)
        .map(([holder]) => holder);
      if (only === undefined || others.length > 0 || isNamed(session) || !isNamed(only)) return undefined;
      return sessionOf(nameOf(only)) === only ? nameOf(only) : undefined;
    },
    /** @returns the session in which this client lost the lock, if it has. */
    lostBy: (session: string): string | undefined =>
      [...ousted].findLast(
        (holder) =>
          observer.nameOf(holder) === observer.nameOf(session) || observer.successorsOf(holder).includes(session),
      ),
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
