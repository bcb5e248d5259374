import { validatePath, baseName } from '../../zk/paths.ts';
import { connect, type ErrorName, Unreachable, type ZooKeeper, ZooKeeperError } from '../client.ts';
import { type Connection, connectionsOf, inspectLock, type LockSnapshot } from '../incident/inspect-lock.ts';
import { explainLogin } from '../wire/explain-login.ts';
import { type ConnectString, hostPort, readOnOption, type ServerAddress } from '../wire/servers.ts';
import { writeErr, writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { checkReachable } from '../wire/reach.ts';
import { withTls } from '../wire/tls.ts';
import { type EnsembleAccess, readAccess } from './ensemble-access.ts';
import { whenToldToStop } from './exit-status.ts';
import type { Options } from './options.ts';
import { waitingFor } from './progress.ts';
import { formatColumns, formatFirst } from '../../text/sentence.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Ephemeral } from '../../incidents/ephemeral.ts';
import { capitalizeName, type NameOf, namesFromData, clientNamer } from '../../incidents/names.ts';
import { waitingIn } from '../../incidents/no-loss-headline.ts';
import { downgradeFlaw } from '../../incidents/wording.ts';

/** How long a server that is down may delay the report. */
const connectWithinMs = 3_000;

/** One client for each server, since a server knows only its own connections. */
interface Observer {
  server: ServerAddress;
  zk: ZooKeeper;
}

/** `zootrope who HOST[:PORT][/CHROOT] PATH` */
export async function whoCommand([connectString, path, ...more]: string[], options: Options): Promise<number> {
  if (connectString === undefined || path === undefined || more.length > 0)
    throw new UsageError('"who" takes a server and a path: zootrope who HOST[:PORT][/CHROOT] /PATH');
  const wrong = validatePath(path);
  if (wrong !== undefined) throw new UsageError(`"${path}" is not a path: ${wrong}`);
  const where = readOnOption(connectString, '');
  const access = await readAccess(options);
  const stopped = options.watch ? untilStopped() : undefined;
  for (;;) {
    const observers = await waitingFor('connecting', observe(where, access));
    try {
      if (await follow(observers, path, options, stopped)) return 0;
    } catch (error) {
      throw error instanceof ZooKeeperError ? cannotRead(path, error, access) : error;
    } finally {
      await Promise.all(observers.map(({ zk }) => zk.close()));
    }
  }
}

function cannotRead(path: string, { name }: ZooKeeperError, { auth }: EnsembleAccess): Unreachable {
  const hints: Partial<Record<ErrorName, string>> = {
    NoAuth: '; --auth or $ZOOTROPE_AUTH takes credentials, such as digest:USER:PASSWORD',
    SessionClosedRequireSaslAuth: `; ${explainLogin(auth, '--auth digest:USER:PASSWORD')}`,
  };
  return new Unreachable(`cannot read ${path}: ${name}${hints[name] ?? ''}`);
}

async function untilStopped(): Promise<true> {
  await whenToldToStop('succeeds');
  return true;
}

/** @throws {Unreachable} when no server can be reached. */
async function observe({ servers, chroot }: ConnectString, access: EnsembleAccess): Promise<Observer[]> {
  const tried = await Promise.allSettled(
    withTls(servers, access.tls).map(async (server): Promise<Observer> => {
      return { server, zk: await connect(`${hostPort(server)}${chroot}`, { ...access, connectWithinMs }) };
    }),
  );
  const observers = tried.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  if (observers.length > 0) return observers;
  const failures = tried.map((result) => (result as PromiseRejectedResult).reason as Error);
  const unexpected = failures.find((failure) => !(failure instanceof Unreachable));
  throw unexpected ?? new Unreachable(failures.map(({ message }) => message).join('\n'));
}

/** Prints the holders, with `--watch` after each change too. @returns false if it needs a new session. */
async function follow(
  observers: readonly Observer[],
  path: string,
  { data = false, json = false }: Options,
  stopped: Promise<true> | undefined,
): Promise<boolean> {
  const { server, zk } = observers[0]!;
  if (stopped) zk.on('suspended', () => void warnIfUnreachable(server));
  const ended = new Promise<false>((resolve) => {
    zk.on('expired', () => resolve(false));
    zk.on('authFailed', () => resolve(false));
  });
  let notify = (): void => undefined;
  const onChange = () => notify();
  for (;;) {
    const changed = new Promise<'changed'>((resolve) => (notify = () => resolve('changed')));
    try {
      const connections = await connectionsOfAll(observers);
      const snapshot = await inspectLock(zk, path, { data, onChange: stopped && onChange });
      writeOut(`${whoReport(path, snapshot, { connections, data, json })}\n`);
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      const isOurs = error.name === 'ConnectionLoss' || error.name === 'SessionExpired';
      if (stopped && isOurs) return false;
      throw error;
    }
    if (!stopped) return true;
    const next = await Promise.race([changed, ended, stopped]);
    if (next !== 'changed') return next;
    writeOut(json ? '' : '\n');
  }
}

/** Without a connection no change is reported, which would look like a lock that stays with its holder. */
async function warnIfUnreachable(server: ServerAddress): Promise<void> {
  try {
    await checkReachable([server], connectWithinMs);
  } catch (error) {
    writeErr(`zootrope: ${(error as Error).message}; trying again\n`);
  }
}

async function connectionsOfAll(observers: readonly Observer[]): Promise<Map<string, Connection>> {
  const all = await Promise.all(
    observers.map(async ({ server, zk }) => {
      await zk.exists('/');
      return connectionsOf(server, zk.sessionId);
    }),
  );
  return new Map(all.flatMap((connections) => [...connections]));
}

interface ReportOptions {
  /** By session; empty if no server allows `cons`. */
  connections: ReadonlyMap<string, Connection>;
  /** Whether to name clients by the data of their znodes. */
  data: boolean;
  json: boolean;
}

/** @returns the holders and waiters, as text or as one line of JSON. */
function whoReport(path: string, snapshot: LockSnapshot, { connections, data, json }: ReportOptions): string {
  const all = snapshot.incident?.queue.ephemerals ?? [];
  const nameOf = clientNamer(all, data ? namesFromData(all) : new Map());
  const holders = all.filter(({ heldFromMs }) => heldFromMs !== undefined);
  const waiting = waitingIn(all).sort((a, b) => a.number - b.number);
  const { heldSinceMs, stat } = snapshot;

  function factsOf({ session, token, fromMs, path: znode, heldFromMs, mayBeDowngrade }: Ephemeral) {
    const connection = connections.get(session);
    const since = heldFromMs === undefined ? undefined : heldSinceMs.get(session);
    return {
      name: nameOf(session),
      session,
      inLineSince: new Date(fromMs).toISOString(),
      // Null for a waiter, and when the znode doesn't show it.
      heldSince: since === undefined ? null : new Date(since).toISOString(),
      token,
      sessionTimeoutMs: connection?.timeoutMs ?? null,
      address: connection?.address ?? null,
      silentMs: connection?.silentMs ?? null,
      znode,
      ...(mayBeDowngrade && { mayHold: true }),
    };
  }

  function cellsOf({ session, token, fromMs, heldFromMs }: Ephemeral): string[] {
    const connection = connections.get(session);
    const since = heldFromMs === undefined || heldSinceMs.has(session) ? 'since' : 'in line since';
    const cells = [nameOf(session), `${since} ${timeText(fromMs)}`, `token ${token}`, `session ${session}`];
    if (connection) {
      const { address, timeoutMs, silentMs } = connection;
      cells.push(`timeout ${formatDuration(timeoutMs)}`, address, `last heard from ${formatDuration(silentMs)} ago`);
    } else if (connections.size > 0) cells.push('not connected to the servers given');
    return cells;
  }

  const exists = stat !== undefined;
  if (json) return JSON.stringify({ path, exists, holders: holders.map(factsOf), waiting: waiting.map(factsOf) });
  if (holders.length === 0) return describeUnheld(path, snapshot);
  // Either the znode itself is held, or it has a list of entries.
  const isList = snapshot.incident?.purpose === 'list' && holders.some(({ path: at }) => at !== path);
  const rows = [
    ...holders.map((holder) => [isList ? baseName(holder.path) : 'holds', ...cellsOf(holder)]),
    ...waiting.map((waiter) => [waiter.mayBeDowngrade ? 'may hold' : 'waits', ...cellsOf(waiter)]),
  ];
  const heading = isList ? `Registered at ${path}: ${holders.length}.` : summary(path, holders, waiting, nameOf);
  const lines = [heading, ...formatColumns(rows)];
  if (waiting.some(({ mayBeDowngrade }) => mayBeDowngrade))
    lines.push(`The znodes don’t show whether a reader is waiting or has downgraded. ${downgradeFlaw}`);
  if (connections.size === 0)
    lines.push('Addresses and session timeouts are unknown: the server does not allow the four-letter word cons.');
  return lines.join('\n');
}

const maxNames = 8;

/** Tells a free lock from a missing one. They are easily confused, and a user might start a second job as a result. */
function describeUnheld(path: string, { stat, nearest, below }: LockSnapshot): string {
  if (!stat) {
    if (nearest?.path === '') return `${path} does not exist, and neither does the chroot.`;
    const { path: above, names } = nearest!;
    const others = names.length > 0 ? ` ${above} has: ${formatFirst(names, maxNames)}.` : '';
    return (
      `${path} does not exist. It may be a lock that has never been used, a container that ZooKeeper has deleted because it was empty, ` +
      `or a typo.${others}`
    );
  }
  if (below.length > 0) return `Nobody holds ${path} itself, but there are holders at ${formatFirst(below, maxNames)}.`;
  const persistent =
    stat.dataLength > 0 && stat.cversion === 0
      ? ` The znode is persistent and holds data, changed at ${timeText(stat.mtimeMs)}: if that is the lock, as with ShedLock, only the data says who has it.`
      : '';
  return `Nobody holds ${path}: it exists, and its queue is empty.${persistent}`;
}

function summary(path: string, holders: readonly Ephemeral[], waiting: readonly Ephemeral[], nameOf: NameOf): string {
  const clients = new Set(holders.map(({ session }) => session)).size;
  const who = clients === 1 ? `${capitalizeName(nameOf(holders[0]!.session))} holds` : `${clients} clients hold`;
  const waiters = `${waiting.length || 'nobody'} ${waiting.length > 1 ? 'are' : 'is'}`;
  const readers = new Set(waiting.flatMap(({ mayBeDowngrade, session }) => (mayBeDowngrade ? nameOf(session) : [])));
  if (readers.size === 0) return `${who} ${path}; ${waiters} waiting.`;
  return `${who} ${path}; ${waiters} in line, but ${formatFirst([...readers], maxNames)} may hold the read lock already.`;
}

function timeText(atMs: number): string {
  return `${new Date(atMs).toISOString().slice(0, 19)}Z`;
}
