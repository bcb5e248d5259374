import type { Stage } from '../../core/pictures/stage/stage.ts';
import { valueAt } from '../../core/pictures/stage/track.ts';

/** Enough for a message to be sent and to arrive. */
const stepsBeforeHarm = 2;

/**
 * @param edited for each line, whether the reader has changed it.
 * @returns the step of the first fault, or else one shortly before the harm, or else the first that reaches an edited line.
 */
export function openingStep({ steps, boxes }: Stage, edited: readonly boolean[]): number {
  const candidates = [
    steps.findIndex(({ isFault }) => isFault),
    steps.findIndex(({ isHarm }) => isHarm) - stepsBeforeHarm,
    steps.findIndex((step) => boxes.some((box) => box.kind === 'card' && edited[valueAt(box.line, step) ?? -1])),
  ];
  return candidates.find((step) => step >= 0) ?? 0;
}
