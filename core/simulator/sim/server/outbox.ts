import type { Draft } from '../../../trace/record.ts';
import type { ServerMessage } from '../../../zk/messages.ts';
import type { PeerMessage } from '../quorum/peer-message.ts';

export type ServerOutput =
  | { kind: 'send'; connection: string; message: ServerMessage }
  /** The server neither sends on nor reads from the connection again. */
  | { kind: 'close'; connection: string }
  /** A change inside the server. The driver fills in `cause`. */
  | { kind: 'record'; record: Draft };

export type PeerOutput = ServerOutput | { kind: 'peer'; from: string; to: string; message: PeerMessage };

/** A record without its time, actor and cause. */
export type RecordBody<D = Draft> = D extends Draft ? Omit<D, 'atMs' | 'actor' | 'cause'> : never;

export type Outbox = ReturnType<typeof outbox>;

/** Collects, in order, the outputs that the server `name` produces while it handles one input. */
export function outbox(name: string) {
  let instantMs = 0;
  let outputs: PeerOutput[] = [];
  let isFirst = true;
  return {
    nowMs: () => instantMs,
    record: (body: RecordBody) =>
      void outputs.push({ kind: 'record', record: { atMs: instantMs, actor: name, cause: null, ...body } }),
    sendToPeer: (to: string, message: PeerMessage) => void outputs.push({ kind: 'peer', from: name, to, message }),
    send: (connection: string, message: ServerMessage) => void outputs.push({ kind: 'send', connection, message }),
    close: (connection: string) => void outputs.push({ kind: 'close', connection }),
    /** @returns the outputs of `action`. The first call also returns those of the server's start-up. */
    collect(nowMs: number, action: () => void): PeerOutput[] {
      instantMs = nowMs;
      if (!isFirst) outputs = [];
      isFirst = false;
      action();
      return outputs;
    },
    hasStartupOutputs: () => isFirst && outputs.length > 0,
  };
}
