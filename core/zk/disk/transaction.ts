/**
 * One transaction of the log: the session that requested it, when the leader received it, and what it changed.
 *
 * Reads, watches, heartbeats and connections are not logged. A failed write is, as a transaction without changes.
 *
 * Source: `TxnHeader`, `zookeeper.jute` and `SerializeUtils.deserializeTxn` of Apache ZooKeeper 3.8.
 */
import { JuteReader } from '../jute-reader.ts';
import { decodeUtf8Loosely } from '../utf8.ts';
import { createContainerCode, deleteContainerCode, errorCode, opCodes } from '../wire-codes.ts';
import { WireError } from '../wire-error.ts';

export interface Transaction {
  zxid: number;
  /** By the leader's clock, in milliseconds since 1970. */
  atMs: number;
  /** The session that sent the request. */
  session: string;
  /** Whether the server initiated it. For a closed session, this means that the session expired. */
  byServer: boolean;
  changes: readonly LoggedChange[];
  /** A damaged record precedes it in this log, so others may be missing. */
  isAfterDamage?: true;
}

export type LoggedChange =
  | {
      type: 'created';
      path: string;
      /** Null unless it was asked for. */
      data: Uint8Array | null;
      isEphemeral: boolean;
      /** How many children the parent has ever had, this one included; -1 if an old server did not log it. */
      siblings: number;
    }
  | { type: 'deleted'; path: string }
  | { type: 'sessionOpened'; timeoutMs: number }
  /** `paths`: the ephemerals that go with it; absent before 3.6. */
  | { type: 'sessionClosed'; paths?: readonly string[] };

/** Only servers use it. */
const createSessionCode = -10;

export interface Reading {
  /** Faster than the default, if the platform has one. */
  decodeText?: (bytes: Uint8Array, from?: number, to?: number) => string;
  /** Whether to read znode data, which is skipped by default. */
  data?: boolean;
}

/**
 * @param record where it is, as `nextRecord` found it.
 * @throws {WireError} when the bytes are not a transaction.
 */
export function readTransaction(
  bytes: Uint8Array,
  { from, to }: { from: number; to: number },
  reading: Reading = {},
): Transaction {
  const jute = new JuteReader(bytes, reading.decodeText ?? decodeUtf8Loosely, '', from, to);
  const session = jute.hexLong('session');
  const byServer = jute.int('cxid') === 0;
  const zxid = jute.exactLong('zxid');
  const atMs = jute.exactLong('time');
  const changes = readChanges(jute, jute.int('type'), reading);
  return { zxid, atMs, session, byServer, changes };
}

const none: readonly LoggedChange[] = [];

function readChanges(jute: JuteReader, type: number, reading: Reading): readonly LoggedChange[] {
  switch (type) {
    case opCodes.create:
    case opCodes.create2:
    case opCodes.createTTL:
    case createContainerCode:
      return [readCreated(jute, type, reading)];
    case opCodes.delete:
    case deleteContainerCode:
      return [{ type: 'deleted', path: jute.ustring('path') }];
    case createSessionCode:
      return [{ type: 'sessionOpened', timeoutMs: jute.int('timeout') }];
    case opCodes.closeSession:
      return [{ type: 'sessionClosed', ...readClosedPaths(jute) }];
    case opCodes.multi:
      return readMulti(jute, reading);
    default:
      return none;
  }
}

function readCreated(jute: JuteReader, type: number, reading: Reading): LoggedChange {
  const path = jute.ustring('path');
  const data = reading.data ? jute.buffer('data') : null;
  if (!reading.data) jute.skip('data');
  skipAcl(jute);
  const isEphemeral = (type === opCodes.create || type === opCodes.create2) && jute.bool('ephemeral');
  // Not logged before 3.4.
  const siblings = jute.left() >= 4 ? jute.int('parentCVersion') : -1;
  return { type: 'created', path, data, isEphemeral, siblings };
}

export function skipAcl(jute: JuteReader): void {
  for (let left = jute.int('acl'); left > 0; left--) {
    jute.int('perms');
    jute.skip('scheme');
    jute.skip('id');
  }
}

/** Logged since 3.6, unless `closeSessionTxn.enabled` is off; what follows is then a digest, which does not parse as a list. */
function readClosedPaths(jute: JuteReader): { paths?: readonly string[] } {
  if (jute.left() === 0) return {};
  try {
    return { paths: jute.vector('paths', 4, () => jute.ustring('path')) ?? [] };
  } catch (error) {
    if (error instanceof WireError) return {};
    throw error;
  }
}

/** If one part failed, none of it happened. */
function readMulti(jute: JuteReader, reading: Reading): readonly LoggedChange[] {
  const parts =
    jute.vector('transactions', 8, () => ({ type: jute.int('type'), body: jute.buffer('transaction') })) ?? [];
  if (parts.some(({ type }) => type === errorCode)) return none;
  return parts.flatMap(({ type, body }) => {
    if (!body) return [];
    return readChanges(new JuteReader(body, reading.decodeText ?? decodeUtf8Loosely, ''), type, reading);
  });
}
