import { readStored, writeStored } from '../../storage/storage.ts';
import type { Debugging } from '../../debugger/debugging.svelte.ts';

export type SidebarPart = 'steps' | 'change' | 'if' | 'claims';

/** The part that now holds each stored detail. */
const storedParts = new Map<string | null, SidebarPart>([
  ['steps', 'steps'],
  ['change', 'change'],
  ['log', 'change'],
  ['if', 'if'],
  ['claims', 'claims'],
  ['full-size', 'claims'],
  ['sources', 'claims'],
]);

/**
 * Earlier releases stored the detail that was last open. Its nearest view opens once; after that it is the stage.
 *
 * @returns the part of the sidebar to show, if it was one.
 */
export function openStoredView(debugging: Debugging): SidebarPart | undefined {
  const stored = readStored('view');
  if (stored) writeStored('view', '');
  if (stored === 'messages') debugging.view = stored;
  if (stored === 'machine') debugging.flipped = debugging.stage.boxes.find(({ tier }) => tier === 'code')?.id;
  return storedParts.get(stored);
}
