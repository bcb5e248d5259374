import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../core/text/decode.ts';
import { printListings } from '../../lessons/kit/fixtures/listings/print.ts';
import { writeFormatted } from './write-formatted.ts';

const usage = 'Usage: npm run new-lesson ID "Question"';

/**
 * Copies the template to `lessons/ID`, and appends it to `lessons/index.ts`.
 *
 * @param root the repository.
 * @throws {RangeError} with a one-line message, before anything is written, if the id or the question can't be used.
 */
export function createLesson(root: string, id: string, question: string): void {
  const folder = join(root, 'lessons', id);
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
    throw new RangeError(`Invalid id "${id}": use lower-case words joined by hyphens. ${usage}`);
  if (existsSync(folder)) throw new RangeError(`lessons/${id} already exists`);
  // A lesson's page is ID.html.
  if (id === 'index' || existsSync(join(root, 'web/pages', id)))
    throw new RangeError(`The site already has a page ${id}.html`);
  // An embedded figure shows the question as a caption, where braces name a value of the run.
  if (!/^[^\n{}]+\?$/.test(question.trim()))
    throw new RangeError(`The question must be one line without braces, and end with "?". ${usage}`);

  const read = (file: string) => decodeText(readFileSync(join(root, 'lessons', file)));
  const title = id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' ');
  const values: Record<string, string> = { template: id, TITLE: title, QUESTION: question.trim() };
  // The template is two folders deeper than a lesson.
  const moved = (file: string) => read(`kit/fixtures/template/${file}`).replaceAll("from '../../", "from '");
  const lesson = moved('lesson.ts').replace(/'(template|TITLE|QUESTION)'/g, (_, key: string) =>
    JSON.stringify(values[key]),
  );
  const story = read('kit/fixtures/template/story.md').replace('QUESTION', () => question.trim());
  // A one-word id could be a keyword, such as `switch`.
  const name = id.includes('-') ? id.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase()) : `${id}Lesson`;
  const index = read('index.ts')
    .replace('\n\n', `\nimport ${name} from './${id}/lesson.ts';\n\n`)
    .replace(/\];\s*$/, `  ${name},\n];\n`);

  for (const part of ['code', 'fixtures']) mkdirSync(join(folder, part), { recursive: true });
  for (const file of ['code/app.d.ts', 'code/index.ts', 'code/shop.js', 'fixtures/stubs.ts'])
    writeFileSync(join(folder, file), moved(file));
  printListings(folder);
  writeFileSync(join(folder, 'story.md'), story);
  writeFormatted(join(folder, 'lesson.ts'), lesson);
  writeFormatted(join(root, 'lessons/index.ts'), index);
}
