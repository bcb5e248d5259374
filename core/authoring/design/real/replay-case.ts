import type { Actor, Actors } from '../../../kernel/actor.ts';
import { replayer } from '../../../kernel/replay.ts';
import type { ParticipantInput } from '../../../machines/program/participant.ts';
import { ProgramError } from '../../sandbox/program-error.ts';
import { textOf } from '../../../trace/fields.ts';
import { isSameJson } from '../../../trace/ndjson.ts';
import type { TraceRecord, Typed } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';
import type { DesignCase } from '../design.ts';

/** Runs the code again on the recorded events. @returns the index of the first record that it doesn't produce, or -1. */
export function firstAltered(source: DesignCase, version: string, records: readonly TraceRecord[]): number {
  const replay = replayer(asRecorded(source.freshActors(), records), version);
  return records.map(withoutIdlePauses()).findIndex((record) => {
    try {
      return !isSameJson(replay.foreseen() ?? replay.next(record), record);
    } catch (error) {
      if (error instanceof ProgramError) throw error;
      return true;
    }
  });
}

/** If a trace lists the results of a `wait` function in advance, its replay has to do so too. */
function asRecorded(actors: Actors, records: readonly TraceRecord[]): Actors {
  const listsWaits = records
    .flatMap(codeEffects)
    .some(
      (effect) =>
        effect.type === 'spawn' && effect.kind === 'retry' && textOf(effect.settings?.backoff, 'kind') === 'listed',
    );
  if (!listsWaits) return actors;
  const entries = Object.entries(actors).map(([address, actor]): [string, Actor] => {
    const input = actor.input as ParticipantInput;
    return [address, { ...actor, input: { ...input, setup: { ...input.setup, listsWaits } } }];
  });
  return Object.fromEntries(entries);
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
