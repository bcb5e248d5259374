/**
 * Drops, delays and duplicates single messages of a live run. On a connection it does what TCP would: a delayed message holds up all that follows
 * it, and a lost one breaks the connection. It works on decoded messages, so TLS makes no difference.
 */
import type { ConnectionEvent } from '../../kernel/actor.ts';
import { latencyMs } from '../../machines/program/design-protocol.ts';
import type { Draft, Typed } from '../../trace/record.ts';
import { dial, type ZkConnection } from '../wire/zk-connection.ts';
import type { RunLoop } from './run-loop.ts';

interface MessageHost {
  loop: RunLoop;
  delayMsOf(sent: number): number;
  copyDelaysMsOf(sent: number): number[];
  record(drafts: readonly Draft[], cause: number | null): number;
  disconnect(actor: string): void;
}

/** One direction of one connection. */
class Lane {
  isBroken = false;
  readonly #loop: RunLoop;
  #held = 0;
  #freeMs = 0;

  constructor(loop: RunLoop) {
    this.#loop = loop;
  }

  pass(delayMs: number, forward: (wasHeld: boolean) => void): void {
    if (delayMs === 0 && this.#held === 0) return forward(false);
    this.#held++;
    this.#freeMs = Math.max(this.#freeMs, this.#loop.now() + delayMs);
    this.#loop.at(this.#freeMs, () => {
      this.#held--;
      if (!this.isBroken) forward(true);
    });
  }
}

/** `sent` is the number of a message's `send` record. */
export class LiveMessageFaults {
  readonly #host: MessageHost;
  readonly #inbound = new Map<string, Lane>();
  readonly #requests = new WeakMap<object, { actor: string; sent: number }>();
  /** A connection outlasts its client's interest while a delayed request is on its way. */
  readonly #connections: ZkConnection[] = [];

  constructor(host: MessageHost) {
    this.#host = host;
  }

  /** Between participants, messages may overtake each other. */
  post(to: string, sent: number, arrive: (isCopy: boolean) => void): void {
    const delayMs = this.#host.delayMsOf(sent);
    if (delayMs === Infinity) return this.#recordLoss(to, sent);
    this.#host.loop.after(latencyMs + delayMs, () => arrive(false));
    for (const laterMs of this.#host.copyDelaysMsOf(sent))
      this.#host.loop.after(latencyMs + delayMs + laterMs, () => arrive(true));
  }

  /** Call it before the message goes to its connection. */
  noteRequest(actor: string, message: Typed, sent: number): void {
    this.#requests.set(message, { actor, sent });
  }

  /** What is still on its way to the actor's connection no longer arrives. */
  resetInbound(actor: string): void {
    const lane = this.#inbound.get(actor);
    if (lane) lane.isBroken = true;
    this.#inbound.set(actor, new Lane(this.#host.loop));
  }

  /** A server's message gets a `send` record when it reaches us, so that faults can count it. */
  receive(actor: string, event: ConnectionEvent, deliver: (sent: number | null) => void): void {
    const lane = this.#inbound.get(actor)!;
    if (lane.isBroken) return event.type === 'disconnected' ? deliver(null) : undefined;
    if (event.type !== 'received') return lane.pass(0, () => deliver(null));
    const { message } = event;
    const sent = this.#host.record([{ ...this.#stamp('ensemble'), kind: 'send', to: actor, message }], null);
    const delayMs = this.#host.delayMsOf(sent);
    if (delayMs === Infinity) this.#breakConnection(actor, actor, sent);
    else lane.pass(delayMs, () => deliver(sent));
  }

  wrapDial(open = dial): typeof dial {
    return (server, listener) => {
      const lane = new Lane(this.#host.loop);
      let active: typeof listener | undefined = listener;
      const connection = open(server, {
        opened: () => active?.opened(),
        received: (message) => active?.received(message),
        ended(why, kind) {
          lane.isBroken = true;
          active?.ended(why, kind);
        },
      });
      this.#connections.push(connection);
      return {
        send: (message) => this.#send(lane, message, () => connection.send(message)),
        drop() {
          active = undefined;
          lane.pass(0, () => connection.drop());
        },
      };
    };
  }

  close(): void {
    for (const connection of this.#connections) connection.drop();
  }

  #send(lane: Lane, message: object, write: () => void): void {
    const { actor, sent } = this.#requests.get(message)!;
    const delayMs = this.#host.delayMsOf(sent);
    if (delayMs === Infinity) return this.#breakConnection(actor, 'ensemble', sent);
    lane.pass(delayMs, (wasHeld) => {
      if (wasHeld) this.#host.record([{ ...this.#stamp('ensemble'), kind: 'arrive', from: actor }], sent);
      write();
    });
  }

  #breakConnection(actor: string, receiver: string, sent: number): void {
    this.#recordLoss(receiver, sent);
    this.#inbound.get(actor)!.isBroken = true;
    this.#host.disconnect(actor);
  }

  #recordLoss(receiver: string, sent: number): void {
    this.#host.record([{ ...this.#stamp(receiver), kind: 'lost', why: 'loss' }], sent);
  }

  #stamp(actor: string): Pick<Draft, 'atMs' | 'actor' | 'cause'> {
    return { atMs: this.#host.loop.now(), actor, cause: null };
  }
}
