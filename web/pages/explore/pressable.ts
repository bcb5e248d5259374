import type { Lane } from '../../../core/frame/figure/figure.ts';
import type { RunResult } from '../../run/job.ts';

/** @returns the lanes that show what a single participant does, as opposed to what it stores. */
export function pressable({ figure, index: { cast } }: Pick<RunResult, 'figure' | 'index'>): Lane[] {
  const isStore = ({ spans }: Lane) => spans.every(({ look }) => ['ground', 'ghost', 'gap', 'none'].includes(look));
  return figure.lanes.filter(
    (lane) => cast.callers.includes(lane.id) || (cast.others.includes(lane.id) && !isStore(lane)),
  );
}

/** @returns an instant at which a fault is worth trying, for a reader who hasn't picked one. */
export function busyMs({ spans }: Lane, endMs: number): number {
  const span = spans.find(({ look }) => look === 'bar') ?? spans.find(({ look }) => look === 'thin');
  return span ? span.fromMs + (Math.min(span.toMs, endMs) - span.fromMs) / 4 : endMs / 4;
}
