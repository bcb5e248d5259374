import type { StageBox } from './stage.ts';

/** @returns the processes whose faults are the box's. Plumbing that has joined a card runs in the card's process. */
export function processesOf({ kind, id, members }: Pick<StageBox, 'kind' | 'id' | 'members'>): string[] {
  return kind === 'card' ? [id] : members;
}
