/** One session of the server's observer. A contender for a lock is an ephemeral, sequential znode, and only those are reported. */
import type { Observation } from '../../trace/recording/observation.ts';
import { noSession } from '../../zk/messages.ts';
import { joinPath, parentOf } from '../../zk/paths.ts';
import type { WatchedEvent, ZooKeeper, ZooKeeperError } from '../client.ts';
import { hostNowMs } from '../recorder/host-clock.ts';

export interface ContenderReports {
  /** Resolves once `lost` has been reported. Nothing is reported after that. */
  lost: Promise<void>;
  /** Resolves when all that the server has done so far has been reported, or the connection is lost. */
  catchUp(): Promise<void>;
}

interface Reporting {
  /** Of the session. Reported paths begin with it. */
  chroot: string;
  /** The parents of contenders, least recently used first. It outlasts the session, and the next one lists them again. */
  knownLocks: Set<string>;
  observe(observation: Observation): void;
  /** Ends the reports. */
  signal: AbortSignal;
}

/** An unobserved period begins at the last answer, so this is how exactly its beginning is known. */
const heartbeatMs = 250;
const mostLocks = 200;
const mostContenders = 1000;
/** With more changes waiting for an answer than this, the observer gives up the session, and reports a gap. */
const mostWaiting = 5000;

const sequenceOf = (path: string): string | undefined => /\d{10}$/.exec(path)?.[0];

/** @throws {ZooKeeperError} if the server refuses the watch, or the connection is lost first. */
export async function reportContenders(zk: ZooKeeper, reporting: Reporting): Promise<ContenderReports> {
  const { chroot, knownLocks, signal } = reporting;
  const ask = questions(zk, chroot);
  const queue = orderedReports(reporting);
  const heartbeat = setInterval(() => void (beating ??= beat()), heartbeatMs).unref();
  let beating: Promise<void> | undefined;

  async function beat(): Promise<void> {
    await zk.exists('/').catch(unlessDenied).then(heard, queue.lose);
    beating = undefined;
  }

  function heard(): void {
    queue.add(hostNowMs(), []);
  }

  function onChange({ type, path }: WatchedEvent): void {
    if (sequenceOf(path) === undefined || signal.aborted) return;
    const at = hostNowMs();
    if (type === 'NodeDeleted') queue.add(at, [{ at, znode: { change: 'deleted', path: chroot + path } }]);
    else if (type === 'NodeCreated') queue.add(at, created(path, at));
  }

  async function created(path: string, at: number): Promise<Observation[]> {
    const found = await ask.contender(path, 'created', at);
    if (found.length === 0) return [];
    const lock = parentOf(path)!;
    const isKnown = knownLocks.delete(lock);
    knownLocks.add(lock);
    if (knownLocks.size > mostLocks) knownLocks.delete(knownLocks.values().next().value!);
    if (isKnown) return found;
    // Contenders with lower numbers were there first, perhaps since before the observer began.
    const earlier = (await ask.children(lock)).filter((name) => sequenceOf(name)! < sequenceOf(path)!);
    return [...(await ask.present(lock, earlier, at)), ...found];
  }

  /** A single `then` keeps the answer in its place among the notifications. */
  function listAgain(lock: string): Promise<void> {
    const askedAt = hostNowMs();
    const report = (children: string[]): void => {
      const at = hostNowMs();
      queue.add(at, [{ at, listed: { path: chroot + (chroot && lock === '/' ? '' : lock), children, askedAt } }]);
      queue.add(at, ask.present(lock, children, at));
    };
    return zk.getChildren(lock).then(report, (error: unknown) => {
      if ((error as ZooKeeperError).name === 'NoNode') report([]);
      else unlessDenied(error);
    });
  }

  for (const event of ['suspended', 'expired', 'authFailed'] as const) zk.on(event, queue.lose);
  zk.on('closed', () => clearInterval(heartbeat));
  await zk.addWatch('/', 'persistentRecursive', onChange);
  await Promise.all([...knownLocks].map(listAgain));
  const at = hostNowMs();
  queue.add(at, [{ at, observer: 'watching' }]);
  await queue.sent();
  return { lost: queue.lost, catchUp: () => zk.sync('/').then(queue.sent, queue.lose) };
}

/** A znode that the observer may not read is no reason to give up on the others. */
function unlessDenied(error: unknown): undefined {
  const { name } = error as ZooKeeperError;
  if (name !== 'NoAuth' && name !== 'NoNode') throw error;
}

/** All that the observer asks about znodes. Neither `exists` nor `getChildren` returns any data. */
function questions(zk: ZooKeeper, chroot: string) {
  /** @returns nothing for a persistent znode. */
  async function contender(path: string, change: 'created' | 'present', at: number): Promise<Observation[]> {
    const stat = await zk.exists(path).catch(unlessDenied);
    if (stat?.ephemeralOwner === noSession) return [];
    const known = stat && { owner: stat.ephemeralOwner, zxid: stat.czxid };
    return [{ at, znode: { change, path: chroot + path, ...known } }];
  }
  return {
    contender,
    children: async (lock: string): Promise<string[]> => (await zk.getChildren(lock).catch(unlessDenied)) ?? [],
    /** Reports the first in line, in their order. */
    async present(lock: string, names: readonly string[], at: number): Promise<Observation[]> {
      const first = names
        .filter((name) => sequenceOf(name) !== undefined)
        .sort((a, b) => Number(sequenceOf(a)) - Number(sequenceOf(b)))
        .slice(0, mostContenders);
      return (await Promise.all(first.map((name) => contender(joinPath(lock, name), 'present', at)))).flat();
    },
  };
}

/** Keeps the server's order, although some reports have to wait for an answer. */
function orderedReports({ observe, signal }: Reporting) {
  let last = Promise.resolve();
  let waiting = 0;
  /** Everything up to this time has been reported. */
  let completeAt = hostNowMs();
  let isLost = false;
  let tellLost: () => void;
  const lost = new Promise<void>((resolve) => (tellLost = resolve));

  function lose(): void {
    if (isLost || signal.aborted) return;
    isLost = true;
    observe({ at: completeAt, observer: 'lost' });
    tellLost();
  }

  function add(at: number, observations: Observation[] | Promise<Observation[]>): void {
    const answered = Promise.resolve(observations).catch(lose);
    if (++waiting > mostWaiting) lose();
    last = last.then(async () => {
      const ready = await answered;
      waiting--;
      if (isLost || signal.aborted) return;
      for (const observation of ready ?? []) observe(observation);
      completeAt = at;
    });
  }

  return { add, lose, lost, sent: (): Promise<void> => last };
}
