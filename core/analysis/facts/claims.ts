/** Whose a lock is, when a reader's code may have built it from any kind of znode. */

import { participantOf } from '../../trace/participant-of.ts';
import type { Trace, TraceRecord } from '../../trace/record.ts';
import { type Holding, holdingsOf, queueOf } from './holdings.ts';
import { stepsInto, stepsOf } from './steps.ts';
import { type ZnodeHistory, znodesOf } from './znodes.ts';

interface ZnodeClaim extends Holding {
  isEphemeral: boolean;
}

/**
 * The lock is the first ephemeral znode that the code makes, or else its first leaf, with all that take the same path or
 * join the same line. The oldest of these holds it.
 *
 * @param machine one that only the contenders have.
 */
export function claimsOf(trace: Trace, machine = 'caller'): ZnodeClaim[] {
  const all = znodesOf(trace);
  const parents = new Set(all.map(parentPath));
  const made = all
    .map((znode) => ({ ...znode, participant: znode.owner || creatorOf(trace, znode) }))
    .filter(({ path, participant }) => !parents.has(path) && stepsOf(trace, `${participant}/${machine}`).length > 0);
  const lineOf = ({ path }: ZnodeHistory) => path.replace(/[^/]*\d{10}$/, '');
  const first = made.find(({ owner }) => owner !== '') ?? made[0];
  const claims: ZnodeClaim[] = [];
  for (const { participant, owner, createdMs, deletedMs } of made.filter((znode) => lineOf(znode) === lineOf(first!))) {
    const fromMs = Math.max(createdMs, claims.at(-1)?.toMs ?? 0);
    if (fromMs < deletedMs) claims.push({ participant, fromMs, toMs: deletedMs, isEphemeral: owner !== '' });
  }
  return claims;
}

/** Unlike a lesson, a reader's code may take locks at several paths. */
export function holdingsOfEveryLock({ trace, endMs }: { trace: Trace; endMs: number }): Holding[] {
  return [...new Set(queueOf(trace).contenders.map(parentPath))].flatMap((path) => holdingsOf(trace, endMs, { path }));
}

function parentPath({ path }: { path: string }): string {
  return path.slice(0, path.lastIndexOf('/'));
}

/** A client's view of a real run doesn't link a znode to its request, so there it counts for whoever gets a lock next. */
function creatorOf(trace: Trace, { czxid, createdMs }: ZnodeHistory): string {
  const { header, records } = trace;
  const grant = header.vantage === 'client' && stepsInto(trace, 'lock', 'held').find(({ atMs }) => atMs >= createdMs);
  if (grant) return participantOf(grant.actor);
  let record: TraceRecord | undefined = records.find((own) => own.kind === 'znode' && own.zxid === czxid);
  while (record && record.kind !== 'send') record = records[record.cause ?? -1];
  return participantOf(record?.actor ?? '');
}
