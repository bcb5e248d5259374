import type { Acl, Request } from '../../../zk/messages.ts';
import type { AuthInfo } from '../tree/auth-infos.ts';
import type { Txn, TxnHeader } from '../tree/txn.ts';
import { encodeUtf8 } from '../../../zk/utf8.ts';
import { byteLength } from '../tree/znode.ts';

/** A transaction that waits for a quorum. Source: `Leader.Proposal`, `Request`. */
export interface Proposal {
  header: TxnHeader;
  txn: Txn;
  /** Absent when no client waits for it, as when a session expires. */
  asker?: Asker;
  /** Whether every setData in the request was conditional on a version. Only set on the leader. */
  namesVersions?: true;
  /** The request behind an error, which doesn't say what was asked. Only set on the leader. */
  rejected?: Submission['ask'];
}

/** The client waiting for the outcome. Its server identifies it by a ticket. */
export interface Asker {
  server: string;
  ticket: number;
}

/** A request that a server forwards to the leader. */
export interface Submission {
  session: string;
  ask: Request | { op: 'createSession'; timeoutMs: number } | { op: 'deleteContainer'; path: string };
  /** The connection's authenticated identities at the time of the request. */
  auth?: readonly AuthInfo[];
  asker?: Asker;
}

/**
 * What a leader has proposed and not yet committed. A proposal is committed when a quorum has it on disk and all
 * before it are committed. Source: `Leader.outstandingProposals`, `Leader.tryToCommit`.
 */
export function outstanding(quorum: number) {
  const waiting = new Map<number, { proposal: Proposal; acks: Set<string> }>();
  return {
    add: (proposal: Proposal) => void waiting.set(proposal.header.zxid, { proposal, acks: new Set() }),
    /** @returns the number of acks so far, or undefined if the proposal isn't outstanding. */
    ack: (zxid: number, server: string): number | undefined => waiting.get(zxid)?.acks.add(server).size,
    /** Removes and returns the next proposal if it can be committed. */
    take(): Proposal | undefined {
      for (const [zxid, { proposal, acks }] of waiting) {
        if (acks.size < quorum) return undefined;
        waiting.delete(zxid);
        return proposal;
      }
      return undefined;
    },
    /** In the order of their zxids. */
    all: (): readonly Proposal[] => Array.from(waiting.values(), ({ proposal }) => proposal),
  };
}

/** The header (client, cxid, zxid, time, type) and the trailing tree digest. */
const envelopeBytes = 8 + 4 + 8 + 8 + 4 + (4 + 8);
const countBytes = 4;
const intBytes = 4;

/** A proposal's size on the wire. Source: `SerializeUtils.serializeRequest`, `TxnDigest`. */
export function proposalBytes(txn: Txn): number {
  return envelopeBytes + txnBytes(txn);
}

function txnBytes(txn: Txn): number {
  switch (txn.type) {
    case 'createSession':
    case 'error':
      return intBytes;
    case 'closeSession':
      return countBytes + sum(txn.paths, textBytes);
    case 'delete':
      return textBytes(txn.path);
    case 'check':
      return textBytes(txn.path) + intBytes;
    case 'setData':
      return textBytes(txn.path) + dataBytes(txn.data) + intBytes;
    case 'setACL':
      return textBytes(txn.path) + aclBytes(txn.acl) + intBytes;
    case 'create': {
      // A plain create has a one-byte ephemeral flag, and a TTL create has the TTL instead.
      const extraBytes = { persistent: 1, ephemeral: 1, container: 0, ttl: 8 }[txn.kind];
      return textBytes(txn.path) + dataBytes(txn.data) + aclBytes(txn.acl) + extraBytes + intBytes;
    }
    case 'multi':
      return countBytes + sum(txn.parts, (part) => intBytes + countBytes + txnBytes(part));
  }
}

function textBytes(text: string): number {
  return countBytes + encodeUtf8(text).length;
}

function dataBytes(data: string | null): number {
  return countBytes + byteLength(data);
}

function aclBytes(acl: readonly Acl[]): number {
  return countBytes + sum(acl, ({ scheme, id }) => intBytes + textBytes(scheme) + textBytes(id));
}

function sum<Item>(items: readonly Item[], sizeOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + sizeOf(item), 0);
}
