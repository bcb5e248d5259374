/** The checks of a page that run none of its code. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { transform } from 'sucrase';
import { readCommandName } from '../../core/node/cli/commands.ts';
import { flagsIn, flagsOf } from '../../core/node/cli/flags.ts';
import { type Block, type Page, readPage, root } from './read-page.ts';

export function lintPage(page: Page): string[] {
  const links = [...page.links, ...page.images].flatMap((link) => brokenLink(page, link) ?? []);
  const blocks = page.blocks.flatMap((block) => {
    try {
      lintBlock(page, block);
      return [];
    } catch (error) {
      return `${page.file}:${block.line}: ${(error as Error).message}`;
    }
  });
  return [...links, ...blocks];
}

function brokenLink(page: Page, link: string): string | undefined {
  if (/^[a-z]+:/.test(link)) return undefined;
  const [path = '', anchor] = link.split('#');
  const file = path === '' ? page.file : posix.join(posix.dirname(page.file), path);
  if (path !== '' && !existsSync(join(root, file))) return `${page.file}: ${link} doesn't exist`;
  if (anchor === undefined || !file.endsWith('.md')) return undefined;
  const { anchors } = path === '' ? page : readPage(file);
  return anchors.includes(anchor) ? undefined : `${page.file}: ${link} has no such anchor`;
}

function lintBlock(page: Page, { language, marks, code }: Block): void {
  const { from } = marks;
  if (from) checkExcerpt(code, readFileSync(join(root, dirname(page.file), from), 'utf8'));
  else if (language === 'json') JSON.parse(code);
  else if ('outline' in marks) checkSyntax(code);
  else if (language === 'sh' || language === 'powershell') checkFlags(code);
}

function checkExcerpt(excerpt: string, source: string): void {
  const unindented = (text: string) => text.replace(/^[ \t]+/gm, '').trim();
  let rest = unindented(source);
  for (const part of excerpt.split(/^\s*(?:\/\/|#) ….*$/m).map(unindented)) {
    if (!rest.includes(part)) throw new Error(`its file doesn't have these lines:\n${part}`);
    rest = rest.slice(rest.indexOf(part) + part.length);
  }
}

/** An outline may be declarations, or the members of an interface or an object. */
function checkSyntax(code: string): void {
  const parses = (text: string) => {
    try {
      transform(text, { transforms: ['typescript'] });
      return true;
    } catch {
      return false;
    }
  };
  if (![code, `interface Outline {${code}\n}`, `({${code}\n})`].some(parses))
    throw new Error('it isn’t valid TypeScript');
}

/** @throws if a command line in the code has a flag that its command lacks. */
export function checkFlags(code: string): void {
  for (const [, command = '', rest = ''] of code.matchAll(
    /npx [a-z -]*?zootrope ([a-z]+)(.*?)(?= -- | '--' | [#|>]|$)/gm,
  )) {
    const known = [...flagsOf(readCommandName(command)), ...flagsIn('zootrope')].map((name) => `--${name}`);
    const unknown = rest.match(/(?<= )--[a-z-]+/g)?.find((flag) => !known.includes(flag));
    if (unknown) throw new Error(`"zootrope ${command}" has no ${unknown}`);
  }
}
