import { EphemeralTracker } from '../../incident/ephemeral-tracker.ts';
import { type Incident, incidentsIn } from '../../incident/incident.ts';
import type { SnapshotState } from '../../zk/disk/snapshot-file.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import type { Stat, ZooKeeper } from '../client.ts';
import { once } from 'node:events';
import { connect as dial } from 'node:net';
import { addressesOf, type ServerAddress } from '../wire/servers.ts';

type Znode = SnapshotState['ephemerals'][number];

/** Where the recipes of kazoo and Curator keep the contenders for a path. */
const lines = ['', '-__lock__', '/leases', '/locks'];

interface Looking {
  /** Whether to read what znodes hold. */
  data: boolean;
  /** Called when somebody has come or gone since. */
  onChange?: () => void;
}

/** What there is at a path at this moment. */
export interface LockSnapshot {
  /** Who contends for it, if anybody does. */
  incident?: Incident;
  /** Since when somebody has held it, as far as the znodes tell: by session. */
  heldSinceMs: ReadonlyMap<string, number>;
  /** The znode itself; undefined if there is none. */
  stat: Stat | undefined;
  /** The lowest znode above it that exists, with what is in it; only if the znode itself does not. */
  nearest?: { path: string; names: string[] };
  /** Paths below it that somebody holds; only if nobody holds it. */
  below: string[];
}

/** The most znodes below a path that are inspected. */
const mostBelow = 50;

export async function inspectLock(zk: ZooKeeper, path: string, { data, onChange }: Looking): Promise<LockSnapshot> {
  /** By path of the line, the zxid of the last that came or went. */
  const lastCame = new Map<string, number>();

  async function znodeAt(at: string): Promise<Znode[]> {
    const stat = await zk.exists(at);
    if (!stat || stat.ephemeralOwner === '0x0') return [];
    const held = data ? await ifThere(zk.getData(at)) : undefined;
    return [
      { path: at, owner: stat.ephemeralOwner, czxid: stat.czxid, ctimeMs: stat.ctimeMs, data: held?.data ?? null },
    ];
  }

  async function lineAt(at: string): Promise<Znode[]> {
    // Leaves a watch for its creation, where there is nothing yet.
    const stat = await zk.exists(at, onChange);
    if (!stat) return [];
    const names = (await ifThere(zk.getChildren(at, onChange))) ?? [];
    const all = (await Promise.all(names.map((name) => znodeAt(joinPath(at, name))))).flat();
    lastCame.set(at, stat.pzxid);
    return all;
  }

  // Otherwise, this server may be behind.
  await zk.sync(path);
  const found = await Promise.all([znodeAt(path), ...lines.map((suffix) => lineAt(path + suffix))]);
  const incident = incidentOf(path, found.flat(), data);
  const stat = (await zk.exists(path)) ?? undefined;
  return {
    ...(incident && { incident }),
    heldSinceMs: incident ? heldSince(incident, lastCame) : new Map(),
    stat,
    ...(!stat && !incident && { nearest: await nearestAbove(zk, path) }),
    below: incident || !stat ? [] : await heldBelow(),
  };

  async function heldBelow(): Promise<string[]> {
    const names = (await ifThere(zk.getChildren(path))) ?? [];
    const there = await Promise.all(
      names.slice(0, mostBelow).map(async (name) => {
        const at = joinPath(path, name);
        const children = (await ifThere(zk.getChildren(at))) ?? [];
        const [first] = children;
        return first !== undefined && (await znodeAt(joinPath(at, first))).length > 0 ? [at] : [];
      }),
    );
    return there.flat();
  }
}

function incidentOf(path: string, ephemerals: readonly Znode[], data: boolean): Incident | undefined {
  const seen = new EphemeralTracker({ path: () => true, data });
  seen.addSnapshot({ zxid: Infinity, sessions: new Map(), ephemerals });
  const incidents = incidentsIn(seen.queues());
  const own = incidents.find((incident) => lines.some((suffix) => incident.path === path + suffix));
  const [first] = incidents;
  if (own || !first) return own;
  // Each znode in it is a lock of its own.
  return {
    ...first,
    path,
    purpose: 'list',
    queue: { ...first.queue, ephemerals: incidents.flatMap((incident) => incident.queue.ephemerals) },
  };
}

/**
 * A znode does not say since when it has been first in line. Without a number, or with the number 0, it never waited; and if nobody has gone
 * since it came, nobody was before it.
 */
function heldSince({ queue: line }: Incident, lastCame: ReadonlyMap<string, number>): Map<string, number> {
  const since = new Map<string, number>();
  for (const { heldFromMs, number, kind, fromMs, session, path, token } of line.ephemerals) {
    if (heldFromMs === undefined) continue;
    const isLast = lastCame.get(parentOf(path) ?? '/') === token;
    if (number <= 0 || kind === 'entry' || isLast) since.set(session, fromMs);
  }
  return since;
}

async function nearestAbove(zk: ZooKeeper, path: string): Promise<{ path: string; names: string[] }> {
  for (let at = parentOf(path); at !== undefined; at = parentOf(at)) {
    const names = await ifThere(zk.getChildren(at));
    if (names) return { path: at, names };
  }
  return { path: '', names: [] };
}

/** @returns undefined if the znode has gone meanwhile. */
async function ifThere<T>(reading: Promise<T>): Promise<T | undefined> {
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

const patienceMs = 2000;

/**
 * Asks a server for its connections, with the four-letter word `cons`.
 *
 * @param ownSession has just had an answer from this server: its clock counts from an instant that only the server knows.
 * @returns connections by session; none if the server does not allow the word.
 */
export async function connectionsOf(server: ServerAddress, ownSession: string): Promise<Map<string, Connection>> {
  const addresses = await addressesOf(server.host);
  const answers = await Promise.all(addresses.map(({ address }) => ask({ ...server, host: address }, 'cons')));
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

/** @returns what the server says before it hangs up; nothing if it says nothing in time. */
async function ask({ host, port }: ServerAddress, word: string): Promise<string> {
  const socket = dial({ host, port });
  let answer = '';
  socket.setEncoding('utf8').on('data', (text) => (answer += String(text)));
  socket.setTimeout(patienceMs, () => socket.destroy());
  socket.write(word);
  await once(socket, 'close').catch(() => undefined);
  return answer;
}
