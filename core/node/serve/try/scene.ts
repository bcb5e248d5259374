import { type Incident, incidentsIn } from '../../../incident/incident.ts';
import type { Proposal } from '../../../sim/changes/proposal.ts';
import { parentOf } from '../../../zk/paths.ts';
import type { Guard } from '../trial/guard.ts';
import type { Trial } from '../trial/trial.ts';
import { isWithin } from '../trial/written.ts';

/** What a program did, as far as it matters for faults. */
export interface ObservedWork {
  /** The session that did it. */
  session: string;
  /** What somebody held: a lock, or else a place on a list. Without it, nobody held anything. */
  lock?: string;
  /** What its holder wrote to first. */
  path?: string;
  /** From getting the lock to that write, or else to letting go. */
  workMs: number;
  /** Somebody else waited for the lock at that write, or else half-way. */
  isContended: boolean;
  /** The longest session timeout. */
  timeoutMs: number;
}

interface Write {
  session: string;
  atMs: number;
  path: string;
}

/** Watches a run. */
export function onlooker() {
  const writes: Write[] = [];
  let timeoutMs = 0;
  return {
    applied({ header: { session, timeMs: atMs }, txn }: Proposal): void {
      if (txn.type === 'createSession') timeoutMs = Math.max(timeoutMs, txn.timeoutMs);
      for (const part of txn.type === 'multi' ? txn.parts : [txn])
        if (part.type === 'setData') writes.push({ session, atMs, path: part.path });
        else if (part.type === 'create' && part.kind !== 'ephemeral')
          writes.push({ session, atMs, path: withoutNumber(part.path) });
    },
    /** @returns undefined if nobody held or wrote anything; with a guard, its lock and its path alone are looked at. */
    scene({ seen, guards: [guard] }: Pick<Trial, 'seen' | 'guards'>): ObservedWork | undefined {
      const all = incidentsIn(seen.lines()).filter(({ path }) => guard === undefined || path === guard.lock);
      const locks = all.filter(({ purpose }) => purpose !== 'list');
      const scenes = (locks.length > 0 ? locks : all).flatMap((incident) => sceneAt(incident, writes, guard) ?? []);
      const found = scenes.find(({ path }) => path !== undefined) ?? scenes[0];
      if (found) return { ...found, timeoutMs };
      const [first] = writes;
      return first && { session: first.session, path: first.path, workMs: 0, isContended: false, timeoutMs };
    },
  };
}

/** In another run, a sequential znode has another number: what is above it is meant. */
function withoutNumber(path: string): string {
  const parent = parentOf(path) ?? '/';
  return /\d{10}$/.test(path) && parent !== '/' ? parent : path;
}

function sceneAt(
  { path: lock, holdings, queue: line }: Incident,
  writes: readonly Write[],
  guard?: Guard,
): Omit<ObservedWork, 'timeoutMs'> | undefined {
  const isMeant = ({ path }: Write) => !isWithin(path, lock) && (!guard || isWithin(path, guard.path));
  const turns = holdings.map(({ ephemeral: { session }, fromMs, toMs }) => {
    const write = writes.find((write) => {
      return write.session === session && write.atMs >= fromMs && write.atMs <= toMs && isMeant(write);
    });
    // Who never lets go has it for as long as the run lasts, which is of no use here.
    const untilMs = write?.atMs ?? (toMs === Infinity ? fromMs : toMs);
    return { session, write, workMs: untilMs - fromMs, lookMs: write?.atMs ?? (fromMs + untilMs) / 2 };
  });
  const turn = turns.find(({ write }) => write) ?? turns[0];
  if (!turn) return undefined;
  const { session, write, workMs, lookMs } = turn;
  const isContended = line.ephemerals.some(({ fromMs, toMs = Infinity, heldFromMs = Infinity }) => {
    return fromMs < lookMs && toMs > lookMs && heldFromMs > lookMs;
  });
  return { session, lock, ...(write && { path: guard?.path ?? write.path }), workMs, isContended };
}
