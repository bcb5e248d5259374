import type { Actors } from '../../../kernel/actor.ts';
import { replayer } from '../../../kernel/replay.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import { isSameJson } from '../../../trace/ndjson.ts';
import type { TraceRecord, Typed } from '../../../trace/record.ts';
import type { DesignCase } from '../design.ts';

/** Runs the code again on the recorded events. @returns the index of the first record that it doesn't produce, or -1. */
export function firstAltered(source: DesignCase, version: string, records: readonly TraceRecord[]): number {
  const altered = firstMismatch(source.freshActors(false), version, records);
  // A trace's header doesn't say which release wrote it.
  const legacy = altered < 0 ? altered : firstMismatch(source.freshActors(true), version, records);
  return legacy < 0 ? legacy : Math.max(altered, legacy);
}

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
