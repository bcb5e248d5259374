import type { Player } from './player.svelte.ts';

/** Whether a key belongs to the browser, or to the field or dialog in which it was pressed. */
export function isTaken({ key, target, defaultPrevented, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  if (defaultPrevented || altKey || ctrlKey || metaKey) return true;
  if (!(target instanceof Element)) return false;
  // A reader who has just pressed “Step” expects Space to play.
  if (key === ' ' && target.closest('button:not([data-steps]), a, summary')) return true;
  // A clicker has no other keys, so a slider doesn't get these.
  if (key.startsWith('Page') && target.matches('input[type=range], select')) return false;
  return target.closest('dialog:not([data-debugger]), select, textarea, input, [contenteditable]') !== null;
}

/**
 * The keys of every player. The arrows step, Space plays and pauses, and Home and End go to either end. PageDown and PageUp, which
 * presentation clickers send, step too.
 *
 * @returns whether the key was handled.
 */
export function handlePlayerKey(event: KeyboardEvent, player: Player): boolean {
  const actions: Partial<Record<string, () => void>> = {
    ' ': () => player.toggle(),
    ArrowRight: () => player.step(1),
    ArrowLeft: () => player.step(-1),
    PageDown: () => player.step(1),
    PageUp: () => player.step(-1),
    Home: () => player.seek(-Infinity),
    End: () => player.seek(Infinity),
  };
  const action = actions[event.key];
  if (!action || isTaken(event)) return false;
  event.preventDefault();
  event.stopPropagation();
  action();
  return true;
}

/** @returns the button to focus, so that both the arrows and Space reach the player. */
export function stepButtonIn(root: Element): HTMLElement | null {
  return root.querySelector('[data-icon="step"]');
}
