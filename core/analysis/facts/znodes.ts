/** The znodes of a run, from the ensemble's records or, in a client's trace, from the replies that clients got. */

import { sessionsOf, sessionMessagesOf } from './sessions.ts';
import { oncePerTrace, effectsIn, stepsOf } from './steps.ts';
import { numberOf, fieldOf, textOf } from '../../trace/fields.ts';
import type { Trace, RecordOf } from '../../trace/record.ts';

/** One znode, from its creation to its deletion. */
export interface ZnodeHistory {
  path: string;
  /** The participant whose session owns it; empty if it is persistent. */
  owner: string;
  czxid: number;
  createdMs: number;
  deletedMs: number;
  changedMs: number[];
}

/** @returns whether the trace has the ensemble's own records, and not only what clients saw. */
export function seesZnodes({ records }: Trace): boolean {
  return records.some(({ kind }) => kind === 'znode');
}

/** In order of creation. */
export const znodesOf = oncePerTrace((trace): readonly ZnodeHistory[] => {
  const all: ZnodeHistory[] = [];
  const existing = new Map<string, ZnodeHistory>();
  const latestZxids = new Map<string, number>();
  const isOmniscient = seesZnodes(trace);
  for (const { change, atMs, path, zxid, owner } of isOmniscient ? seenByEnsemble(trace) : seenByClients(trace)) {
    // Every server records a change when it applies it. The first record counts.
    if (isOmniscient && zxid <= (latestZxids.get(path) ?? -1)) continue;
    latestZxids.set(path, zxid);
    const znode = existing.get(path);
    if (change === 'created' && !znode) {
      const created = { path, owner, czxid: zxid, createdMs: atMs, deletedMs: Infinity, changedMs: [] };
      existing.set(path, created);
      all.push(created);
    } else if (change === 'changed') znode?.changedMs.push(atMs);
    else if (change === 'deleted' && znode) {
      znode.deletedMs = atMs;
      existing.delete(path);
    }
  }
  return all;
});

/** `owner` is a participant, as in `ZnodeHistory`. */
type ZnodeChange = Pick<RecordOf<'znode'>, 'change' | 'atMs' | 'path' | 'zxid' | 'owner'>;

function seenByEnsemble(trace: Trace): ZnodeChange[] {
  const { owners } = sessionsOf(trace);
  return trace.records
    .filter((record) => record.kind === 'znode')
    .map((record) => ({
      ...record,
      owner: /^0x0*$/.test(record.owner) ? '' : (owners.get(record.owner) ?? record.owner),
    }));
}

const changeByOperation: Readonly<Record<string, ZnodeChange['change']>> = {
  create: 'created',
  create2: 'created',
  setData: 'changed',
  delete: 'deleted',
};

/** Limitation: this misses what no client requested, such as the deletion of an ephemeral znode when its session expires. */
function seenByClients(trace: Trace): ZnodeChange[] {
  return sessionMessagesOf(trace).flatMap(({ atMs, participant, message: reply, request }): ZnodeChange[] => {
    const change = changeByOperation[textOf(request, 'op') ?? ''];
    if (change === undefined) return [];
    const path = textOf(fieldOf(reply, 'body'), 'path') ?? textOf(request, 'path') ?? '';
    const owner = /ephemeral/i.test(textOf(request, 'mode') ?? '') ? participant : '';
    return [{ change, atMs, path, zxid: numberOf(reply, 'zxid') ?? 0, owner }];
  });
}

/** @returns a znode's changes in order. Every server records each one; only the first server's record is kept. */
export function znodeChanges(trace: Trace, path: string): RecordOf<'znode'>[] {
  const changes = new Map<number, RecordOf<'znode'>>();
  for (const record of trace.records)
    if (record.kind === 'znode' && record.path === path && !changes.has(record.zxid)) changes.set(record.zxid, record);
  return [...changes.values()].sort((a, b) => a.zxid - b.zxid);
}

/** @returns the path of the first request with this id that a machine submits. */
export function requestedPath(trace: Trace, machine: string, id: string): string | undefined {
  const submitted = effectsIn(stepsOf(trace, machine), 'submit').find(({ effect }) => effect['id'] === id);
  return textOf(submitted?.effect['request'], 'path');
}
