import { existsSync } from 'node:fs';
import { lessons } from '../../../lessons/index.ts';
import { namedBy } from '../../../lessons/extras/playground/set.ts';
import { allSets } from '../../../lessons/extras/playground/sets.ts';

/** Whether an operand is a file of sentences or standard input. A lesson's id wins over a file of the same name. */
export function isText(operand: string): boolean {
  const [id] = namedBy(operand);
  if ([...lessons, ...allSets].some((lesson) => lesson.id === id)) return false;
  return operand === '-' || existsSync(operand) || /\.\w+$/.test(operand);
}
