/** Links that carry a text: `write.html#text=ana+takes+%2Flock`. */

/** @returns null when the link has no text; an empty text is one. */
export function textIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('text');
}

export function textFragment(text: string): string {
  return `#${new URLSearchParams({ text }).toString()}`;
}
