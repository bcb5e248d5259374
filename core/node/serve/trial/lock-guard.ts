/** Judges the writes to znodes that need one lock. */
import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import { isCuratorWriter } from '../../../incidents/znode-paths.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { Txn } from '../../../simulator/sim/tree/txn.ts';
import type { Gap } from '../../../text/verdict.ts';
import type { MultiOp } from '../../../zk/messages.ts';
import type { CheckCoverage } from './check-coverage.ts';
import type { ClaimContext, Violation } from './claim.ts';
import type { Exposure } from './exposure.ts';
import { lockTurns, type LockTurns } from './lock-turns.ts';
import { partsOf, type ChangeTxn } from './transaction-observer.ts';

interface GuardContext extends ClaimContext {
  /** The check's. */
  path: string;
  suspects: Violation[];
  coverage: CheckCoverage;
  exposure: Exposure;
}

interface LockUse {
  isHeld: boolean;
  isWritten: boolean;
  gap?: Gap | undefined;
  caveat?: string;
}

type Wrong = Pick<Violation, 'kind' | 'holder' | 'path' | 'readers'>;

export interface LockGuard {
  use: Readonly<LockUse>;
  turns: LockTurns;
  isHeldBy: (session: string) => boolean;
  /** Whether the session's client holds the lock, or has lost it. */
  isOrWasHeldBy: (session: string) => boolean;
  onRead: (session: string, path: string) => void;
  onRejected: (proposal: Proposal, write: MultiOp) => void;
  /** @param changes those of the transaction that need this lock. */
  onTransaction: (proposal: Proposal, changes: readonly ChangeTxn[]) => void;
}

/** What a guard remembers about the znodes that its lock protects. */
interface GuardState extends GuardContext {
  lock: string;
  use: LockUse;
  turns: LockTurns;
  /** For each path, the last holder that wrote it, and that holder's turn. */
  written: Map<string, { holder: string; turn: number }>;
  /** For each client and path, the turn after which the client last read that path without the lock. */
  lateReads: Map<string, number>;
}

/** Adds the writes without the lock to `suspects`. @param held the znodes of those who hold it already. */
export function lockGuard(lock: string, held: readonly Ephemeral[], context: GuardContext): LockGuard {
  const { observer, suspects, exposure } = context;
  const turns = lockTurns(lock, held, context);
  const use: LockUse = { isHeld: held.length > 0, isWritten: false };
  const state: GuardState = { ...context, lock, use, turns, written: new Map(), lateReads: new Map() };
  let isRootCreatedByHolder = false;
  const isHeldBy = (session: string): boolean => turns.holders().some((holder) => holder.session === session);

  function onHoldersWrite(holder: Ephemeral, proposal: Proposal, changes: readonly ChangeTxn[]): Wrong | undefined {
    const { session } = proposal.header;
    const { path } = changes[0]!;
    // Not even a fenced write is allowed, because the other readers rely on the data staying as it is.
    if (holder.kind === 'shared') return { kind: 'under-read-lock', path };
    exposure.onWork();
    isRootCreatedByHolder ||= changes.some((change) => change.type === 'create' && change.path === context.path);
    const turn = turns.turnOf(holder.session)!;
    for (const change of changes) state.written.set(change.path, { holder: holder.session, turn });
    if (proposal.namesVersions || checksIn(proposal.txn).includes(holder.path)) return undefined;
    // A lock that outlives tests is taken again in the background, so the work that lost it may never notice.
    if (held.length > 0 && turns.lostBy(session) !== undefined)
      use.caveat ??= `${observer.nameOf(session)} lost ${lock}, took it again and wrote ${path}. The check can't tell whether that work began before the loss; to test that, add a standby.`;
    const downgrades = isCuratorWriter(holder.path) ? observer.possibleDowngrades(lock) : [];
    const readers = downgrades.filter((reader) => reader.session !== holder.session);
    return readers[0] && { kind: 'beside-holder', holder: readers[0].session, path, readers };
  }

  return {
    use,
    turns,
    isHeldBy,
    isOrWasHeldBy: (session) => isHeldBy(session) || turns.lostBy(session) !== undefined,
    onRead(session, path) {
      const turn = turns.turnOf(session);
      if (turn !== undefined && !isHeldBy(session)) state.lateReads.set(readKey(session, path, state), turn);
    },
    onRejected(proposal, write) {
      exposure.onActivity();
      // Many programs create an empty parent whenever they connect, and ignore the error.
      const isSetup = write.path === context.path && !isRootCreatedByHolder && isEmptyCreate(write);
      if (!isSetup) use.gap ??= luckyFailure(proposal, write, lock, turns);
    },
    onTransaction(proposal, changes) {
      const { session, zxid, timeMs: atMs } = proposal.header;
      const before = turns.holders();
      turns.onTransaction(proposal);
      if (turns.holders().length > 0) use.isHeld = true;
      if (changes.length === 0) return;
      use.isWritten = true;
      exposure.onActivity();
      // One transaction may write and release, or acquire and write.
      const own = [...before, ...turns.holders()].filter((ephemeral) => ephemeral.session === session);
      const entries = [...own, ...before.filter((ephemeral) => checksIn(proposal.txn).includes(ephemeral.path))];
      // A writer may hold the read lock too.
      const holder = entries.find(({ kind }) => kind !== 'shared') ?? entries[0];
      const wrong = holder
        ? onHoldersWrite(holder, proposal, changes)
        : onUnlockedWrite(proposal, changes, before[0]?.session, state);
      if (wrong)
        suspects.push({
          atMs,
          zxid,
          session,
          lock,
          holders: before,
          likelyName: turns.likelyNameOf(session),
          ...wrong,
        });
      for (const { type, path } of changes) if (type === 'delete') state.written.delete(path);
    },
  };
}

function readKey(session: string, path: string, { observer }: GuardState): string {
  return `${observer.nameOf(session)}\n${path}`;
}

/** @param rival the session that holds the lock meanwhile, if any. @returns what is wrong with the write, if anything. */
function onUnlockedWrite(
  { header: { session }, namesVersions }: Proposal,
  changes: readonly ChangeTxn[],
  rival: string | undefined,
  state: GuardState,
): Wrong | undefined {
  const { lock, use, turns, written, observer } = state;
  const turn = turns.turnOf(session);
  const loser = turns.lostBy(session);
  // A test may clean up while the lock is free, but not with a client that has lost it.
  const mayDelete = rival === undefined && loser === undefined;
  const updates = changes.filter(({ type }) => type !== 'delete' || !mayDelete);
  const overwriting = updates.find(
    ({ type, path }) => type !== 'create' && (written.get(path)?.turn ?? 0) > (turn ?? Infinity),
  );
  // A version fences a write only if it was read under the lock, and so before any later holder's write.
  if (namesVersions && turn !== undefined && !overwriting) {
    state.exposure.onWork();
    const reread = changes.find(({ path }) => state.lateReads.get(readKey(session, path, state)) === turn);
    if (reread)
      use.gap ??= luckyWrite(
        `${turns.nameWithGuess(session)} read ${reread.path} without ${lock}, and then wrote it with a version. A version that is read so late would not stop it from overwriting the next holder.`,
      );
    return undefined;
  }
  for (const change of changes) state.coverage.onUnlockedWrite(session, lock, change);
  if (overwriting && (namesVersions || rival === undefined))
    return { kind: 'over-later-holder', holder: written.get(overwriting.path)!.holder, path: overwriting.path };
  if (rival !== undefined) return { kind: 'beside-holder', holder: rival, path: changes[0]!.path };
  if (updates[0] && loser !== undefined) return { kind: 'after-loss', holder: loser, path: updates[0].path };
  // A test may prepare data before the lock's first use, or beside a running backend with a client of its own.
  if (!use.isHeld || (observer.isGuest(session) && turn === undefined)) return undefined;
  const update = updates.find((change) => !(change.type === 'create' && change.path === state.path && !change.data));
  return update && { kind: 'lock-free', path: update.path };
}

const verbOf = ({ op }: MultiOp): string => (op === 'setData' ? 'write' : op === 'delete' ? op : 'create');

const isEmptyCreate = (write: MultiOp): boolean => verbOf(write) === 'create' && !('data' in write && write.data);

function luckyWrite(says: string): Gap {
  return {
    code: 'saved-by-timing',
    says,
    advice: "Make the app stop when it loses the lock, or write in a transaction that checks the lock's znode.",
  };
}

/** @returns a gap if a rejected write had no lock. Whether it succeeds depends on who comes first. */
function luckyFailure(
  { header: { session }, txn }: Proposal,
  write: MultiOp,
  lock: string,
  turns: LockTurns,
): Gap | undefined {
  const holders = turns.holders();
  const hasRival = holders.length > 0 && verbOf(write) !== 'create';
  if (holders.some((holder) => holder.session === session)) return undefined;
  if (turns.lostBy(session) === undefined && !hasRival) return undefined;
  const [error] = partsOf(txn).flatMap((part) => (part.type === 'error' && part.error) || []);
  const attempt = `${verbOf(write)} ${write.path} without ${lock}`;
  return luckyWrite(
    `${turns.nameWithGuess(session)} tried to ${attempt}, and only ${error} stopped it. With other timing, the write would succeed.`,
  );
}

/** @returns the znodes that must exist for the transaction to succeed. */
function checksIn(txn: Txn): string[] {
  return partsOf(txn).flatMap((part) => (part.type === 'check' ? [part.path] : []));
}
