import type { Instant } from '../../core/pictures/stage/track.ts';

/**
 * A frozen copy of how release 79a3ab71 ran a text and cut it into steps, since its links hold a step's number.
 *
 * @returns the instant of each step; none for a text that it couldn't run.
 */
export function releasedSteps(text: string): Instant[];
