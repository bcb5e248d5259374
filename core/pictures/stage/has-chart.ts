import type { Stage } from './stage.ts';

/** Whether a box flips to a statechart. */
export function hasChart({ machines = [] }: Stage, box: string | undefined): boolean {
  return machines.some(({ actors }) => actors.some((actor) => actor.box === box));
}

/** With more actors than this, a chart counts them by state. */
export const mostNamed = 5;
