import { drawnPage, FenceError } from '../docs/fence-figure.ts';
import { readContent } from '../docs/text-file.ts';
import { UsageError } from '../wire/usage-error.ts';
import type { Options } from './options.ts';
import { saveText } from './out-file.ts';
import { withProgress } from './progress.ts';

/** `zootrope figure PAGE.md`, for tools that make pages of Markdown and have no plugin of ours. */
export async function figuresInPage(file: string, { at, out, page = file }: Options): Promise<number> {
  if (at !== undefined) throw new UsageError('--at goes with a lesson or a text; a page has all of its figures');
  try {
    const text = await readContent(file);
    const drawn = withProgress(
      (bar) => `${drawnPage(text, page, (line, part) => bar.update(`${page}:${line}`, part))}\n`,
    );
    if (out === undefined) process.stdout.write(drawn);
    else saveText(out, drawn);
    return 0;
  } catch (error) {
    if (!(error instanceof FenceError)) throw error;
    process.stderr.write(`${error.message}\n`);
    return 1;
  }
}
