/** The times about which a recording is incomplete. */
import type { RecordingGap, RecordOf } from '../../../trace/record.ts';
import { endPeriod, periodBetween, type RecordedPeriod, type RecordPlace } from './periods.ts';

export interface GapPeriod extends RecordedPeriod, Pick<RecordingGap, 'of' | 'why'> {
  /** Undefined if it concerns every process, or only the server. */
  who: string | undefined;
}

/** @returns the gaps in order. Those that hide only a session's messages are left out, since no fact depends on them. */
export function gapsIn(faults: readonly RecordOf<'fault'>[], end: RecordPlace): GapPeriod[] {
  const gaps: GapPeriod[] = [];
  const open = new Map<string, GapPeriod>();
  for (const record of faults) {
    if (record.fault.type !== 'gap') continue;
    const { of, why, process: who, fromMs } = record.fault as RecordingGap;
    const key = JSON.stringify([of, why, who, fromMs]);
    if (record.change === 'ends' && open.has(key)) endPeriod(open.get(key)!, record);
    if (record.change === 'ends' || of === 'sessions') continue;
    gaps.push({ ...periodBetween(record, end), of, why, who });
    open.set(key, gaps.at(-1)!);
  }
  return gaps;
}

/** @returns the gaps that hide a part of a process's records. */
export function gapsFor(gaps: readonly GapPeriod[], part: GapPeriod['of']): GapPeriod[] {
  return gaps.filter(({ of }) => of === part || of === 'all');
}
