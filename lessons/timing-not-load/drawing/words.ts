/** What a doorway's picture and its description both say. Where there are several wordings, the longest comes first. */
import type { Tone } from '../../../core/pictures/timeline/timeline.ts';
import { indexAt, type Instant, valueAt } from '../../../core/pictures/stage/track.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { DoorwayLimit, PermitHolder, StageDoorway, VisitPhase } from './data.ts';

export function phasesAt({ visitors }: StageDoorway, now: Instant): VisitPhase[] {
  return visitors.map(({ phase }) => valueAt(phase, now) ?? 'idle');
}

export function countIn(phases: readonly VisitPhase[], ...wanted: VisitPhase[]): number {
  return phases.filter((phase) => wanted.includes(phase)).length;
}

export interface TallyEntry {
  count: number;
  label: string;
  tone: Tone | 'ink';
}

/** Counts every member of the crowd exactly once or, if they call on timers, every call that they have started. */
export function tallyOf(doorway: StageDoorway, now: Instant): TallyEntry[] {
  const phases = phasesAt(doorway, now);
  const callsOnce = doorway.visitors.every(({ periodMs }) => periodMs === undefined);
  const soFar = doorway.visitors.flatMap(({ phase }) =>
    phase.slice(0, indexAt(phase, now) + 1).map(([, , own]) => own),
  );
  const gotIn = callsOnce ? countIn(phases, 'served', 'answered') : countIn(soFar, 'served');
  const failed = countIn(callsOnce ? phases : soFar, 'failed');
  const pending = countIn(phases, 'idle', 'in-line', 'calling', 'retrying');
  const dead = countIn(phases, 'dead');
  const isRetrying = phases.includes('retrying') && !phases.includes('in-line');
  const tally: TallyEntry[] = [
    { count: gotIn, label: 'got in', tone: 'holds' },
    phases.includes('idle')
      ? { count: pending, label: 'to go', tone: 'done' }
      : { count: pending, label: isRetrying ? 'retrying' : 'waiting', tone: 'waits' },
  ];
  if (failed > 0 || dead === 0) tally.push({ count: failed, label: failed === 1 ? 'error' : 'errors', tone: 'harm' });
  if (dead > 0) tally.push({ count: dead, label: 'dead', tone: 'ink' });
  return tally;
}

export function limitNames(limit: DoorwayLimit): string[] {
  if (limit.is === 'none') return [limit.usesZooKeeper ? 'ZooKeeper' : 'No limit'];
  if (limit.is === 'local') return [`${limit.used.length} local limits`, 'Local limits'];
  return limit.is === 'shared' ? ['ZooKeeper'] : ['Limiter'];
}

export function holderAt(holders: readonly PermitHolder[], { atMs }: Instant): PermitHolder | undefined {
  return holders.find(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
}

export function limitWords(limit: DoorwayLimit, now: Instant): string[] {
  switch (limit.is) {
    case 'none':
      return [limit.usesZooKeeper ? 'no lock' : 'all may pass'];
    case 'quota': {
      const share = `${valueAt(limit.used, now) ?? 0} of ${limit.quota}`;
      return [`${share} ${limit.period}`, share];
    }
    case 'pace': {
      const rate = 1000 / limit.intervalMs;
      const pace = Number.isInteger(rate) ? `${rate} a second` : `1 in ${formatDuration(limit.intervalMs)}`;
      return [`lets in ${pace}`, pace];
    }
    case 'local': {
      const most = Math.max(...limit.used.map((used) => valueAt(used, now) ?? 0));
      return [`the fullest: ${most} of ${limit.permits}`, `max ${most} of ${limit.permits}`];
    }
    case 'shared': {
      const taken = limit.permits.filter((holders) => holderAt(holders, now)).length;
      const share = `${taken} of ${limit.count}`;
      if (limit.count > 1) return [`${share} permits taken`, `${share} taken`];
      return taken > 0 ? ['the one lock is taken', 'lock taken'] : ['the one lock is free', 'lock free'];
    }
  }
}

export function lineWords(phases: readonly VisitPhase[]): string[] {
  const waiting = countIn(phases, 'in-line');
  return waiting > 0 ? [`${waiting} in line`] : ['nobody in line', 'no line'];
}

/** @returns for a screen reader, the tally if the box is the crowd, or the limit if the wall replaces the box. */
export function doorwayFacts(doorway: StageDoorway, box: string, now: Instant): string[] {
  const phases = phasesAt(doorway, now);
  if (box === doorway.crowd) return tallyOf(doorway, now).map(({ count, label }) => `${count} ${label}`);
  return [limitWords(doorway.limit, now)[0]!, lineWords(phases)[0]!];
}
