/** The times about which a recording is incomplete. */
import type { RecordingGap } from '../../../trace/record.ts';
import type { FaultPeriod } from './fault-periods.ts';
import type { RecordedPeriod } from './periods.ts';

export interface GapPeriod extends RecordedPeriod, Pick<RecordingGap, 'of' | 'why'> {
  /** Undefined if it concerns every process, or only the server. */
  who: string | undefined;
}

/** @returns the gaps in order. Those that hide only a session's messages are left out, since no fact depends on them. */
export function gapsIn(faults: readonly FaultPeriod[]): GapPeriod[] {
  return faults.flatMap(({ fault, ...period }) => {
    const { of, why, process: who } = fault as RecordingGap;
    return fault.type === 'gap' && of !== 'sessions' ? { ...period, of, why, who } : [];
  });
}

/** @returns the gaps that hide a part of a process's records. */
export function gapsFor(gaps: readonly GapPeriod[], part: GapPeriod['of']): GapPeriod[] {
  return gaps.filter(({ of }) => of === part || of === 'all');
}
