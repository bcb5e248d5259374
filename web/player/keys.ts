import type { Player } from './player.svelte.ts';

/** Steps with → and ←, unless a slider or the browser needs the key. */
export function stepByKey(player: Player, event: KeyboardEvent): void {
  const { key, target, defaultPrevented, altKey, ctrlKey, metaKey } = event;
  if (key !== 'ArrowRight' && key !== 'ArrowLeft') return;
  if (defaultPrevented || altKey || ctrlKey || metaKey || target instanceof HTMLInputElement) return;
  event.preventDefault();
  event.stopPropagation();
  player.step(key === 'ArrowRight' ? 1 : -1);
}
