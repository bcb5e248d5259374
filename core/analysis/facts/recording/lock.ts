/** Who held the lock according to the server, and where the processes' beliefs conflict with that or with each other. */
import { groupBy } from '../../../collections/group-by.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { RecordOf } from '../../../trace/record.ts';
import type { Step } from '../steps.ts';
import {
  commonPart,
  covers,
  endPeriod,
  finishOf,
  periodBetween,
  type RecordedPeriod,
  type RecordPlace,
} from './periods.ts';
import { type BeliefPeriod, type RecordedProcess, sessionIdIn, znodeIn } from './process.ts';

/** A contender's znode, from its creation to its deletion, or the part of that time in which it holds the lock. */
export interface ZnodePeriod extends RecordedPeriod {
  path: string;
  /** Undefined if its owner isn't a recorded process. */
  who: string | undefined;
  /** Why it was deleted. */
  why?: RecordOf<'znode'>['why'] | undefined;
}

export interface RecordedExpiry extends RecordPlace {
  who: string | undefined;
  session: string;
}

/** Two believe that they hold the lock, although it doesn't admit both. */
export interface DoubleClaim extends RecordedPeriod {
  /** The one whose belief is older comes first. Two locks of one process give its name twice. */
  between: [string, string];
}

/** @returns the name of the process that owns a session id or a znode's path. */
export function ownersIn(steps: readonly Step[]): Map<string, string> {
  const owners = new Map<string, string>();
  for (const step of steps)
    for (const key of [sessionIdIn(step), znodeIn(step)]) if (key) owners.set(key, participantOf(step.actor));
  return owners;
}

const sequenceOf = (path: string): number => Number(/\d{10}$/.exec(path)?.[0]);

/** The readers of a read/write lock share it. */
const isReader = (path = ''): boolean => /(__rlock__|-read-)\d{10}$/.test(path);

export function contendersOf(
  records: readonly RecordOf<'znode'>[],
  owners: ReadonlyMap<string, string>,
  end: RecordPlace,
): ZnodePeriod[] {
  const znodes: ZnodePeriod[] = [];
  const existing = new Map<string, ZnodePeriod>();
  for (const record of records) {
    const { path, change, owner } = record;
    const znode = existing.get(path);
    if (change === 'deleted' && znode) {
      endPeriod(znode, record);
      znode.why = record.why;
      existing.delete(path);
    } else if (change === 'created' && !znode && !Number.isNaN(sequenceOf(path))) {
      znodes.push({ ...periodBetween(record, end), path, who: owners.get(owner) ?? owners.get(path) });
      existing.set(path, znodes.at(-1)!);
    }
  }
  return znodes;
}

/** @returns when each znode was far enough ahead in the line to hold the lock, in order. */
export function turnsOf(znodes: readonly ZnodePeriod[], permits: number): ZnodePeriod[] {
  const changes = znodes
    .flatMap((znode) => [
      { znode, atMs: znode.fromMs, seq: znode.fromSeq, joins: true },
      ...(znode.toSeq < Infinity ? [{ znode, atMs: znode.toMs, seq: znode.toSeq, joins: false }] : []),
    ])
    .sort((a, b) => a.seq - b.seq);
  const turns: ZnodePeriod[] = [];
  const open = new Map<ZnodePeriod, ZnodePeriod>();
  let line: ZnodePeriod[] = [];
  for (const change of changes) {
    line = change.joins ? [...line, change.znode] : line.filter((znode) => znode !== change.znode);
    line.sort((a, b) => sequenceOf(a.path) - sequenceOf(b.path));
    const firstWriter = line.findIndex(({ path }) => !isReader(path));
    const holders = line.slice(0, firstWriter < 0 ? Infinity : Math.max(permits, firstWriter));
    for (const [znode, turn] of open) {
      if (holders.includes(znode)) continue;
      endPeriod(turn, change);
      open.delete(znode);
    }
    for (const znode of holders.filter((holder) => !open.has(holder))) {
      turns.push({ ...znode, fromMs: change.atMs, fromSeq: change.seq });
      open.set(znode, turns.at(-1)!);
    }
  }
  return turns;
}

type Claim = BeliefPeriod & { who: string };

function claimsOf(processes: readonly RecordedProcess[]): Claim[] {
  return processes
    .flatMap(({ name, beliefs }) =>
      beliefs.flatMap((belief) => (belief.state === 'holding' ? { ...belief, who: name } : [])),
    )
    .sort((a, b) => a.fromSeq - b.fromSeq);
}

/** @returns when a process believed that it held the lock, although the server had deleted its znode. */
export function falseBeliefsOf(processes: readonly RecordedProcess[], znodes: readonly ZnodePeriod[]): ZnodePeriod[] {
  // A path comes back if the parent is deleted and created again, so the one that counts is the last before the belief.
  const byPath = groupBy(znodes, ({ path }) => path);
  return claimsOf(processes).flatMap((claim) => {
    const znode = byPath.get(claim.znode ?? '')?.findLast(({ fromSeq }) => fromSeq < claim.toSeq);
    const lapse = znode && commonPart(claim, { ...claim, ...periodBetween(finishOf(znode), finishOf(claim)) });
    return lapse ? { ...lapse, path: znode.path, who: claim.who, why: znode.why } : [];
  });
}

export function doubleClaimsOf(processes: readonly RecordedProcess[], permits: number): DoubleClaim[] {
  const found: DoubleClaim[] = [];
  let current: Claim[] = [];
  for (const claim of claimsOf(processes)) {
    current = current.filter((other) => covers(other, claim.fromSeq));
    const rivals = current.filter((other) => !isReader(other.znode) || !isReader(claim.znode));
    // With several permits, the excess lasts until too few of the earlier claims are left.
    const excess = rivals.toSorted((a, b) => b.toSeq - a.toSeq || 0).slice(permits - 1);
    for (const rival of excess) {
      const period = commonPart(rival, claim);
      if (period) found.push({ ...period, between: [rival.who, claim.who] });
    }
    current.push(claim);
  }
  return found;
}
