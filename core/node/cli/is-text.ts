import { existsSync } from 'node:fs';

/**
 * Whether an operand is a file of sentences or standard input. A lesson's id wins over a file of the same name. Lessons take long
 * to load, so they are consulted only if the operand begins like an id.
 */
export async function isText(operand: string): Promise<boolean> {
  if (operand !== '-' && !existsSync(operand) && !/\.\w+$/.test(operand)) return false;
  if (!/^[a-z][\w-]*(?:\/|$)/.test(operand)) return true;
  const [{ lessons }, { namedBy }, { allSets }, { primers }] = await Promise.all([
    import('../../../lessons/index.ts'),
    import('../../../lessons/extras/playground/set.ts'),
    import('../../../lessons/extras/playground/sets.ts'),
    import('../../../lessons/primers.ts'),
  ]);
  const [id] = namedBy(operand);
  return ![...lessons, ...allSets, ...primers].some((lesson) => lesson.id === id);
}
