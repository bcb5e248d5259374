/** Finds the sessions that a log belongs to, and checks those that the user named against the evidence. */
import { groupBy } from '../collections/group-by.ts';
import { baseName } from '../zk/paths.ts';
import type { ClientLog } from './client-log/client-log.ts';
import type { Ephemeral } from './ephemeral.ts';
import { aliveUntilMs } from './names.ts';
import { nearMs } from './unnamed-clock.ts';

interface LogSessions {
  sessions: string[];
  /** Those for which there is only the user's word. */
  assumed: string[];
  /** A sentence for each session that the user named in vain. */
  objections: string[];
}

/** @param fromData names from the znodes' data, by session. */
export function sessionFinder(
  files: readonly { name: string; session?: string }[],
  ephemerals: readonly Ephemeral[],
  fromData: ReadonlyMap<string, string>,
): (log: ClientLog) => LogSessions {
  const filesOf = groupBy(files, ({ name }) => name);
  const znodesOf = groupBy(ephemerals, ({ session }) => session);
  const creators = new Map(ephemerals.map(({ path, session }) => [baseName(path), session]));
  const named = groupBy(fromData.keys(), (session) => fromData.get(session)!);

  /** @param shown the log's sessions according to the evidence. */
  function objectionTo(session: string, log: ClientLog, shown: readonly string[]): string | undefined {
    const znodes = znodesOf.get(session);
    if (!znodes) return 'that session has no znode in what was read';
    if (log.isShared) return undefined;
    // A program that was restarted may have a new name, such as its process id.
    const wasRestarted = log.sessions.slice(0, -1).some(({ end }) => end === undefined);
    const rival = shown.find((other) => {
      const isOtherName = fromData.has(session) && fromData.has(other) && fromData.get(session) !== fromData.get(other);
      return overlap(znodes, znodesOf.get(other)!, isOtherName && !wasRestarted ? existsUntilMs : aliveUntilMs);
    });
    if (rival !== undefined) return `it matches session ${rival}, which was in use at the same time`;
    return znodes.some((znode) => takesOver(log, znode))
      ? 'it gets the lock just when that session loses it'
      : undefined;
  }

  return (log) => {
    const ids = [...log.sessions.map(({ id }) => id), ...log.created.map((path) => creators.get(baseName(path)))];
    const logged = ids.filter((id): id is string => id !== undefined && znodesOf.has(id));
    const shown = logged.length > 0 ? logged : (named.get(log.name) ?? []);
    const accepted: string[] = [];
    const objections: string[] = [];
    for (const session of new Set(filesOf.get(log.name)?.flatMap((file) => file.session ?? []))) {
      const objection = shown.includes(session) ? undefined : objectionTo(session, log, shown);
      if (objection === undefined) accepted.push(session);
      else
        objections.push(
          `Your choice of session ${session} for ${log.title} conflicts with the logs, and was ignored: ${objection}`,
        );
    }
    const sessions = [...new Set(accepted.length > 0 ? [...accepted, ...logged] : shown)];
    return { sessions, assumed: accepted.filter((session) => !shown.includes(session)), objections };
  };
}

const existsUntilMs = ({ toMs = Infinity }: Ephemeral): number => toMs;

/** Whether each of two sessions, given by their znodes, was still in use when the other began. */
function overlap(some: readonly Ephemeral[], others: readonly Ephemeral[], untilMs: typeof aliveUntilMs): boolean {
  const outlives = (znodes: readonly Ephemeral[], other: Ephemeral): boolean =>
    znodes.some((znode) => untilMs(znode, other) > (other.openedMs ?? other.fromMs));
  return outlives(some, others[0]!) && outlives(others, some[0]!);
}

/** Whether the log reads like that of this znode's successor: it waits untroubled, and gets the lock when the znode expires. */
function takesOver({ entries, losses, covers }: ClientLog, { end, fromMs, toMs = Infinity }: Ephemeral): boolean {
  if (end !== 'expired' || losses.length > 0 || !covers.some((cover) => cover.fromMs < toMs - nearMs)) return false;
  const first = entries.find(({ kind, atMs }) => (kind === 'acquired' || kind === 'wrote') && atMs > fromMs - nearMs);
  return first?.kind === 'acquired' && Math.abs(first.atMs - toMs) < Math.min(nearMs, first.atMs - fromMs);
}
