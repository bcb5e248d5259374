import { once } from 'node:events';
import { validatePath, baseName } from '../../zk/paths.ts';
import { connect, Unreachable, type ZooKeeper, ZooKeeperError } from '../client.ts';
import { type Connection, connectionsOf, inspectLock, type LockSnapshot } from '../incident/inspect-lock.ts';
import { type ConnectString, hostPort, readConnectString, type ServerAddress } from '../wire/servers.ts';
import { UsageError } from '../wire/usage-error.ts';
import { type Options, readAuth } from './options.ts';
import { waitingFor } from './progress.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Ephemeral } from '../../incident/ephemeral.ts';
import { capitalizeName, type NameOf, namesFromData, clientNamer } from '../../incident/names.ts';
import { waitingIn } from '../../incident/calm-sentence.ts';
import { decodeUtf8Loosely } from '../../zk/utf8.ts';

/** How long a server that is down keeps the others' answer waiting. */
const connectWithinMs = 3_000;

/** A client of ours on one server, since each knows only its own connections. */
interface Observer {
  server: ServerAddress;
  zk: ZooKeeper;
}

/** `zootrope who HOST[:PORT][/CHROOT] PATH` */
export async function whoCommand([place, path, ...more]: string[], options: Options): Promise<number> {
  if (place === undefined || path === undefined || more.length > 0)
    throw new UsageError('"who" takes a server and a path: zootrope who HOST[:PORT][/CHROOT] /PATH');
  const wrong = validatePath(path);
  if (wrong !== undefined) throw new UsageError(`"${path}" is not a path: ${wrong}`);
  const where = placeIn(place);
  const auth = readAuth(options.auth);
  const stopped = options.watch ? untilStopped() : undefined;
  for (;;) {
    const observers = await waitingFor('connecting', observe(where, auth));
    try {
      if (await follow(observers, path, options, stopped)) return 0;
    } finally {
      await Promise.all(observers.map(({ zk }) => zk.close()));
    }
  }
}

function placeIn(text: string): ConnectString {
  try {
    return readConnectString(text);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

async function untilStopped(): Promise<true> {
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  return true;
}

/** @throws {Unreachable} when no server can be reached. */
async function observe({ servers, chroot }: ConnectString, auth: ReturnType<typeof readAuth>): Promise<Observer[]> {
  const tried = await Promise.allSettled(
    servers.map(async (server): Promise<Observer> => {
      return { server, zk: await connect(`${hostPort(server)}${chroot}`, { auth, connectWithinMs }) };
    }),
  );
  const observers = tried.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failure = tried.find((result) => result.status === 'rejected');
  if (observers.length === 0) throw failure!.reason;
  return observers;
}

/** Prints who holds, again at each change if we are to watch. @returns false if that takes a new session. */
async function follow(
  observers: readonly Observer[],
  path: string,
  { data = false, json = false }: Options,
  stopped: Promise<true> | undefined,
): Promise<boolean> {
  const { zk } = observers[0]!;
  const expired = new Promise<false>((resolve) => zk.on('expired', () => resolve(false)));
  let tell = (): void => undefined;
  const onChange = () => tell();
  for (;;) {
    const changed = new Promise<'changed'>((resolve) => (tell = () => resolve('changed')));
    try {
      const connections = await connectionsOfAll(observers);
      const sight = await inspectLock(zk, path, { data, ...(stopped && { onChange }) });
      process.stdout.write(`${whoReport(path, sight, { connections, data, json })}\n`);
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      const isOurs = error.name === 'ConnectionLoss' || error.name === 'SessionExpired';
      if (stopped && isOurs) return false;
      const hint =
        error.name === 'NoAuth' ? '; --auth or $ZOOTROPE_AUTH takes credentials, such as digest:USER:PASSWORD' : '';
      throw new Unreachable(`cannot read ${path}: ${error.name}${hint}`);
    }
    if (!stopped) return true;
    const next = await Promise.race([changed, expired, stopped]);
    if (next !== 'changed') return next;
    process.stdout.write(json ? '' : '\n');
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

interface Known {
  /** By session; empty if no server tells. */
  connections: ReadonlyMap<string, Connection>;
  /** Whether clients are called by what their znodes hold. */
  data: boolean;
  json: boolean;
}

/** @returns who holds and who waits, for people or as one line of JSON. */
export function whoReport(path: string, sight: LockSnapshot, { connections, data, json }: Known): string {
  const all = sight.incident?.queue.ephemerals ?? [];
  const nameOf = clientNamer(all, data ? namesFromData(all, decodeUtf8Loosely) : new Map());
  const holders = all.filter(({ heldFromMs }) => heldFromMs !== undefined);
  const waiting = waitingIn(all).sort((a, b) => a.number - b.number);
  const { heldSinceMs, stat } = sight;
  if (json) {
    const facts = (ephemeral: Ephemeral) => factsOf(ephemeral, nameOf, connections.get(ephemeral.session), heldSinceMs);
    const exists = stat !== undefined;
    return JSON.stringify({ path, exists, holders: holders.map(facts), waiting: waiting.map(facts) });
  }
  if (holders.length === 0) return nobody(path, sight);
  // The znode itself is what somebody has, or else there is a list in it.
  const isList = sight.incident?.purpose === 'list' && holders.some(({ path: at }) => at !== path);
  const rows = [
    ...holders.map((holder) => [
      isList ? baseName(holder.path) : 'holds',
      ...cellsOf(holder, nameOf, connections, heldSinceMs),
    ]),
    ...waiting.map((ephemeral) => ['waits', ...cellsOf(ephemeral, nameOf, connections, heldSinceMs)]),
  ];
  const lines = [
    isList ? `Registered at ${path}: ${holders.length}.` : summary(path, holders, waiting, nameOf),
    ...columns(rows),
  ];
  if (connections.size === 0)
    lines.push('Addresses and session timeouts are unknown: the server does not allow the four-letter word cons.');
  return lines.join('\n');
}

/** Nobody reads a longer list. */
const mostNames = 8;

/** A lock that is free and one that is not there look the same from afar, and somebody may start a second job because of it. */
function nobody(path: string, { stat, nearest, below }: LockSnapshot): string {
  if (!stat) {
    if (nearest?.path === '') return `There is no ${path}, and the root that HOST/CHROOT names is not there, either.`;
    const { path: above, names } = nearest!;
    const others = names.length > 0 ? ` ${above} has: ${listed(names)}.` : '';
    return (
      `There is no ${path}. It may be a lock that nobody has used yet, a container that ZooKeeper has deleted because it was empty, ` +
      `or a typing error.${others}`
    );
  }
  if (below.length > 0) return `Nobody holds ${path} itself, but somebody is at ${listed(below)}.`;
  const persistent =
    stat.dataLength > 0 && stat.cversion === 0
      ? ` The znode is persistent and holds data, changed at ${timeText(stat.mtimeMs)}: if that is the lock, as with ShedLock, only the data says who has it.`
      : '';
  return `Nobody holds ${path}: it is there, and nobody is in line.${persistent}`;
}

function listed(texts: readonly string[]): string {
  const more = texts.length > mostNames ? ` and ${texts.length - mostNames} more` : '';
  return `${texts.slice(0, mostNames).join(', ')}${more}`;
}

function summary(
  path: string,
  holders: readonly Ephemeral[],
  { length }: readonly Ephemeral[],
  nameOf: NameOf,
): string {
  const who = holders.length === 1 ? `${capitalizeName(nameOf(holders[0]!.session))} holds` : `${holders.length} hold`;
  return `${who} ${path}; ${length === 0 ? 'nobody waits' : length === 1 ? '1 waits' : `${length} wait`}.`;
}

function timeText(atMs: number): string {
  return `${new Date(atMs).toISOString().slice(0, 19)}Z`;
}

function factsOf(
  { session, token, fromMs, path, heldFromMs }: Ephemeral,
  nameOf: NameOf,
  connection: Connection | undefined,
  heldSinceMs: LockSnapshot['heldSinceMs'],
) {
  const since = heldFromMs === undefined ? undefined : heldSinceMs.get(session);
  return {
    name: nameOf(session),
    session,
    inLineSince: new Date(fromMs).toISOString(),
    // Null: it doesn't hold, or its znode doesn't tell.
    heldSince: since === undefined ? null : new Date(since).toISOString(),
    token,
    sessionTimeoutMs: connection?.timeoutMs ?? null,
    address: connection?.address ?? null,
    silentMs: connection?.silentMs ?? null,
    znode: path,
  };
}

function cellsOf(
  ephemeral: Ephemeral,
  nameOf: NameOf,
  connections: Known['connections'],
  heldSinceMs: LockSnapshot['heldSinceMs'],
): string[] {
  const connection = connections.get(ephemeral.session);
  const isSure = ephemeral.heldFromMs === undefined || heldSinceMs.has(ephemeral.session);
  const cells = [
    nameOf(ephemeral.session),
    `${isSure ? 'since' : 'in line since'} ${timeText(ephemeral.fromMs)}`,
    `token ${ephemeral.token}`,
    `session ${ephemeral.session}`,
  ];
  if (connection) {
    const { address, timeoutMs, silentMs } = connection;
    cells.push(`timeout ${formatDuration(timeoutMs)}`, address, `last heard from ${formatDuration(silentMs)} ago`);
  } else if (connections.size > 0) cells.push('not connected to the servers given');
  return cells;
}

function columns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
