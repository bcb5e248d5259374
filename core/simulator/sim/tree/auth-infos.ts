import { fromBase64 } from '../../../zk/base64.ts';
import { digestId } from '../../../zk/digest-id.ts';
import type { ClientInfo } from '../../../zk/messages.ts';
import { decodeUtf8Loosely } from '../../../zk/utf8.ts';
import { javaHashCode, spread } from './java-hash-set.ts';

/** An identity of a connection: its address from the start, plus any it has authenticated as since. */
export interface AuthInfo {
  scheme: 'ip' | 'digest';
  id: string;
}

/** The identities of one connection, not of its session: a client that takes the session over has to authenticate again. */
export type AuthInfos = ReturnType<typeof authInfos>;

/** @param address where the connection comes from, such as `127.0.0.1`. */
export function authInfos(address: string) {
  const ipIdentity: AuthInfo = { scheme: 'ip', id: address };
  let known = [ipIdentity];

  return {
    /** @returns whether the credentials are accepted: any `name:password` for `digest`, anything for `ip`. */
    add(scheme: string, auth: string | null): boolean {
      const info = scheme === 'ip' ? ipIdentity : scheme === 'digest' ? digestOf(auth) : undefined;
      if (!info) return false;
      if (!known.some((other) => other.scheme === scheme && other.id === info.id)) known = inBuckets([...known, info]);
      return true;
    },
    /** In Java's iteration order, which is visible in whoAmI and in expanded `auth` ACLs. */
    list: (): readonly AuthInfo[] => known,
  };
}

/** A whoAmI entry, which shows only the user name of a digest. Source: `AuthUtil.getClientInfos`. */
export function clientInfo({ scheme, id }: AuthInfo): ClientInfo {
  return { scheme, user: scheme === 'digest' ? id.slice(0, id.indexOf(':')) : id };
}

function digestOf(auth: string | null): AuthInfo | undefined {
  return auth === null ? undefined : { scheme: 'digest', id: digestId(decodeUtf8Loosely(fromBase64(auth))) };
}

/** The iteration order of a `ConcurrentHashMap`, which starts with 16 buckets and grows at 12 entries. */
function inBuckets(infos: readonly AuthInfo[]): AuthInfo[] {
  let capacity = 16;
  while (infos.length >= 0.75 * capacity) capacity *= 2;
  const placed = infos.map((info) => ({ info, bucket: spread(hashOf(info)) & (capacity - 1) }));
  return placed.sort((a, b) => a.bucket - b.bucket).map(({ info }) => info);
}

/** Source: `Id.hashCode`, as jute writes it. */
function hashOf({ scheme, id }: AuthInfo): number {
  return [scheme, id].reduce((hash, text) => (Math.imul(37, hash) + javaHashCode(text)) | 0, 17);
}
