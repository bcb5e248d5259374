import { existsSync } from 'node:fs';
import { lessons } from '../../../lessons/index.ts';
import { namedBy } from '../../../lessons/extras/playground/set.ts';
import { allSets } from '../../../lessons/extras/playground/sets.ts';

/** Whether an operand is a file of sentences, or standard input. A lesson's name is the lesson, whatever files there are. */
export function isText(operand: string): boolean {
  const [id] = namedBy(operand);
  if ([...lessons, ...allSets].some((lesson) => lesson.id === id)) return false;
  return operand === '-' || existsSync(operand) || /\.\w+$/.test(operand);
}
