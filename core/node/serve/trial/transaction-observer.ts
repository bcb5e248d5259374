import type { Ephemeral } from '../../../incidents/ephemeral.ts';
import { EphemeralTracker } from '../../../incidents/ephemeral-tracker.ts';
import { incidentsIn, type Incident } from '../../../incidents/incident.ts';
import type { Proposal } from '../../../simulator/sim/changes/proposal.ts';
import type { Txn } from '../../../simulator/sim/tree/txn.ts';
import type { LoggedChange } from '../../../zk/disk/transaction.ts';
import { fromBase64 } from '../../../zk/base64.ts';
import type { MultiOp, Request } from '../../../zk/messages.ts';
import { announcedName } from '../../wire/client-name.ts';
import { parentOf } from '../../../zk/paths.ts';
import type { SessionTimeouts } from '../client-network.ts';
import { clientRoster } from './client-roster.ts';
import { curatorReaders } from './curator-readers.ts';
import type { Journal } from './journal.ts';
import { pathHistory, recentPaths } from './path-history.ts';
import { fitsPattern, starsIn } from './path-pattern.ts';

export interface LockContender {
  lock: string;
  session: string;
  isHolder: boolean;
}

/** Learns from an ensemble's transactions who its clients are, and which of them holds which lock. */
export type TransactionObserver = ReturnType<typeof transactionObserver>;

export function transactionObserver(journal: Journal, isCutOff: (server: string) => boolean) {
  let log = newTracker();
  let inheritedLocks: readonly string[] = [];
  const paths = pathHistory();
  const refused = new Set<string>();
  const away = new Set<string>();
  const roster = clientRoster();
  const readers = curatorReaders();
  const timeouts = new Map<string, SessionTimeouts>();
  const lastServers = new Map<string, string>();
  const cutOffServers = new Map<string, string>();

  const locks = lockQueries(() => log);

  function end(session: string, how: 'closed' | 'expired'): void {
    const server = lastServers.get(session);
    if (how === 'expired' && server !== undefined && isCutOff(server)) cutOffServers.set(session, server);
    roster.end(session, how);
    journal.add({ type: how, session });
  }

  return {
    ...roster,
    ...locks,
    paths,
    /** The checked locks that a holder has lost, in this test or an earlier one. */
    lostLocks: recentPaths(),
    /** The locks that were already held when the current test began. */
    inheritedLocks: (): readonly string[] => inheritedLocks,
    /** Begins a new test: keeps only the sessions and ephemerals that still exist. */
    restart(nowMs: number): void {
      for (const session of roster.sessions().filter(roster.endOf))
        for (const table of [timeouts, lastServers, cutOffServers, refused, away]) table.delete(session);
      roster.forgetEnded();
      readers.forgetDeleted();
      log = withoutHistory(log, timeouts, nowMs);
      inheritedLocks = locks.heldLocks();
    },
    knowsOfExpiry: (session: string): boolean => refused.has(session),
    /** Whether its client dropped the connection while the session was alive, and has not come back. */
    isAway: (session: string): boolean => away.has(session),
    onRequest(session: string, request: Request): void {
      const name = announcedName(request);
      if (name !== undefined) roster.announce(session, name);
      else paths.onRequest(request);
      readers.onRequest(session, request);
    },
    /** A real ensemble's transactions can't be seen, so its clients' requests stand in for them. */
    onUpstreamRequest(session: string, request: Request): void {
      if (request.op === 'closeSession') end(session, 'closed');
      for (const write of writesIn(request)) {
        const mode = 'mode' in write ? String(write.mode) : '';
        if ('data' in write) roster.learnName(session, write.data, mode.startsWith('ephemeral'));
        const type = write.op === 'setData' || write.op === 'delete' ? write.op : 'create';
        journal.add({ type, session, path: write.path, isSequential: mode.includes('Sequential') });
      }
    },
    onHandshake(session: string, granted: SessionTimeouts, server: string): void {
      away.delete(session);
      if (granted.grantedMs > 0) {
        roster.open(session);
        // A client that reconnects may ask only for what it was granted.
        if (!timeouts.has(session)) timeouts.set(session, granted);
        lastServers.set(session, server);
        journal.add({ type: 'connected', session, server });
      } else if (timeouts.has(session)) {
        roster.end(session, roster.endOf(session) ?? 'expired');
        refused.add(session);
        journal.add({ type: 'refused', session });
      }
    },
    onDisconnected(session: string): void {
      if (roster.endOf(session) !== undefined || !timeouts.has(session)) return;
      roster.depart(session);
      away.add(session);
      journal.add({ type: 'disconnected', session });
    },
    add({ header: { zxid, timeMs: atMs, session }, txn, asker }: Proposal): void {
      if (txn.type === 'createSession') roster.open(session);
      if (txn.type === 'closeSession') end(session, asker ? 'closed' : 'expired');
      for (const change of znodeChangesIn(txn)) {
        const { type, path } = change;
        if (type !== 'delete') roster.learnName(session, change.data, type === 'create' && change.kind === 'ephemeral');
        if (asker) journal.add({ type, session, path, zxid });
      }
      const changes = changesIn(txn);
      for (const change of changes) readers.onChange(session, change);
      log.add({ zxid, atMs, session, byServer: !asker, changes });
    },
    timeoutsOf: (session: string) => timeouts.get(session),
    /** A session's server, if that was cut off from the others when the session expired. */
    cutOffServerOf: (session: string) => cutOffServers.get(session),
    possibleDowngrades: (lock: string) => readers.possibleDowngrades(locks.incidentAt(lock)?.queue.ephemerals ?? []),
    queues: () => log.queues().map(readers.withKnownWaiters),
  };
}

function lockQueries(log: () => EphemeralTracker) {
  const incidents = () => incidentsIn(log().queues());

  /** Limitation: looks at the path of every queue, so a run with thousands of locks slows down. */
  function incidentAt(lock: string): Incident | undefined {
    // A lock of one znode is in its parent's queue, and a semaphore has several queues.
    const parent = parentOf(lock);
    const near = log().queues((path) => path === parent || path.startsWith(lock));
    return incidentsIn(near).find(({ path }) => path === lock);
  }

  /** The znodes of a lock's holders. */
  function holdingsOf(lock: string): Ephemeral[] {
    const held = incidentAt(lock)?.holdings ?? [];
    return held.filter(({ toMs }) => toMs === Infinity).map(({ ephemeral }) => ephemeral);
  }

  function heldLocks(): string[] {
    return incidents()
      .filter(({ purpose, holdings }) => purpose !== 'list' && holdings.some(({ toMs }) => toMs === Infinity))
      .map(({ path }) => path);
  }

  return {
    incidentAt,
    heldLocks,
    /** Everybody who holds a lock or waits for one. */
    contenders: (): LockContender[] =>
      incidents().flatMap(({ path: lock, holdings, queue }) => {
        const held = new Set(holdings.map(({ ephemeral }) => ephemeral.path));
        const present = queue.ephemerals.filter(({ toMs }) => toMs === undefined);
        return present.map(({ session, path }) => ({ lock, session, isHolder: held.has(path) }));
      }),
    /** The session that has waited longest for a lock. */
    nextInLine: (lock: string) =>
      incidentAt(lock)?.queue.ephemerals.find(({ heldFromMs, toMs }) => heldFromMs === undefined && toMs === undefined)
        ?.session,
    /** The paths of the locks and elections that have been used so far. */
    locks: () => incidents().flatMap(({ purpose, path }) => (purpose === 'list' ? [] : [path])),
    locksLike: (pattern: string): string[] =>
      starsIn(pattern) === 0
        ? [pattern]
        : incidents().flatMap(({ path }) => (fitsPattern(path, pattern) ? [path] : [])),
    holdersOf: (lock: string) => holdingsOf(lock).map(({ session }) => session),
    holdingsOf,
  };
}

function newTracker(): EphemeralTracker {
  return new EphemeralTracker({ path: () => true, data: true, most: 1000 });
}

/** @returns a tracker of the ephemerals that still exist, as if they had been created at `atMs`. */
function withoutHistory(
  log: EphemeralTracker,
  timeouts: ReadonlyMap<string, SessionTimeouts>,
  atMs: number,
): EphemeralTracker {
  const ephemerals = log
    .queues()
    .flatMap((queue) => queue.ephemerals.filter(({ toMs }) => toMs === undefined))
    .map(({ path, session, token, data = null }) => ({ path, owner: session, czxid: token, ctimeMs: atMs, data }));
  const sessions = new Map([...timeouts].map(([session, { grantedMs }]) => [session, grantedMs]));
  const fresh = newTracker();
  fresh.addSnapshot({ zxid: Infinity, sessions, ephemerals });
  return fresh;
}

export function partsOf(txn: Txn): readonly Txn[] {
  return txn.type === 'multi' ? txn.parts : [txn];
}

/** @returns the changes of a simulated transaction as a real server would log them. */
function changesIn(txn: Txn): readonly LoggedChange[] {
  switch (txn.type) {
    case 'createSession':
      return [{ type: 'sessionOpened', timeoutMs: txn.timeoutMs }];
    case 'closeSession':
      return [{ type: 'sessionClosed', paths: txn.paths }];
    case 'create': {
      const { path, kind, parentCversion: siblings } = txn;
      const data = txn.data === null ? null : fromBase64(txn.data);
      return [{ type: 'created', path, data, isEphemeral: kind === 'ephemeral', siblings }];
    }
    case 'delete':
      return [{ type: 'deleted', path: txn.path }];
    case 'multi':
      return txn.parts.flatMap(changesIn);
    default:
      return [];
  }
}

export type ChangeTxn = Extract<Txn, { type: 'create' | 'delete' | 'setData' }>;

export function znodeChangesIn(txn: Txn): ChangeTxn[] {
  return partsOf(txn).filter((part): part is ChangeTxn => ['create', 'delete', 'setData'].includes(part.type));
}

/** A sequential znode's path is the one before the server appends its number. */
export function writesIn(request: Request): MultiOp[] {
  const writeOps = ['create', 'create2', 'createTTL', 'setData', 'delete'];
  const parts: Request[] = request.op === 'multi' ? request.ops : [request];
  // On the wire, a path can be null.
  return parts.filter((part): part is MultiOp => writeOps.includes(part.op) && 'path' in part && Boolean(part.path));
}
