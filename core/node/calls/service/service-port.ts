import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { Gap } from '../../../text/verdict.ts';
import { loopbackAddress, type LoopbackServer } from '../../wire/loopback-http.ts';

/** Tells a port about its callers. */
interface PortCallers {
  /** Call it with each connection that the port accepts. */
  onAccepted(socket: Socket): void;
  /** Whether the port has to notice a caller from another process, even while the service is down. */
  needsWatch(): boolean;
}

/**
 * A port that dies and returns with its service, as that of a real process does. A closed port can't notice callers, so
 * one that needs a watch goes on listening, and resets every connection.
 */
export class ServicePort {
  readonly number: number;
  readonly #loopback: LoopbackServer;
  readonly #sockets = new Set<Socket>();
  readonly #callers: PortCallers;
  #isOpen = true;
  #wasClosed = false;
  #opening: Promise<void> | undefined;
  #failure: Gap | undefined;

  constructor(loopback: LoopbackServer, callers: PortCallers) {
    this.#callers = callers;
    this.#loopback = loopback;
    this.number = loopback.port;
    loopback.server.on('connection', (socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => this.#sockets.delete(socket));
      callers.onAccepted(socket);
      if (!this.#isOpen) this.#kill();
    });
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Whether it still listens, although the service is down. */
  get isWatching(): boolean {
    return !this.#isOpen && this.#loopback.server.listening;
  }

  /** Whether it has ever stopped listening. */
  get wasClosed(): boolean {
    return this.#wasClosed;
  }

  /** Why it couldn't be opened again. It then stays closed. */
  get failure(): Gap | undefined {
    return this.#failure;
  }

  /** Closing resets every connection, including idle ones. */
  setOpen(isOpen: boolean): void {
    if (isOpen === this.#isOpen || this.#failure) return;
    this.#isOpen = isOpen;
    if (this.#opening) return;
    if (!isOpen) this.#kill();
    else if (!this.#loopback.server.listening) this.#opening = this.#listen();
  }

  async settled(): Promise<void> {
    await this.#opening;
  }

  #kill(): void {
    // Node can't reset a socket that it is already shutting down.
    for (const socket of this.#sockets) if (socket.writable) socket.resetAndDestroy();
    if (this.#callers.needsWatch()) return;
    this.#wasClosed = true;
    this.#loopback.server.close();
  }

  async #listen(): Promise<void> {
    try {
      await once(this.#loopback.server.listen(this.number, loopbackAddress), 'listening');
      if (!this.#isOpen) this.#kill();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      const reason = code === 'EADDRINUSE' ? 'something else took the port while the service was down' : code;
      this.#isOpen = false;
      const says = `The service could not restart on port ${this.number}: ${reason}.`;
      this.#failure = { code: 'spoiled', says, advice: 'Give it a port that nothing else uses.' };
    }
    this.#opening = undefined;
  }
}
