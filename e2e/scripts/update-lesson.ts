/**
 * Regenerates what is derived from a lesson, and runs its tests:
 *
 *   npm run update-lesson ID
 *
 * It rewrites the lesson's code/printed.ts, scores.txt and replies.txt, and for a released lesson its hashes and stored names.
 * Review the changes with git diff.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { printListings } from '../../lessons/kit/fixtures/listings/print.ts';
import { updateLesson } from './lesson-tests.ts';

const root = join(import.meta.dirname, '../..');
const [id = ''] = process.argv.slice(2);
if (!existsSync(join(root, 'lessons', id, 'lesson.ts')))
  throw new Error(`Unknown lesson "${id}". Usage: npm run update-lesson ID`);
printListings(join(root, 'lessons', id));
if (!(await updateLesson(root, id))) throw new Error(`lessons/${id} fails its tests`);
process.stdout.write(`lessons/${id} passes its tests\n`);
