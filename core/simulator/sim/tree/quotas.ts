/**
 * Quotas. For each path that has a `zookeeper_limits` znode under `/zookeeper/quota`, the server keeps the subtree's
 * usage in a sibling `zookeeper_stats`. The usage changes without a transaction of its own, and fires no watches.
 *
 * Source: `DataTree.createNode`, `deleteNode`, `setData`; `PathTrie`, `Quotas`. Where an odd path would crash a real
 * server, nothing is counted here.
 */
import { joinPath, rootPath } from '../../../zk/paths.ts';
import { byteLength, type TreeNode } from './znode.ts';
import type { ErrorName } from '../../../zk/errors.ts';
import { fromBase64, toBase64 } from '../../../zk/base64.ts';
import { decodeUtf8Loosely, encodeUtf8 } from '../../../zk/utf8.ts';

const systemRoot = '/zookeeper';
const quotaRoot = '/zookeeper/quota';
const limitsName = 'zookeeper_limits';
const statsName = 'zookeeper_stats';

export type QuotaLookup = { limits: QuotaStats; usage: QuotaStats } | 'unreadable' | undefined;

export function quotas(find: (path: string) => TreeNode | undefined) {
  /** Paths that have a quota, without trailing or doubled slashes. */
  const limited = new Set<string>();

  /** The path itself or its nearest ancestor that has a quota. */
  function nearest(path: string): string | undefined {
    if (limited.size === 0) return undefined;
    const names = namesIn(path);
    for (let depth = names.length; depth > 0; depth--) {
      const above = `/${names.slice(0, depth).join('/')}`;
      if (limited.has(above)) return above;
    }
    return undefined;
  }

  function add(path: string, count: number, bytes: number): void {
    const quota = nearest(path);
    const znode = quota === undefined ? undefined : find(`${quotaRoot}${quota}/${statsName}`);
    const stats = znode && readQuotaStats(znode.data);
    if (!stats) return;
    const { count: usedCount = -1, bytes: usedBytes = -1 } = stats;
    znode.data = writeQuotaStats({ ...stats, count: usedCount + count, bytes: usedBytes + bytes });
  }

  function countAll(path: string): { count: number; bytes: number } {
    const znode = find(path);
    if (!znode) return { count: 0, bytes: 0 };
    const total = { count: 1, bytes: byteLength(znode.data) };
    for (const name of znode.children.keys()) {
      const { count, bytes } = countAll(joinPath(path || rootPath, name));
      total.count += count;
      total.bytes += bytes;
    }
    return total;
  }

  return {
    created(path: string, data: string | null): void {
      const [parent, name] = split(path);
      if (parent.startsWith(quotaRoot)) {
        const quota = parent.slice(quotaRoot.length);
        if (name === limitsName && quota !== '') limited.add(`/${namesIn(quota).join('/')}`);
        const stats = name === statsName ? find(`${quotaRoot}${quota}/${statsName}`) : undefined;
        if (stats) stats.data = writeQuotaStats(countAll(quota));
      }
      add(path, 1, byteLength(data));
    },
    deleted(path: string, data: string | null): void {
      const [parent, name] = split(path);
      const isLimits = parent.startsWith(systemRoot) && name === limitsName;
      if (isLimits) limited.delete(`/${namesIn(parent.slice(quotaRoot.length)).join('/')}`);
      add(path, -1, -byteLength(data));
    },
    changed: (path: string, before: string | null, after: string | null) =>
      add(path, 0, byteLength(after) - byteLength(before)),
    /** The limits and usage of the nearest quota, if there is one. */
    on(path: string): QuotaLookup {
      const quota = nearest(path);
      if (quota === undefined) return undefined;
      const [limits, usage] = [limitsName, statsName].map((name) => find(`${quotaRoot}${quota}/${name}`));
      if (!limits || !usage) return undefined;
      const stats = { limits: readQuotaStats(limits.data), usage: readQuotaStats(usage.data) };
      return stats.limits && stats.usage ? { limits: stats.limits, usage: stats.usage } : 'unreadable';
    },
  };
}

function split(path: string): [parent: string, name: string] {
  const slash = path.lastIndexOf('/');
  return [path.slice(0, slash), path.slice(slash + 1)];
}

/** Source: `PathTrie.split`, which skips blank names. */
function namesIn(path: string): string[] {
  // Java's `trim` treats every character up to U+0020 as blank.
  return path.split('/').filter((name) => !/^[\0- ]*$/.test(name));
}

/**
 * Checks a change against the hard limits. Soft limits reject nothing.
 *
 * Source: `ZooKeeperServer.checkQuota`, which does so only when `enforceQuota` is set.
 */
export function quotaError(quota: QuotaLookup, count: number, bytes: number): ErrorName | undefined {
  if (quota === undefined) return undefined;
  if (quota === 'unreadable') return 'MarshallingError';
  const { limits, usage } = quota;
  const exceeds = (limit = -1, used = -1, more: number) => more !== 0 && limit > -1 && used + more > limit;
  const tooMany = exceeds(limits['countHardLimit'], usage['count'], count);
  const tooMuch = exceeds(limits['byteHardLimit'], usage['bytes'], bytes);
  return tooMany || tooMuch ? 'QuotaExceeded' : undefined;
}

/**
 * A quota's limits or usage, as stored in a znode: `count=2,bytes=11`, or with hard limits
 * `count=-1,bytes=-1=;byteHardLimit=100;countHardLimit=5`. A missing value is -1.
 *
 * Source: `org.apache.zookeeper.StatsTrack`.
 */
type QuotaStats = Record<string, number>;

/** @returns undefined for invalid data, which makes a real ZooKeeper exit. */
export function readQuotaStats(data: string | null): QuotaStats | undefined {
  if (data === null) return undefined;
  const text = decodeUtf8Loosely(fromBase64(data)).replace(/[,;]+$/, '');
  const stats: QuotaStats = {};
  for (const pair of text === '' ? [] : text.split(/[,;]+/)) {
    const [key = '', value] = pair.replace(/=+$/, '').split('=');
    if (value === undefined || !/^([+-]?\d+)?$/.test(value)) return undefined;
    stats[key] = value === '' ? -1 : Number(value);
  }
  return stats;
}

/** Count, then bytes, then the rest after a stray `=`, which makes parsers before 3.7 stop there. */
export function writeQuotaStats(stats: QuotaStats): string {
  const { count = -1, bytes = -1, ...others } = stats;
  const rest = Object.keys(others)
    .sort()
    .map((key) => `;${key}=${others[key]}`);
  const text = `count=${count},bytes=${bytes}${rest.length > 0 ? '=' : ''}${rest.join('')}`;
  return toBase64(encodeUtf8(text));
}
