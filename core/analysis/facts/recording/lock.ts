/** What a recording shows of its lock, as evidence for `../gate/account.ts`. */
import { groupBy } from '../../../collections/group-by.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { RecordOf } from '../../../trace/record.ts';
import { type Gate, type GateBelief, type GateEvidence, type GateGrant, replacementsIn } from '../gate/account.ts';
import { turnsIn } from '../gate/line.ts';
import type { Step } from '../steps.ts';
import type { GapPeriod } from './gaps.ts';
import {
  covers,
  endPeriod,
  finishOf,
  periodBetween,
  type RecordedPeriod,
  type RecordPlace,
  startOf,
} from './periods.ts';
import { type RecordedProcess, sessionIdIn, znodeIn } from './process.ts';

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
    .flatMap((znode) => {
      const contender = { znode, sequence: sequenceOf(znode.path) };
      const leaves = znode.toSeq < Infinity ? [{ contender, ...finishOf(znode), joins: false }] : [];
      return [{ contender, ...startOf(znode), joins: true }, ...leaves];
    })
    .sort((a, b) => a.seq - b.seq);
  return turnsIn(changes, ({ znode }) => (isReader(znode.path) ? Infinity : permits)).map(({ contender, from }) => ({
    ...contender.znode,
    fromMs: from.atMs,
    fromSeq: from.seq,
  }));
}

export interface LockRecords {
  processes: readonly RecordedProcess[];
  steps: readonly Step[];
  /** Undefined without an observer. */
  server: { znodes: readonly ZnodePeriod[]; gaps: readonly GapPeriod[] } | undefined;
}

export function evidenceOf(gate: Gate & { permits: number }, records: LockRecords): GateEvidence {
  const { processes, server } = records;
  const beliefs = processes
    .flatMap(({ name: who, beliefs }) =>
      beliefs.flatMap(({ state, znode: key, entry: _entry, address: _address, isBehind: _isBehind, ...period }) =>
        state === 'holding' ? { ...period, who, key, isShared: isReader(key) } : [],
      ),
    )
    .sort((a, b) => a.fromSeq - b.fromSeq);
  const grants = server
    ? observedGrants(server, beliefs, gate.permits)
    : reportedGrants(records, beliefs, gate.permits);
  const hasAllGrants = server !== undefined && server.gaps.length === 0;
  return { gate, beliefs, grants: grants.sort((a, b) => a.fromSeq - b.fromSeq), hasAllGrants };
}

/** A recorded process that never learned of its turn, such as a dead one, held nothing. */
function observedGrants(
  { znodes, gaps }: NonNullable<LockRecords['server']>,
  beliefs: readonly GateBelief[],
  permits: number,
): GateGrant[] {
  const believed = new Set(beliefs.map(({ key }) => key));
  const turns = new Map(turnsOf(znodes, permits).map((turn) => [`${turn.path} ${turn.toSeq}`, turn]));
  return znodes.flatMap((znode): GateGrant[] => {
    const { path: key, who, toSeq } = znode;
    const turn = turns.get(`${key} ${toSeq}`);
    if (!believed.has(key) && (who !== undefined || !turn)) return [];
    // After a gap, the observer may find a znode gone whose turn it never saw.
    const period = periodBetween(turn ? startOf(turn) : finishOf(znode), finishOf(znode));
    const isEndUndated = gaps.some((gap) => gap.why !== 'trimmed' && covers(gap, toSeq));
    return [{ ...period, who, key, isShared: isReader(key), isEndUndated }];
  });
}

/**
 * Without an observer, a grant lasts until the release that the server confirmed, or else as long as its owner's belief, unless the
 * other processes show that it ended sooner.
 */
function reportedGrants(
  { processes, steps }: LockRecords,
  beliefs: readonly GateBelief[],
  permits: number,
): GateGrant[] {
  const deletions = groupBy(
    steps.filter(({ event }) => event.type === 'notified' && event['event'] === 'NodeDeleted'),
    ({ event }) => textOf(event, 'path'),
  );
  const releases = processes.flatMap((process) => process.beliefs.filter(({ state }) => state === 'releasing'));
  const releaseOf = new Map(releases.toReversed().map((release) => [release.znode, release]));
  const answers = new Map(
    steps.flatMap(({ seq, event, effects }) => (effects.some(({ type }) => type === 'released') ? [[seq, event]] : [])),
  );
  const grants = [...groupBy(beliefs, ({ key }) => key)].flatMap(([key, own]): GateGrant[] => {
    if (key === undefined) return [];
    const [first, last, release] = [own[0]!, own.at(-1)!, releaseOf.get(key)];
    const answer = release && answers.get(release.toSeq);
    // `withLock` closes its own session as it releases, without waiting for the answer.
    const isGivenBack = answer?.type === 'closed' && release!.fromSeq === last.toSeq;
    const isConfirmed = isGivenBack || (answer?.type === 'replied' && !answer['error']);
    const whole = periodBetween(startOf(first), isConfirmed ? startOf(release!) : finishOf(last));
    const gone = deletions.get(key)?.find(({ seq }) => covers(whole, seq));
    const period = gone ? periodBetween(startOf(first), gone) : whole;
    return [{ ...first, ...period, isEndUndated: gone !== undefined || !isConfirmed }];
  });
  // Sequence numbers begin again when the server has swept the empty gate away, but tokens don't.
  const held = steps.flatMap(({ effects }) => effects.filter(({ type }) => type === 'held'));
  const tokens = new Map(held.map((effect) => [textOf(effect, 'path'), numberOf(effect, 'token')]));
  for (const [grant, next] of replacementsIn(grants, permits, ({ key }) => tokens.get(key) ?? sequenceOf(key!)))
    Object.assign(grant, { toMs: next.fromMs, toSeq: next.fromSeq, isEndUndated: true });
  return grants;
}
