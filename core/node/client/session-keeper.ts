/**
 * Keeps a session alive after the program has closed it, for as long as aborted work is still running under one of its
 * locks. Closing the session would delete the lock's znode, and the next holder would start beside that work.
 *
 * The program sees an ordinary close. The keeper resumes the session on a connection of its own, deletes the ephemeral
 * znodes that protect no work, and closes the session when the last work has settled.
 */

import { maxFrameBytes } from '../../zk/frames.ts';
import { parentOf } from '../../zk/paths.ts';
import type { MachineRecording } from '../recorder/machine-recording.ts';
import { recording } from '../recorder/recorder.ts';
import type { ServerAddress } from '../wire/servers.ts';
import { GuardedWork } from './guarded-work.ts';
import type { GateAddress } from './holding-name.ts';
import type { Keeper, OpenSession } from './session-handover.ts';
import { clientSession, type ClientSession } from './session.ts';
import { socketDriver } from './socket-driver.ts';

export class SessionKeeper implements Keeper {
  readonly #servers: readonly ServerAddress[];
  readonly #chroot: string;
  readonly #closeWithinMs: number;
  readonly #recorded: MachineRecording | undefined;
  readonly #running = new Set<GuardedWork>();
  #onSettled = (): void => {};
  #handover = Promise.resolve();

  constructor(
    servers: readonly ServerAddress[],
    chroot: string,
    closeWithinMs: number,
    recorded: MachineRecording | undefined,
  ) {
    this.#recorded = recorded;
    this.#servers = servers;
    this.#chroot = chroot;
    this.#closeWithinMs = closeWithinMs;
  }

  /** Call it before work starts under this lock or semaphore. */
  guard(gate: GateAddress): GuardedWork {
    const work = new GuardedWork(gate);
    this.#running.add(work);
    work.onSettled(() => {
      this.#running.delete(work);
      this.#onSettled();
    });
    return work;
  }

  isNeeded(): boolean {
    return this.#running.size > 0;
  }

  /** Resolves when a session that was taken over is closed, or after `closeWithinMs`. */
  whenClosed(): Promise<void> {
    return this.#handover;
  }

  takeOver({ server, resume, timeoutMs, auth }: OpenSession): void {
    const servers = [server, ...this.#servers.filter((other) => other !== server)];
    const input = { timeoutMs, servers: servers.length, resume, auth };
    const continues = this.#recorded;
    const recorded = continues && recording.active?.machine({ machine: 'session', input, continues });
    const driver = socketDriver(servers, input, { probeQuorum: false }, recorded);
    const session = clientSession(driver, input, {
      closeWithinMs: this.#closeWithinMs,
      maxRequestBytes: maxFrameBytes,
    });
    let giveUp: NodeJS.Timeout | undefined;
    const review = (): void => {
      const isConnected = driver.state() === 'connected';
      if (isConnected && this.isNeeded()) this.#deleteUnneeded(session);
      else if (isConnected) void session.close();
      // Without a connection for this long, the ensemble ends the session by itself.
      else if (!this.isNeeded()) giveUp ??= setTimeout(() => void session.close(), timeoutMs).unref();
    };
    this.#onSettled = review;
    session.on('connected', review);
    for (const end of ['expired', 'authFailed'] as const) session.on(end, () => void session.close());
    this.#handover = new Promise((resolve) => {
      // Running work keeps the process alive by itself. A promise that can never settle must not do so through this session.
      const overdue = setTimeout(() => resolve(driver.unref()), this.#closeWithinMs);
      session.on('closed', () => {
        clearTimeout(overdue);
        clearTimeout(giveUp);
        this.#onSettled = () => {};
        resolve();
      });
    });
    review();
  }

  /**
   * Limitation: servers before 3.6 can't list a session's ephemerals, so there all of them stay until the session ends. And
   * the session keeps all its permits of a semaphore for as long as the work under one of them runs.
   */
  #deleteUnneeded(session: ClientSession): void {
    session.submit({ op: 'getEphemerals', prefix: '/' }, {}, (_error, body) => {
      if (body?.op !== 'getEphemerals') return;
      const locks = Array.from(this.#running, ({ gate }) => (this.#chroot + gate.path).replace(/(?<=.)\/$/, ''));
      for (const path of body.ephemerals)
        if (!locks.includes(parentOf(path)!)) session.submit({ op: 'delete', path, version: -1 }, {}, () => {});
    });
  }
}
