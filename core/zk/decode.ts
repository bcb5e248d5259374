/**
 * Decodes frames after the handshake, in both directions. Whatever the input, these functions throw only `WireError`.
 *
 * Source: `zookeeper.jute`, `ClientCnxn` and `FinalRequestProcessor` of Apache ZooKeeper 3.8.
 */
import { toBase64 } from './base64.ts';
import { errorName } from './errors.ts';
import { JuteReader } from './jute-reader.ts';
import { authXid, notificationXid, pingXid, setWatchesXid } from './messages.ts';
import type { Notification, Op, Reply, Request, RequestMessage } from './messages.ts';
import { readReplyBody, readStat } from './reply-body.ts';
import { readRequestBody } from './request-body.ts';
import { decodeUtf8Loosely } from './utf8.ts';
import { createContainerCode, opCodes, watchEventCodes, wordFor } from './wire-codes.ts';
import { WireError } from './wire-error.ts';

const headerBytes = 8;

/**
 * Decodes a client's frame. createContainer becomes a create2, which is how it is answered. A malformed request becomes
 * `unreadable`, because a server answers that too. Like a server, this ignores trailing bytes and reads invalid UTF-8
 * as U+FFFD.
 *
 * @throws {WireError} when there is no header.
 */
export function decodeRequest(frame: Uint8Array): RequestMessage {
  const jute = new JuteReader(frame, decodeUtf8Loosely);
  const xid = jute.int('xid');
  const code = jute.int('op');
  const body = frame.subarray(headerBytes);
  return { type: 'request', xid, request: readRequest(jute, code) ?? unreadable(code, body) };
}

/** @returns undefined for an unknown op code or a malformed body. */
function readRequest(jute: JuteReader, code: number): Request | undefined {
  const op = code === createContainerCode ? 'create2' : wordFor(opCodes, code);
  if (op === undefined) return undefined;
  try {
    return readRequestBody(jute, op, code);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function unreadable(code: number, body: Uint8Array): Request {
  const hasNull = readRequest(new JuteReader(body, decodeUtf8Loosely, ''), code) !== undefined;
  return { op: 'unreadable', code, body: toBase64(body), ...(hasNull && { hasNull }) };
}

/**
 * Decodes a server's frame.
 *
 * An unknown error code is rejected rather than mapped to SystemError, so that a trace never shows an error that the
 * server didn't send. Dropping the connection leaves the outcome just as uncertain.
 *
 * @param opOf the op of the pending request with an xid, which the reply doesn't include. Not called for pings and
 * auths, which have fixed xids.
 * @throws {WireError}
 */
export function decodeServerMessage(frame: Uint8Array, opOf: (xid: number) => Op | undefined): Reply | Notification {
  const jute = new JuteReader(frame);
  const xid = jute.int('xid');
  if (xid === notificationXid) return readNotification(jute);
  const zxid = jute.exactLong('zxid');
  const code = jute.int('error');
  const op = opUnder(xid, opOf);
  if (op === undefined) throw new WireError(`a reply to xid ${xid}, which has no pending request`);
  if (code === 0) {
    const body = readReplyBody(jute, op);
    // The server answers a create of a container as if it had been a create2.
    if (op === 'create' && jute.left() > 0) readStat(jute);
    jute.end(`a reply to ${op}`);
    return { type: 'reply', xid, zxid, error: null, body };
  }
  const error = errorName(code);
  if (error === undefined) throw new WireError(`error code ${code} in a reply to ${op}: there is no such code`);
  jute.end(`a reply of ${error}`);
  return { type: 'reply', xid, zxid, error, body: null };
}

function opUnder(xid: number, opOf: (xid: number) => Op | undefined): Op | undefined {
  if (xid === pingXid) return 'ping';
  if (xid === authXid) return 'auth';
  // Restoring watches can take several requests, which all share one xid.
  return opOf(xid) ?? (xid === setWatchesXid ? 'setWatches' : undefined);
}

/** Ignores the header and the connection state. The header's zxid is -1 up to 3.8, and that of the change since 3.9. */
function readNotification(jute: JuteReader): Notification {
  jute.long('zxid');
  jute.int('error');
  const code = jute.int('event');
  const event = wordFor(watchEventCodes, code);
  if (event === undefined) throw new WireError(`unknown watch event ${code}`);
  jute.int('state');
  const path = jute.ustring('path');
  jute.end('a notification');
  return { type: 'notification', event, path };
}
