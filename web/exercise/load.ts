import { exercises } from 'zootrope:exercises';
import { Attempts } from './attempts.svelte.ts';
import FixIt from './FixIt.svelte';

/** By exercise, so that a reader who comes back to a beat finds their tries. */
const visited = new Map<string, Attempts>();

export async function loadExercise(id: string): Promise<{ FixIt: typeof FixIt; attempts: Attempts }> {
  if (!visited.has(id)) visited.set(id, new Attempts(await exercises[id]!()));
  return { FixIt, attempts: visited.get(id)! };
}
