/**
 * Creates a small lesson that passes every test, for you to change step by step:
 *
 *   npm run new-lesson ID "Question"
 *
 * It copies lessons/kit/fixtures/template to lessons/ID, adds it to lessons/index.ts, and then does what
 * `npm run update-lesson ID` does.
 */
import { join } from 'node:path';
import { createLesson } from './create-lesson.ts';
import { updateLesson } from './lesson-tests.ts';

const root = join(import.meta.dirname, '..');
const [id = '', question = ''] = process.argv.slice(2);
createLesson(root, id, question);
if (!(await updateLesson(root, id))) throw new Error(`lessons/${id} was created, but its tests fail`);
process.stdout.write(`lessons/${id} is ready. After each change, run: npm run update-lesson ${id}\n`);
