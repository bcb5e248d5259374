import type { Trace, TraceRecord, Typed } from '../../trace/record.ts';
import type { Sessions, Watching } from '../../facts/sessions.ts';
import { countUntil } from '../reading/timeline.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';

/** One znode, from its creation to its deletion. */
export interface ZnodeHistory {
  path: string;
  /** The participant whose session owns it; empty for a persistent znode. */
  owner: string;
  czxid: number;
  createdMs: number;
  deletedMs: number;
  changedMs: number[];
}

/** The znodes of a run, in order of creation. */
export interface Znodes {
  all: readonly ZnodeHistory[];
  createdMs: readonly number[];
  /** Whether the trace has the servers' own records, or only what clients saw. */
  known: 'by the ensemble' | 'by its clients';
}

export function znodesOf(trace: Trace, sessions: Sessions): Znodes {
  const all: ZnodeHistory[] = [];
  const standing = new Map<string, ZnodeHistory>();
  const latest = new Map<string, number>();
  const seen = trace.records.some(({ kind }) => kind === 'znode');
  for (const { what, atMs, path, zxid, owner } of saidOf(trace, sessions)) {
    // Every server records a change when it applies it, so only the first record counts.
    if (seen && zxid <= (latest.get(path) ?? -1)) continue;
    latest.set(path, zxid);
    const found = standing.get(path);
    if (what === 'created' && !found) {
      const znode = { path, owner, czxid: zxid, createdMs: atMs, deletedMs: Infinity, changedMs: [] };
      standing.set(path, znode);
      all.push(znode);
    } else if (what === 'changed') found?.changedMs.push(atMs);
    else if (what === 'deleted' && found) {
      found.deletedMs = atMs;
      standing.delete(path);
    }
  }
  const createdMs = all.map((znode) => znode.createdMs);
  return { all, createdMs, known: seen ? 'by the ensemble' : 'by its clients' };
}

/** A row of the tree. */
export interface ZnodeNow {
  path: string;
  name: string;
  /** 0 for a child of the root. */
  depth: number;
  owner: string;
  ephemeral: boolean;
  sequential: boolean;
  czxid: number;
  watchers: string[];
  /** Its recent change, if any. */
  news: 'created' | 'changed' | 'deleted' | null;
}

/**
 * @param sinceMs changes after this instant count as new; znodes deleted since then are still shown, as ghosts.
 * @returns the tree, with each znode after its parent.
 */
export function treeAt(
  { all, createdMs }: Znodes,
  { watches }: { watches: readonly Watching[] },
  atMs: number,
  sinceMs: number,
): ZnodeNow[] {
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
      sequential: /\d{10}$/.test(znode.path),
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

/** A change to a znode, as a server recorded it or as a client learned from a reply. */
interface Said {
  what: 'created' | 'changed' | 'deleted';
  atMs: number;
  path: string;
  zxid: number;
  /** The participant whose session owns it; empty for a persistent znode. */
  owner: string;
}

/** @returns the changes to znodes: from the servers' records if there are any, otherwise from the clients'. */
function saidOf(trace: Trace, sessions: Sessions): Said[] {
  return trace.records.some(({ kind }) => kind === 'znode') ? byEnsemble(trace, sessions) : byClients(trace);
}

function byEnsemble({ records }: Trace, { owners }: Sessions): Said[] {
  return records.flatMap((record) => {
    if (record.kind !== 'znode') return [];
    const { change, atMs, path, zxid, owner } = record;
    return [{ what: change, atMs, path, zxid, owner: /^0x0*$/.test(owner) ? '' : (owners.get(owner) ?? owner) }];
  });
}

const words: Record<string, Said['what']> = {
  create: 'created',
  create2: 'created',
  setData: 'changed',
  delete: 'deleted',
};

/** Limitation: this sees only changes that a traced client made, and whose reply arrived. */
function byClients({ records }: Trace): Said[] {
  const asked = new Map<string, unknown>();
  return records.flatMap((record): Said[] => {
    if (machineOf(record.actor) !== 'session') return [];
    const participant = participantOf(record.actor);
    if (record.kind === 'send')
      asked.set(`${participant} ${numberOf(record.message, 'xid')}`, record.message['request']);
    const message = replyIn(record, records);
    if (!message) return [];
    const request = asked.get(`${participant} ${numberOf(message, 'xid')}`);
    const what = words[textOf(request, 'op') ?? ''];
    if (what === undefined) return [];
    const path = textOf(fieldOf(message, 'body'), 'path') ?? textOf(request, 'path') ?? '';
    const owner = /ephemeral/i.test(textOf(request, 'mode') ?? '') ? participant : '';
    return [{ what, atMs: record.atMs, path, zxid: numberOf(message, 'zxid') ?? 0, owner }];
  });
}

/** A successful reply that reached a client. */
function replyIn(record: TraceRecord, records: readonly TraceRecord[]): Typed | undefined {
  if (record.kind !== 'arrive') return undefined;
  const sent = records[record.cause ?? -1];
  const message = record.message ?? (sent?.kind === 'send' ? sent.message : undefined);
  return message?.type === 'reply' && !fieldOf(message, 'error') ? message : undefined;
}

/** Limits a list to `room` rows, always including the selected one. @returns them, and how many were left out. */
export function fold<T>(rows: readonly T[], room: number, inHand: (row: T) => boolean): { shown: T[]; more: number } {
  if (rows.length <= room) return { shown: [...rows], more: 0 };
  const shown = rows.slice(0, room);
  const chosen = rows.find(inHand);
  if (chosen !== undefined && !shown.includes(chosen)) shown[room - 1] = chosen;
  return { shown, more: rows.length - room };
}
