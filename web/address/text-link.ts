/** Links that carry a text: `write.html#text=ana+takes+%2Flock`. */

/** @returns null if the link has no text. An empty text is still a text. */
export function textIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('text');
}

/** @returns the step at which the link opens the stage, from 0; undefined for the timeline. A link counts from 1, as the page does. */
export function stepIn(hash: string): number | undefined {
  const step = /[#&]step=([1-9]\d*)/.exec(hash)?.[1];
  return step === undefined ? undefined : Number(step) - 1;
}

export function textFragment(text: string, step?: number): string {
  return `#${new URLSearchParams({ text }).toString()}${step === undefined ? '' : `&step=${step + 1}`}`;
}
