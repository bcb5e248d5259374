import { toBase64 } from '../../../zk/base64.ts';

/**
 * Generates one server's session ids. The first byte is the server's id, so that servers never collide. The middle is
 * its start time, so that a restart doesn't reuse ids. The rest counts up.
 *
 * Source: `SessionTrackerImpl.initializeNextSessionId`.
 *
 * @param serverId from 1 to 127
 */
export function sessionIds(serverId: number, startedMs = 0): () => string {
  let nextId = (BigInt(serverId) << 56n) | (((BigInt(Math.floor(startedMs)) << 24n) & 0xffff_ffff_ffff_ffffn) >> 8n);
  return () => `0x${(nextId++).toString(16)}`;
}

/**
 * The password that lets a client resume its session on another connection. Any server can compute it from the session
 * id.
 *
 * It is sixteen bytes of `java.util.Random`, seeded with the id and a ZooKeeper constant, so it isn't a secret from
 * anyone who has read the source.
 *
 * Source: `ZooKeeperServer.generatePasswd`, `java.util.Random.nextBytes`.
 *
 * @param session hexadecimal, such as `0x100000000000000`
 * @returns base64
 */
export function sessionPassword(session: string): string {
  // The 48-bit state is split in two halves, so that the products stay exact.
  const id = parseInt(session.slice(2).slice(-12), 16);
  let high = Math.floor(id / half) ^ scrambler.high;
  let low = (id % half) ^ scrambler.low;
  const bytes = new Uint8Array(16);
  for (let at = 0; at < bytes.length; at += 4) {
    const product = low * multiplier.low + 0xb;
    high = (high * multiplier.low + low * multiplier.high + Math.floor(product / half)) % half;
    low = product % half;
    const word = high * 2 ** 8 + (low >>> 16);
    // The typed array keeps the low byte of each.
    for (let byte = 0; byte < 4; byte++) bytes[at + byte] = word >>> (8 * byte);
  }
  return toBase64(bytes);
}

const half = 2 ** 24;
/** 0x5deece66d. */
const multiplier = { high: 0x5de, low: 0xece66d };
/** The multiplier XOR ZooKeeper's constant 0xb3415c00. */
const scrambler = { high: 0x56d, low: 0xadba6d };
