/**
 * A session that watches the whole chroot of a live run, and records what no client sees: when znodes come and go, and when sessions
 * expire. It needs the recursive watches of ZooKeeper 3.6.
 *
 * A client gets news of a change only once the observer has recorded it. So a trace has causes before their effects, as in simulation,
 * and a fault that waits for a change strikes before any client knows of it.
 */
import type { ConnectionEvent } from '../../kernel/actor.ts';
import { numberOf } from '../../trace/fields.ts';
import type { Draft, EndRecord, Trace } from '../../trace/record.ts';
import { rootPath } from '../../zk/paths.ts';
import type { WatchedEvent, ZooKeeper } from '../client.ts';
import { ObservedTree } from './observed-tree.ts';
import type { RunLoop } from './run-loop.ts';

interface ObservedRun {
  trace: Trace;
  loop: RunLoop;
  record: (drafts: readonly Draft[]) => void;
}

/** A connection may fail in silence, so only a reply shows that no change was missed. */
const confirmEveryMs = 500;

export class Observer {
  readonly #zk: ZooKeeper;
  readonly #tree = new ObservedTree();
  #run: ObservedRun | undefined;
  #unobserved: EndRecord['unobserved'];
  #timer: NodeJS.Timeout | undefined;
  /** Resolves when every change that it has heard of is recorded. */
  #recorded: Promise<unknown> = Promise.resolve();
  /** Resolves when the clients have got every event so far. */
  #admitted: Promise<unknown> = Promise.resolve();
  #confirmedMs = 0;
  #latestZxid = 0;

  private constructor(zk: ZooKeeper) {
    this.#zk = zk;
  }

  /** @param zk a session under the run's chroot. */
  static async open(zk: ZooKeeper): Promise<Observer> {
    const observer = new Observer(zk);
    try {
      await zk.addWatch(rootPath, 'persistentRecursive', (event) => observer.#onChange(event));
      zk.on('suspended', () => observer.#onLost());
    } catch (error) {
      const { name } = error as Error;
      // An older server answers Unimplemented, or just hangs up.
      const isOld = name === 'Unimplemented' || name === 'ConnectionLoss';
      observer.#unobserved = { fromMs: 0, why: 'unsupported', ...(!isOld && { refusal: name }) };
    }
    return observer;
  }

  start(run: ObservedRun): void {
    this.#run = run;
    if (this.#unobserved?.why === 'disconnected') run.loop.finish('stopped');
    this.#timer = setInterval(() => void this.#catchUp(), confirmEveryMs);
  }

  /** The clients may all be gone while a session has yet to expire. */
  isBusy(): boolean {
    return this.#tree.hasEphemerals();
  }

  /** Calls `admit` once every change that this event may tell a client of is recorded. Events keep their order. */
  catchUpBefore(event: ConnectionEvent, admit: () => void): void {
    const caughtUp = this.#mayBeNews(event) ? this.#catchUp() : undefined;
    // The change may have set off a fault that ends a session.
    this.#admitted = this.#admitted
      .then(() => caughtUp)
      .then(() => this.#recorded)
      .then(admit);
  }

  /** A fault is ending a session. Clients wait meanwhile, or its owner could reconnect and take it back. */
  expiring(session: string, ended: Promise<boolean>): void {
    this.#record(ended, (wasOpen, atMs) => (wasOpen ? this.#tree.expired(session, atMs) : []));
  }

  /** @returns the part of the run that it missed, if any. */
  async stop(): Promise<EndRecord['unobserved']> {
    await this.#catchUp();
    return this.#unobserved;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#zk.close();
  }

  #mayBeNews(event: ConnectionEvent): boolean {
    if (event.type !== 'received') return event.type === 'disconnected';
    const zxid = numberOf(event.message, 'zxid');
    if (zxid === undefined) return true;
    if (zxid <= this.#latestZxid) return false;
    this.#latestZxid = zxid;
    return true;
  }

  /** The notifications of all earlier changes arrive before the reply to a sync. */
  async #catchUp(): Promise<void> {
    if (this.#unobserved) return;
    const askedMs = this.#run!.loop.now();
    await this.#zk.sync(rootPath).catch(() => this.#onLost());
    await this.#recorded;
    this.#confirmedMs = askedMs;
  }

  #onChange({ type, path }: WatchedEvent): void {
    if (!this.#run || this.#unobserved || path === rootPath) return;
    const { trace } = this.#run;
    if (type === 'NodeDeleted') this.#record(Promise.resolve(), (_, atMs) => this.#tree.deleted(path, atMs, trace));
    if (type !== 'NodeCreated' && type !== 'NodeDataChanged') return;
    const read = this.#zk.getData(path).catch((error: unknown) => {
      // Limitation: a znode that is gone before any client has heard of it isn't recorded.
      if ((error as Error).name !== 'NoNode') this.#onLost();
      return undefined;
    });
    this.#record(read, (znode, atMs) => (znode ? this.#tree.written(path, znode, atMs) : []));
  }

  #record<T>(pending: Promise<T>, draftsOf: (result: T, atMs: number) => Draft[]): void {
    const { loop, record } = this.#run!;
    loop.expect();
    this.#recorded = this.#recorded
      .then(() => pending)
      .then((result) => loop.complete(() => record(draftsOf(result, loop.now()))));
  }

  /** A recursive watch doesn't report what it missed, so the rest of the run could not be judged. */
  #onLost(): void {
    this.#unobserved ??= { fromMs: this.#confirmedMs, why: 'disconnected' };
    this.#run?.loop.finish('stopped');
  }
}
