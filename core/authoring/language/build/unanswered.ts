import { callOutcomes } from '../../../analysis/facts/overload.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Setup } from './setup.ts';

/** Calls leave nothing running, so a run of them that isn't quiet has one under way, unless it waits for a lost message. */
export function unanswered(
  { trace, endMs }: RunView,
  { names, served, sources }: Setup,
): { who: string; does: 'waits' | 'calls' }[] {
  if (sources) {
    const pending = callOutcomes(trace, sources).filter(({ result }) => result === 'pending');
    return [...new Set(pending.map(({ who }) => who))].map((who) => ({ who, does: 'waits' }));
  }
  const timers = new Map<string, number>();
  for (const { actor, set = {}, cancelled = [] } of stepsOf(trace)) {
    for (const id of cancelled) timers.delete(`${actor} ${id}`);
    // A first caller's patience is no part of the text.
    if (!actor.endsWith('/asker')) for (const id in set) timers.set(`${actor} ${id}`, set[id]!);
  }
  const isServing = stepsOf(trace, served).some(({ atMs, effects }) =>
    effects.some((effect) => effect.type === 'work' && atMs + Number(effect['forMs']) > endMs),
  );
  return isServing || [...timers.values()].some((dueMs) => dueMs > endMs) ? [{ who: names[0]!, does: 'calls' }] : [];
}
