import { ActiveFaults } from '../../../trace/active-faults.ts';
import type { RecordOf, Typed } from '../../../trace/record.ts';
import { endPeriod, periodBetween, type RecordedPeriod, type RecordPlace } from './periods.ts';

/** A freeze, a kill, an exit or a gap. */
export interface FaultPeriod extends RecordedPeriod {
  fault: Typed;
}

/** @returns the faults of a recording, in order of their start. */
export function faultPeriodsOf(records: readonly RecordOf<'fault'>[], end: RecordPlace): FaultPeriod[] {
  const active = new ActiveFaults<RecordOf<'fault'>>();
  const periods = new Map<RecordOf<'fault'>, FaultPeriod>();
  for (const record of records) {
    for (const start of active.note(record).ended) endPeriod(periods.get(start)!, record);
    if (active.all.includes(record)) periods.set(record, { ...periodBetween(record, end), fault: record.fault });
  }
  return [...periods.values()];
}
