/** Reads the current holders and waiters of a lock from a running ensemble, for `zootrope who`. */
import { EphemeralTracker } from '../../incidents/ephemeral-tracker.ts';
import { type Incident, incidentsIn } from '../../incidents/incident.ts';
import { isCuratorReader } from '../../incidents/znode-paths.ts';
import type { SnapshotState } from '../../zk/disk/snapshot-file.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import type { Stat, ZooKeeper } from '../client.ts';
import { ask } from '../wire/socket.ts';
import { addressesOf, type ServerAddress } from '../wire/servers.ts';

type Znode = SnapshotState['ephemerals'][number];

/** Where the recipes of kazoo and Curator keep the contenders for a path. */
function queuePathsOf(path: string): string[] {
  return [path, `${path}-__lock__`, joinPath(path, 'leases'), joinPath(path, 'locks')];
}

interface InspectOptions {
  /** Whether to read the znodes' data. */
  data: boolean;
  /** Called when a contender has joined or left since. */
  onChange?: () => void;
}

/** The state of a path at this moment. */
export interface LockSnapshot {
  /** Its contenders, if it has any. */
  incident?: Incident;
  /** By session, when the holder got the lock, where the znodes show that. */
  heldSinceMs: ReadonlyMap<string, number>;
  /** The znode itself; undefined if there is none. */
  stat: Stat | undefined;
  /** If the znode doesn't exist, its nearest existing ancestor with that one's children. */
  nearest?: { path: string; names: string[] };
  /** If it has no holder, the child paths that have one. */
  below: string[];
}

/** The most znodes below a path that are inspected. */
const maxBelow = 50;

export async function inspectLock(
  zk: ZooKeeper,
  path: string,
  { data, onChange }: InspectOptions,
): Promise<LockSnapshot> {
  /** By queue path, the zxid of the last change to its children. */
  const lastChange = new Map<string, number>();

  async function znodeAt(at: string): Promise<Znode[]> {
    const stat = await zk.exists(at);
    if (!stat || stat.ephemeralOwner === '0x0') return [];
    const held = data ? await ifExists(zk.getData(at)) : undefined;
    const { ephemeralOwner: owner, czxid, ctimeMs } = stat;
    return [{ path: at, owner, czxid, ctimeMs, data: held?.data ?? null }];
  }

  async function queueAt(at: string): Promise<Znode[]> {
    // If it doesn't exist, this sets a watch for its creation.
    const stat = await zk.exists(at, onChange);
    if (!stat) return [];
    const names = (await ifExists(zk.getChildren(at, onChange))) ?? [];
    const all = (await Promise.all(names.map((name) => znodeAt(joinPath(at, name))))).flat();
    lastChange.set(at, stat.pzxid);
    return all;
  }

  // Otherwise, this server may be behind.
  await zk.sync(path);
  const found = await Promise.all([znodeAt(path), ...queuePathsOf(path).map(queueAt)]);
  const incident = incidentOf(path, found.flat(), data);
  // While nobody waits, only its empty queue tells kazoo's semaphore from a list.
  if (incident?.purpose === 'list' && lastChange.has(`${path}-__lock__`)) incident.purpose = 'semaphore';
  if (incident) markPossibleDowngrades(incident, lastChange.get(incident.queue.path));
  const stat = (await zk.exists(path)) ?? undefined;
  return {
    incident,
    heldSinceMs: incident ? heldSince(incident, lastChange) : new Map(),
    stat,
    ...(!stat && !incident && { nearest: await nearestAbove(zk, path) }),
    below: incident || !stat ? [] : await heldBelow(),
  };

  async function heldBelow(): Promise<string[]> {
    const names = (await ifExists(zk.getChildren(path))) ?? [];
    const there = await Promise.all(names.slice(0, maxBelow).map((name) => ifHeld(joinPath(path, name))));
    return there.flat();
  }

  /** The paths below are only a hint, so one that can't be read is left out. */
  async function ifHeld(at: string): Promise<string[]> {
    try {
      const [first] = (await ifExists(zk.getChildren(at))) ?? [];
      return first !== undefined && (await znodeAt(joinPath(at, first))).length > 0 ? [at] : [];
    } catch (error) {
      if ((error as Error).name === 'NoAuth') return [];
      throw error;
    }
  }
}

function incidentOf(path: string, ephemerals: readonly Znode[], data: boolean): Incident | undefined {
  const tracker = new EphemeralTracker({ path: () => true, data });
  tracker.addSnapshot({ zxid: Infinity, sessions: new Map(), ephemerals });
  const incidents = incidentsIn(tracker.queues());
  const own = incidents.find((incident) => queuePathsOf(path).includes(incident.path));
  const [first] = incidents;
  if (own || !first) return own;
  // Each znode in it is a lock of its own.
  const holders = incidents.flatMap((incident) => incident.queue.ephemerals);
  return { ...first, path, purpose: 'list', queue: { ...first.queue, ephemerals: holders } };
}

/**
 * A downgraded write lock leaves no trace. It can have existed only if the head of the queue had a predecessor, and the
 * queue has changed since the reader joined it.
 */
function markPossibleDowngrades({ queue: { ephemerals } }: Incident, lastChangeZxid = 0): void {
  if (ephemerals.some(({ number }) => number === 0)) return;
  for (const reader of ephemerals)
    if (reader.heldFromMs === undefined && isCuratorReader(reader.path) && reader.token < lastChangeZxid)
      reader.mayBeDowngrade = true;
}

/**
 * A znode doesn't record when it became first in the queue. But it never waited if it has no number or the number 0, or
 * if no sibling has been deleted since it was created.
 */
function heldSince({ queue }: Incident, lastChange: ReadonlyMap<string, number>): Map<string, number> {
  const since = new Map<string, number>();
  for (const { heldFromMs, number, kind, fromMs, session, path, token } of queue.ephemerals) {
    if (heldFromMs === undefined) continue;
    const isLast = lastChange.get(parentOf(path) ?? '/') === token;
    if (number <= 0 || kind === 'entry' || isLast) since.set(session, fromMs);
  }
  return since;
}

async function nearestAbove(zk: ZooKeeper, path: string): Promise<{ path: string; names: string[] }> {
  for (let at = parentOf(path); at !== undefined; at = parentOf(at)) {
    const names = await ifExists(zk.getChildren(at));
    if (names) return { path: at, names };
  }
  return { path: '', names: [] };
}

/** @returns undefined if the znode has gone meanwhile. */
async function ifExists<T>(reading: Promise<T>): Promise<T | undefined> {
  try {
    return await reading;
  } catch (error) {
    if ((error as Error).name === 'NoNode') return undefined;
    throw error;
  }
}

/** A client's connection, as its server knows it. */
export interface Connection {
  /** `host:port` of the client. */
  address: string;
  /** The session timeout that was granted. */
  timeoutMs: number;
  /** Since the server last answered a request or a ping. */
  silentMs: number;
}

const wordTimeoutMs = 2000;

/**
 * Lists a server's connections with the four-letter word `cons`.
 *
 * @param ownSession a session that has just had a reply from this server. It serves as "now", because the server's
 * clock has an unknown origin.
 * @returns connections by session; none if the server does not allow the word.
 */
export async function connectionsOf(server: ServerAddress, ownSession: string): Promise<Map<string, Connection>> {
  const addresses = await addressesOf(server.host);
  const answers = await Promise.all(addresses.map(({ address }) => sendWord({ ...server, host: address }, 'cons')));
  // Where a name stands for several servers, the session is on one of them.
  const ours = answers.find((answer) => answer.includes(ownSession)) ?? '';
  const lines = [...ours.matchAll(/\/(\S+)\[\d*\]\((.*)\)/g)].map(([, address, facts]) => {
    const of = Object.fromEntries(facts!.split(',').map((fact) => fact.split('=') as [string, string]));
    return { address: address!, session: of['sid'], timeoutMs: Number(of['to']), answeredMs: Number(of['lresp']) };
  });
  const nowMs = lines.find(({ session }) => session === ownSession)?.answeredMs;
  const connections = new Map<string, Connection>();
  if (nowMs === undefined) return connections;
  for (const { session, address, timeoutMs, answeredMs } of lines)
    if (session !== undefined)
      connections.set(session, { address, timeoutMs, silentMs: Math.max(0, nowMs - answeredMs) });
  return connections;
}

/** @returns the server's response; empty if it doesn't answer in time. */
async function sendWord(server: ServerAddress, word: string): Promise<string> {
  const { bytes } = await ask(server, word, wordTimeoutMs);
  return bytes.toString();
}
