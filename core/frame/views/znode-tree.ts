import type { Znodes, ZnodeHistory } from '../../facts/znodes.ts';
import type { Queue } from '../../facts/holdings.ts';
import { countUntil } from '../reading/timeline.ts';

/** A row of the tree. */
export interface ZnodeNow {
  path: string;
  name: string;
  /** 0 for a child of the root. */
  depth: number;
  owner: string;
  ephemeral: boolean;
  czxid: number;
  watchers: string[];
  /** Its recent change, if any. */
  news: 'created' | 'changed' | 'deleted' | null;
}

/**
 * @param sinceMs changes after this instant count as new; znodes deleted since then are still shown, as ghosts.
 * @returns the tree, with each znode after its parent.
 */
export function treeAt(znodes: Znodes, { watches }: Pick<Queue, 'watches'>, atMs: number, sinceMs: number): ZnodeNow[] {
  const { all, createdMs } = znodes;
  const here = all.slice(0, countUntil(createdMs, atMs)).filter(({ deletedMs }) => deletedMs > sinceMs);
  const paths = new Set(here.map(({ path }) => path));
  const watchersOf = new Map<string, string[]>();
  for (const { participant, path, setMs, firedMs } of watches)
    if (setMs <= atMs && firedMs > atMs) watchersOf.set(path, [...(watchersOf.get(path) ?? []), participant]);
  return here
    .sort((a, b) => compare(orderOf(a.path), orderOf(b.path)))
    .map((znode) => ({
      path: znode.path,
      owner: znode.owner,
      ephemeral: znode.owner !== '',
      czxid: znode.czxid,
      name: znode.path.slice(parentIn(znode.path, paths).length).replace(/^\//, ''),
      depth: depthIn(znode.path, paths),
      watchers: watchersOf.get(znode.path) ?? [],
      news: newsOf(znode, atMs, sinceMs),
    }));
}

/** Shortens a long znode name by dropping the prefix with which a recipe marks its owner. */
export function shortName(name: string): string {
  return name.length <= 24 ? name : `…${/[a-z_]*-?\d{10}$/i.exec(name)?.[0] ?? name.slice(-20)}`;
}

function newsOf({ createdMs, deletedMs, changedMs }: ZnodeHistory, atMs: number, sinceMs: number): ZnodeNow['news'] {
  if (deletedMs <= atMs) return 'deleted';
  if (createdMs > sinceMs) return 'created';
  return (changedMs[countUntil(changedMs, atMs) - 1] ?? -1) > sinceMs ? 'changed' : null;
}

/** Siblings are ordered by sequence number if they have one, regardless of prefix. */
function orderOf(path: string): string {
  return path
    .split('/')
    .map((name) => `${/\d{10}$/.exec(name)?.[0] ?? ''}${name}`)
    .join('\u0000');
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The nearest known ancestor. Znodes that existed before the run aren't in the trace. */
function parentIn(path: string, paths: ReadonlySet<string>): string {
  let above = path.slice(0, path.lastIndexOf('/'));
  while (above !== '' && !paths.has(above)) above = above.slice(0, above.lastIndexOf('/'));
  return above;
}

function depthIn(path: string, paths: ReadonlySet<string>): number {
  const above = parentIn(path, paths);
  return above === '' ? 0 : 1 + depthIn(above, paths);
}

/** Limits a list to `room` rows, always including the selected one. @returns them, and how many were left out. */
export function fold<T>(
  rows: readonly T[],
  room: number,
  isSelected: (row: T) => boolean,
): { shown: T[]; more: number } {
  if (rows.length <= room) return { shown: [...rows], more: 0 };
  const shown = rows.slice(0, room);
  const chosen = rows.find(isSelected);
  if (chosen !== undefined && !shown.includes(chosen)) shown[room - 1] = chosen;
  return { shown, more: rows.length - room };
}
