/**
 * Quotas: for a path with a znode `zookeeper_limits` under `/zookeeper/quota`, a server keeps count of what is below it
 * in `zookeeper_stats` beside that. Such a count changes without a transaction of its own, and tells nobody.
 *
 * Source: `DataTree.createNode`, `deleteNode`, `setData`; `PathTrie`, `Quotas`. Where those fail for an odd path, and
 * with them the whole server, nothing is counted here.
 */
import { joinPath, rootPath } from '../../zk/paths.ts';
import { byteLength, type TreeNode } from './znode.ts';
import type { ErrorName } from '../../zk/errors.ts';
import type { TreeView } from './data-tree.ts';
import { fromBase64, toBase64 } from '../../zk/base64.ts';
import { decodeUtf8Loosely, encodeUtf8 } from '../../zk/utf8.ts';

const own = '/zookeeper';
const home = '/zookeeper/quota';
const limitsName = 'zookeeper_limits';
const statsName = 'zookeeper_stats';

export function quotas(find: (path: string) => TreeNode | undefined) {
  /** Paths that have a quota, without slashes at the end or doubled ones. */
  const limited = new Set<string>();

  /** The nearest path above, or this one, that has a quota. */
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
    const znode = quota === undefined ? undefined : find(`${home}${quota}/${statsName}`);
    const stats = znode && readQuotaStats(znode.data);
    if (!stats) return;
    const { count: counted = -1, bytes: weighed = -1 } = stats;
    znode.data = writeQuotaStats({ ...stats, count: counted + count, bytes: weighed + bytes });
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
      if (parent.startsWith(home)) {
        const quota = parent.slice(home.length);
        if (name === limitsName && quota !== '') limited.add(`/${namesIn(quota).join('/')}`);
        const stats = name === statsName ? find(`${home}${quota}/${statsName}`) : undefined;
        if (stats) stats.data = writeQuotaStats(countAll(quota));
      }
      add(path, 1, byteLength(data));
    },
    deleted(path: string, data: string | null): void {
      const [parent, name] = split(path);
      const isOwn = parent.startsWith(own) && name === limitsName;
      if (isOwn) limited.delete(`/${namesIn(parent.slice(home.length)).join('/')}`);
      add(path, -1, -byteLength(data));
    },
    changed: (path: string, before: string | null, after: string | null) =>
      add(path, 0, byteLength(after) - byteLength(before)),
    /** What is allowed below the nearest path with a quota, and what there is; undefined when there is no such path. */
    on(path: string): { limits: QuotaStats; usage: QuotaStats } | 'unreadable' | undefined {
      const quota = nearest(path);
      if (quota === undefined) return undefined;
      const [limits, usage] = [limitsName, statsName].map((name) => find(`${home}${quota}/${name}`));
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

/** Source: `PathTrie.split`, which passes over names of nothing but blanks. */
function namesIn(path: string): string[] {
  // What Java calls blank.
  return path.split('/').filter((name) => !/^[\0- ]*$/.test(name));
}

/**
 * Whether a change would take more than a hard limit allows; a soft limit forbids nothing.
 *
 * Source: `ZooKeeperServer.checkQuota`, which does so only when `enforceQuota` is set.
 */
export function quotaError(tree: TreeView, path: string, count: number, bytes: number): ErrorName | undefined {
  const quota = tree.quotaOn(path);
  if (quota === undefined) return undefined;
  if (quota === 'unreadable') return 'MarshallingError';
  const { limits, usage } = quota;
  const exceeds = (limit = -1, used = -1, more: number) => more !== 0 && limit > -1 && used + more > limit;
  const tooMany = exceeds(limits['countHardLimit'], usage['count'], count);
  const tooMuch = exceeds(limits['byteHardLimit'], usage['bytes'], bytes);
  return tooMany || tooMuch ? 'QuotaExceeded' : undefined;
}

/**
 * What a quota allows, or what there is of it, as a znode keeps it: `count=2,bytes=11`, and limits that are enforced
 * as `count=-1,bytes=-1=;byteHardLimit=100;countHardLimit=5`. What is not said is -1.
 *
 * Source: `org.apache.zookeeper.StatsTrack`.
 */
export type QuotaStats = Record<string, number>;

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

/** Count first, bytes second, and a stray `=` before the others, which is how readers before 3.7 are made to stop. */
export function writeQuotaStats(stats: QuotaStats): string {
  const { count = -1, bytes = -1, ...others } = stats;
  const rest = Object.keys(others)
    .sort()
    .map((key) => `;${key}=${others[key]}`);
  const text = `count=${count},bytes=${bytes}${rest.length > 0 ? '=' : ''}${rest.join('')}`;
  return toBase64(encodeUtf8(text));
}
