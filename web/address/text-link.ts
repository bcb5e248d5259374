/** Links that carry a text, and perhaps an instant of its run: `write.html#text=ana+takes+%2Flock&at=2000&record=57`. */
import type { Instant } from '../../core/pictures/stage/track.ts';

/** Where the debugger opens. `step` counts from 1, as release 79a3ab71 numbered the steps; only its links have one. */
export type TextPlace = Instant | { step: number } | { goal: 'start' | 'failure' };

/** @returns null if the link has no text. An empty text is still a text. */
export function textIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('text');
}

/** @returns undefined if the link opens the timeline. */
export function placeIn(hash: string): TextPlace | undefined {
  const [atMs, seq, step] = [/[#&]at=(\d+(\.\d+)?)/, /[#&]record=(\d+)/, /[#&]step=([1-9]\d*)/].map(
    (pattern) => pattern.exec(hash)?.[1],
  );
  if (step !== undefined) return { step: Number(step) };
  return atMs === undefined ? undefined : { atMs: Number(atMs), seq: Number(seq ?? Infinity) };
}

/** @param steps the instants of a text's steps in release 79a3ab71. A link to a later step opens the last one. */
export function instantOfStep(steps: readonly Instant[], step: number): Instant | undefined {
  return steps[step - 1] ?? steps.at(-1);
}

export function textFragment(text: string, place?: TextPlace): string {
  const fragment = `#${new URLSearchParams({ text }).toString()}`;
  if (!place) return fragment;
  if ('step' in place) return `${fragment}&step=${place.step}`;
  const { atMs, seq } = 'goal' in place ? { atMs: 0, seq: 0 } : place;
  return `${fragment}&at=${atMs}${seq === Infinity ? '' : `&record=${seq}`}`;
}
