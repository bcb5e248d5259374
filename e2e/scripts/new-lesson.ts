/**
 * Creates a small working lesson, for you to change step by step:
 *
 *   npm run new-lesson ID "Question"
 *
 * It copies lessons/kit/fixtures/template to lessons/ID, and adds it to lessons/index.ts.
 */
import { join } from 'node:path';
import { createLesson } from './create-lesson.ts';

const root = join(import.meta.dirname, '../..');
const [id = '', question = ''] = process.argv.slice(2);
createLesson(root, id, question);
process.stdout.write(`Created lessons/${id}/story.md and lesson.ts. lessons/README.md explains both.
To play it: npm start, then open /${id}.html. The page reloads as you edit.
To test it: npm run update-lesson ${id}
`);
