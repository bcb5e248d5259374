/**
 * Access control: permission checks, and validation of ACLs.
 *
 * Source: `ZooKeeperServer.checkACL`, `PrepRequestProcessor.fixupACL`, `DigestAuthenticationProvider`.
 */

import type { ErrorName } from '../../../zk/errors.ts';
import type { Acl, RequestedAcl } from '../../../zk/messages.ts';
import type { AuthInfo } from './auth-infos.ts';

/** What an entry permits. Source: `ZooDefs.Perms`. */
export const permission = { read: 1, write: 2, create: 4, delete: 8, admin: 16 } as const;

/** @param wanted a mask of permissions, any one of which is enough. */
export function permits(acl: readonly Acl[], wanted: number, auth: readonly AuthInfo[]): boolean {
  const entries = acl.filter(({ perms }) => (perms & wanted) !== 0);
  return entries.some((entry) => isAnyone(entry) || auth.some((info) => matches(info, entry)));
}

/** @returns the znode, if it exists and its ACL `permits` this. */
export function accessible<Znode extends { acl: readonly Acl[] }>(
  znode: Znode | undefined,
  wanted: number,
  auth: readonly AuthInfo[],
): Znode | 'NoNode' | 'NoAuth' {
  if (!znode) return 'NoNode';
  return permits(znode.acl, wanted, auth) ? znode : 'NoAuth';
}

/** @returns the ACL to store, with `auth` entries replaced by the client's authenticated identities, or an error. */
export function resolveAcl(acl: readonly RequestedAcl[], auth: readonly AuthInfo[]): Acl[] | ErrorName {
  const unique = withoutDuplicates(acl);
  if (!unique) return 'MarshallingError';
  const resolved: Acl[] = [];
  for (const { perms, scheme, id } of unique) {
    if (scheme === 'auth') {
      // An IP address doesn't count as authentication.
      const identities = auth.filter((info) => info.scheme === 'digest').map((info) => ({ perms, ...info }));
      if (identities.length === 0) return 'InvalidACL';
      resolved.push(...identities);
    } else if (scheme === null || !schemes.includes(scheme)) return 'InvalidACL';
    // Java's validators dereference the id.
    else if (id === null) return 'MarshallingError';
    else if (!isValid(scheme, id)) return 'InvalidACL';
    else resolved.push({ perms, scheme, id });
  }
  return resolved.length === 0 ? 'InvalidACL' : resolved;
}

/** The ACL as a client without the admin permission sees it: digests are hidden. */
export function maskedAcl(acl: readonly Acl[]): Acl[] {
  return acl.map((entry) => (entry.scheme === 'digest' ? { ...entry, id: entry.id.replaceAll(/:.*/g, ':x') } : entry));
}

function isAnyone({ scheme, id }: Acl): boolean {
  return scheme === 'world' && id === 'anyone';
}

function matches(info: AuthInfo, { scheme, id }: Acl): boolean {
  if (info.scheme !== scheme) return false;
  return scheme === 'ip' ? isInIpRange(info.id, id) : info.id === id;
}

const schemes = ['world', 'ip', 'digest'];

function isValid(scheme: string, id: string): boolean {
  if (scheme === 'world') return id === 'anyone';
  return scheme === 'ip' ? isIpRange(id) : /^[^:]*:[^:]+:*$/.test(id);
}

/**
 * Java compares two entries by permissions, then scheme, then id, and throws if it reaches a null string. This uses a
 * set because an ACL can be as large as a request. Source: `ACL.equals`, `Id.equals`.
 *
 * @returns undefined where Java throws.
 */
function withoutDuplicates(acl: readonly RequestedAcl[]): readonly RequestedAcl[] | undefined {
  if (acl.length < 2) return acl;
  const seen = new Set<string>();
  const unique: RequestedAcl[] = [];
  for (const entry of acl) {
    const { perms, scheme, id } = entry;
    const [byPerms, byScheme, whole] = [[perms], [perms, scheme], [perms, scheme, id]].map((key) =>
      JSON.stringify(key),
    );
    if (scheme === null && seen.has(byPerms!)) return undefined;
    if (id === null && seen.has(byScheme!)) return undefined;
    if (!seen.has(whole!)) unique.push(entry);
    seen.add(byPerms!).add(byScheme!).add(whole!);
  }
  return unique;
}

/**
 * An address or a CIDR range in an ACL: `10.0.0.7` or `10.0.0.0/8`. Limitation: IPv4 only, so an IPv6 address never
 * matches.
 *
 * Source: `IPAuthenticationProvider`.
 */
export function isIpRange(text: string): boolean {
  return readRange(text) !== undefined;
}

export function isInIpRange(address: string, range: string): boolean {
  const wanted = readRange(range);
  const given = readAddress(address);
  if (wanted === undefined || given === undefined) return false;
  return wanted.bits === 0 || (given ^ wanted.address) >>> (32 - wanted.bits) === 0;
}

function readRange(text: string): { address: number; bits: number } | undefined {
  const slash = text.indexOf('/');
  const address = readAddress(slash === -1 ? text : text.slice(0, slash));
  const bits = slash === -1 ? 32 : readNumber(text.slice(slash + 1), 32);
  return address === undefined || bits === undefined ? undefined : { address, bits };
}

function readAddress(text: string): number | undefined {
  const bytes = text.split('.').map((part) => readNumber(part, 255));
  if (bytes.length !== 4) return undefined;
  return bytes.reduce(
    (address, byte) => (address === undefined || byte === undefined ? undefined : (address << 8) | byte),
    0,
  );
}

/** Source: `Integer.parseInt`, which takes a sign and leading zeros. */
function readNumber(text: string, max: number): number | undefined {
  const number = /^[+-]?\d+$/.test(text) ? Number(text) : -1;
  return number >= 0 && number <= max ? Math.abs(number) : undefined;
}
