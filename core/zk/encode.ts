/**
 * Encodes messages, in both directions.
 *
 * Each function returns one frame with its length prefix. They throw a `WireError` for a value that can't be encoded:
 * an xid beyond 32 bits, a zxid beyond 2^53, or data that isn't base64.
 *
 * Source: `zookeeper.jute`, `ClientCnxn` and `FinalRequestProcessor` of Apache ZooKeeper 3.8.
 */
import { errors } from './errors.ts';
import { writeConnectRequest, writeConnectResponse } from './handshake.ts';
import { writeFrame, type JuteWriter } from './jute-writer.ts';
import { notificationXid, type ClientMessage, type ServerMessage } from './messages.ts';
import { writeReplyBody } from './reply-body.ts';
import { codeOf, writeRequestBody } from './request-body.ts';
import { syncConnected, watchEventCodes } from './wire-codes.ts';

/** @throws {WireError} */
export function encodeClientMessage(message: ClientMessage): Uint8Array {
  return writeFrame((jute) => {
    if (message.type === 'connect') {
      writeConnectRequest(jute, message);
    } else {
      jute.int(message.xid, 'xid');
      jute.int(codeOf(message.request), 'op');
      writeRequestBody(jute, message.request);
    }
  });
}

/**
 * @param readOnlyByte whether a connect response ends in the readOnly byte. It must match the client's request: see
 * `endsInReadOnlyByte`.
 * @throws {WireError}
 */
export function encodeServerMessage(message: ServerMessage, { readOnlyByte = true } = {}): Uint8Array {
  return writeFrame((jute) => {
    if (message.type === 'connected') {
      writeConnectResponse(jute, message, readOnlyByte);
    } else if (message.type === 'notification') {
      writeReplyHeader(jute, notificationXid, -1, 0);
      jute.int(watchEventCodes[message.event], 'event');
      jute.int(syncConnected, 'state');
      jute.ustring(message.path);
    } else {
      writeReplyHeader(jute, message.xid, message.zxid, message.error === null ? 0 : errors[message.error].code);
      if (message.body !== null) writeReplyBody(jute, message.body);
    }
  });
}

function writeReplyHeader(jute: JuteWriter, xid: number, zxid: number, error: number): void {
  jute.int(xid, 'xid');
  jute.exactLong(zxid, 'zxid');
  jute.int(error, 'error');
}
