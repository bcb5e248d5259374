import type { Actors } from '../../../kernel/actor.ts';
import { replayer } from '../../../kernel/replay.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import { isSameJson } from '../../../trace/ndjson.ts';
import type { Trace, TraceRecord, Typed } from '../../../trace/record.ts';
import type { Design } from '../design.ts';
import { splitCases } from './design-trace.ts';

/** Runs the code again on the recorded events. @returns the `seq` of the first record that it doesn't produce, if any. */
export function firstAltered({ cases }: Design, { header, records }: Trace): number | undefined {
  let firstSeq = 0;
  for (const [index, part] of splitCases(records).entries()) {
    const source = cases[index];
    const hasRun = source && part[0]!.kind === 'step';
    const at = hasRun ? firstMismatch(source.freshActors(), header.version, part) : isUnstarted(part) ? -1 : 0;
    if (at >= 0) return firstSeq + at;
    firstSeq += part.length;
  }
  return undefined;
}

const isUnstarted = ([first]: readonly TraceRecord[]): boolean => first?.kind === 'end' && first.why === 'stopped';

function firstMismatch(actors: Actors, version: string, records: readonly TraceRecord[]): number {
  const replay = replayer(actors, version);
  return records.map(withoutIdlePauses()).findIndex((record) => {
    try {
      return !isSameJson(replay.foreseen() ?? replay.next(record), record);
    } catch (error) {
      if (error instanceof ProgramError) throw error;
      return true;
    }
  });
}

/** A replay thaws a process at the end of every pause. This disarms the end of one that overlaps another pause or a crash. */
function withoutIdlePauses(): (record: TraceRecord) => TraceRecord {
  const faultsOf = new Map<string, Typed[]>();
  return (record) => {
    if (record.kind !== 'fault') return record;
    const { actor, change, fault } = record;
    const active = faultsOf.get(actor) ?? [];
    const kills = active.filter(({ type }) => type === 'kill');
    const isIdle = fault.type === 'pause' && (kills.length > 0 || active.some((each) => !isSameJson(each, fault)));
    if (change === 'ends')
      faultsOf.set(
        actor,
        active.filter((each) => !isSameJson(each, fault)),
      );
    else if (fault.type === 'kill') faultsOf.set(actor, [...kills, fault]);
    else if (kills.length === 0) faultsOf.set(actor, [...active, fault]);
    return isIdle ? { ...record, fault: { type: 'pause' } } : record;
  };
}
