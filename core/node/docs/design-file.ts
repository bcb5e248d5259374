/** Reads the file that a fence names with `design:`. A figure publishes its design's code, so any other file is refused unquoted. */
import { realpathSync, statSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { globalUses } from '../../authoring/sandbox/global-uses.ts';
import { readDesign } from '../../embedding/fence/design-spec.ts';
import { UsageError } from '../../text/usage-error.ts';
import { projectFile } from '../own-machine/project-file.ts';
import { fileBytes, exactText, withFileErrors } from '../wire/file-lines.ts';

export interface DesignAccess {
  /** The file that has the fence. */
  page: string;
  /** Gets the real path of the design's file before it is read, so that a dev server can watch it. */
  onFile?: ((file: string) => void) | undefined;
}

const largestDesignMb = 1;

/** @param name as the fence has it. @returns the file's text, and its path for messages. @throws {UsageError} */
export function readDesignFile(name: string, { page, onFile }: DesignAccess): { source: string; path: string } {
  checkName(name, name);
  const file = projectFile(page, name, 'design');
  // A link named billing.js may lead to any file.
  const folder = withFileErrors(page, () => realpathSync(dirname(resolve(page))));
  checkName(relative(folder, file), `${name} is a link to a file that`);
  if (!statSync(file).isFile()) throw new UsageError(`${name} is not a file`);
  onFile?.(file);
  const source = exactText(name, fileBytes(file, largestDesignMb));
  if (!isDesignCode(source))
    throw new UsageError(
      `${name} is not a design; a design calls participant(…) and at(…) without declaring or importing them`,
    );
  const path = relative('', file);
  return { source, path: path.startsWith('..') ? file : path };
}

/** @param path relative to the page. */
function checkName(path: string, subject: string): void {
  const [, file, title] = /^(.*\.[cm]?[jt]s)#(.+)$/i.exec(path) ?? [];
  if (file)
    throw new UsageError(`a case has a line of its own; write "design: ${file}", and below it "case: ${title}"`);
  if (path.split(/[/\\]/).some((part) => /^\.(?!\.?$)/.test(part)))
    throw new UsageError(`${subject} is hidden; neither a design's name nor its folders may begin with a dot`);
  if (!/\.[cm]?[jt]s$/i.test(path)) throw new UsageError(`${subject} is not a design; name a .js or .ts file`);
}

/** A design with a mistake counts too, so that its author is told of the mistake. No module that works has these globals. */
function isDesignCode(source: string): boolean {
  try {
    const { read } = globalUses(readDesign(source).text);
    return read.has('at') && ['participant', 'store', 'zookeeper'].some((name) => read.has(name));
  } catch {
    return false;
  }
}
