/**
 * Writes the pages of docs/api. Their headings and introductions are written by hand. Under each heading that is a name in
 * backticks, everything comes from that name's declaration and doc comment.
 */
import { format } from 'oxfmt';
import { entryOf, type Entry } from './api-entry.ts';
import { apis, checker, symbolNamed } from './api.ts';
import { type Page, readPage } from './read-page.ts';

export const referenceFiles = [...new Set(apis.flatMap(({ pages }) => pages))];

const nameIn = (heading: string): string | undefined => /^`([^`]+)`$/.exec(heading)?.[1];

/** @throws if a heading names something that the package doesn't declare. */
export function entriesOf({ file, sections, anchors }: Page): Entry[] {
  return sections.slice(1).flatMap(({ heading, depth }, at) => {
    const name = depth > 1 && nameIn(heading);
    if (!name) return [];
    const symbol = symbolNamed(name, file);
    if (!symbol) throw new Error(`${file}: the package declares no ${name}`);
    return { name, symbol, file, anchor: anchors[at]! };
  });
}

/** @returns the page as the package's declarations give it. */
export async function generatedPage(page: Page, pages: readonly Page[]): Promise<string> {
  const entries = [page, ...pages.filter(({ file }) => file !== page.file)].flatMap(entriesOf);
  const sections = page.markdown.split(/^(?=#{2,} )/m).map((section) => {
    const [line = '', heading = ''] = /^#{2,} (.*)/.exec(section) ?? [];
    const name = nameIn(heading);
    return name ? `${line}\n\n${entryOf(symbolNamed(name, page.file)!, { page: page.file, entries })}\n\n` : section;
  });
  const { code } = await format(page.file, sections.join(''), { singleQuote: true, printWidth: 120 });
  return code;
}

/**
 * @param chosen the pages to report on.
 * @returns a line for each export that has no entry, and for each entry that has no doc comment.
 */
export function gapsIn(pages: readonly Page[], chosen = pages): string[] {
  const entries = pages.flatMap(entriesOf);
  const isChosen = (file: string): boolean => chosen.some((page) => page.file === file);
  const missing = apis
    .filter((api) => api.pages.some(isChosen))
    .flatMap(({ entry, names }) =>
      [...names]
        .filter(([, exported]) => !entries.some(({ symbol }) => symbol === exported))
        .map(([name]) => `${entry} exports ${name}, which has no heading in docs/api`),
    );
  const bare = entries.filter(
    ({ file, symbol }) => isChosen(file) && symbol.getDocumentationComment(checker).length === 0,
  );
  return [...missing, ...bare.map(({ file, name }) => `${file}: ${name} has no doc comment`)];
}

export const referencePages = (): Page[] => referenceFiles.map((file) => readPage(file));
