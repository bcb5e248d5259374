import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep, win32 } from 'node:path';
import { withFileErrors } from '../wire/file-lines.ts';
import { UsageError } from '../../text/usage-error.ts';

const projectMarks = ['package.json', 'mkdocs.yml', 'mkdocs.yaml', '.git'];
const examples = { machine: './order.json', design: './billing.js' };

/**
 * A page may come from someone else, such as a pull request, so it can't name a file elsewhere on the computer that builds it.
 *
 * @param path as the page has it.
 * @returns the file's real path.
 * @throws {UsageError} unless the path is relative, and leads to a file in the page's project, also through any links.
 */
export function projectFile(page: string, path: string, kind: keyof typeof examples = 'machine'): string {
  if (win32.isAbsolute(path) || /^[a-z][a-z\d+.-]*:/i.test(path))
    throw new UsageError(`"${path}" must be a path relative to the page, such as ${examples[kind]}`);
  const folder = dirname(resolve(page));
  const project = projectOf(folder);
  const outside = new UsageError(`${path} is outside the project, ${project}; keep the ${kind}'s file inside it`);
  // Before the disk is asked, so that a page can't find out which other files exist.
  if (!isWithin(project, resolve(folder, path))) throw outside;
  const file = withFileErrors(path, () => realpathSync(resolve(folder, path)));
  if (!isWithin(realpathSync(project), file)) throw outside;
  return file;
}

/** Whether a file, which needn't exist yet, is in the page's project, also through any links. */
export function isInProject(page: string, file: string): boolean {
  let existing = file;
  while (!existsSync(existing) && existing !== dirname(existing)) existing = dirname(existing);
  return isWithin(realpathSync(projectOf(dirname(resolve(page)))), realpathSync(existing));
}

/** @returns the nearest folder that is marked as a project; or else the working directory, if the page is in it. */
function projectOf(pageFolder: string): string {
  for (let folder = pageFolder; folder !== dirname(folder); folder = dirname(folder))
    if (projectMarks.some((mark) => existsSync(join(folder, mark)))) return folder;
  const current = process.cwd();
  return current !== dirname(current) && isWithin(current, pageFolder) ? current : pageFolder;
}

function isWithin(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}
