/**
 * Regenerates what is derived from a lesson, and runs its tests:
 *
 *   npm run update-lesson ID
 *
 * It rewrites the lesson's scores.txt and the hashes of its runs, the list of stored names, and the list in docs/lessons.md.
 * Review the changes with git diff.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { updateLesson } from './lesson-tests.ts';

const root = join(import.meta.dirname, '..');
const [id = ''] = process.argv.slice(2);
if (!existsSync(join(root, 'lessons', id, 'story.md')))
  throw new Error(`Unknown lesson "${id}". Usage: npm run update-lesson ID`);
process.exitCode = (await updateLesson(root, id)) ? 0 : 1;
