/** How often each team repeats its calls, in the run whose timers drift. */
export const periodsMs = [15_000, 14_000, 13_000, 12_000];

/** Callers and teams are both counted from 0. */
export function teamOf(caller: number, callers: number): number {
  return Math.floor((periodsMs.length * caller) / callers);
}
