/** How the editors name a draft, and ask before they delete one. */
import type { EditorDraft } from './drafts.ts';

const times = new Intl.DateTimeFormat('en', { month: 'short', day: 'numeric', hour: 'numeric', minute: 'numeric' });

/** Names a draft in a list, where its time tells it from others with the same title. */
export function labelOf({ savedMs }: EditorDraft, title: string): string {
  return `${title} (${times.format(savedMs)})`;
}

export function confirmDeletion(title: string): boolean {
  return confirm(`Delete the draft “${title}”?`);
}
