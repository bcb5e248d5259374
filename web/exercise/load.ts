import { exercises } from 'zootrope:exercises';
import { CodeAttempts } from './attempts.svelte.ts';
import FixIt from './FixIt.svelte';

/** By exercise, so that a reader who comes back to a beat finds their tries. */
const visited = new Map<string, CodeAttempts>();

export async function loadExercise(id: string): Promise<{ FixIt: typeof FixIt; attempts: CodeAttempts }> {
  if (!visited.has(id)) visited.set(id, new CodeAttempts(await exercises[id]!()));
  return { FixIt, attempts: visited.get(id)! };
}
