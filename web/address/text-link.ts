/** Links that carry a text: `write.html#text=ana+takes+%2Flock`. */

/** @returns null if the link has no text. An empty text is still a text. */
export function textIn(hash: string): string | null {
  return new URLSearchParams(hash.replace(/^#/, '')).get('text');
}

export function textFragment(text: string): string {
  return `#${new URLSearchParams({ text }).toString()}`;
}
