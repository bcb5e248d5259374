/**
 * Writes the part of a page that follows from core/node/cli/commands.ts and flags.ts. Two HTML comments mark that part, and
 * the rest of the page is written by hand.
 */
import { posix } from 'node:path';
import { commandNames, commands, commandsByPurpose } from '../../core/node/cli/commands.ts';
import { type CommandName, flagListsOf } from '../../core/node/cli/flags.ts';
import type { Page } from './read-page.ts';

const opening = '<!-- generated from core/node/cli -->';
const closing = '<!-- /generated -->';

const pageOf = (name: CommandName): string => `docs/commands/${name}.md`;

/** For each page, the blocks of its generated part. Their links start at the repository's root. */
const parts = new Map<string, () => string[]>([
  ['docs/commands.md', overview],
  ['docs/scripting.md', exitStatuses],
  ...commandNames.map((name) => [pageOf(name), () => commandPart(name)] as const),
]);

export const commandPageFiles = [...parts.keys()];

/** @returns the page's Markdown, with its generated part up to date. @throws if the page doesn't mark that part. */
export function updatedCommandPage({ file, markdown }: Pick<Page, 'file' | 'markdown'>): string {
  const [from, to] = [markdown.indexOf(opening), markdown.indexOf(closing)];
  if (from < 0 || to < from) throw new Error(`${file} needs the line ${opening}, and below it ${closing}`);
  const part = parts.get(file)!()
    .join('\n\n')
    .replaceAll(/(?<=\]\()docs\/[^)]+/g, (target) => posix.relative(posix.dirname(file), target))
    // Items that follow each other are one list.
    .replaceAll(/^(- .*)\n(?=\n- )/gm, '$1');
  return `${markdown.slice(0, from)}${opening}\n\n${part}\n\n${markdown.slice(to)}`;
}

function commandPart(name: CommandName): string[] {
  const { usage, description, examples } = commands[name];
  return [
    ...description,
    '## Usage',
    fence('text', 'zootrope', usage),
    fence('sh', 'npx zootrope', examples),
    ...options(name),
    'See also the [exit statuses](docs/scripting.md#exit-statuses).',
  ];
}

function overview(): string[] {
  const item = (name: CommandName): string => `- [\`zootrope ${name}\`](${pageOf(name)}): ${commands[name].summary}`;
  const lists = commandsByPurpose().flatMap(([purpose, names]) => [`${purpose}:`, ...names.map(item)]);
  return [...lists, ...options('zootrope')];
}

function exitStatuses(): string[] {
  return commandNames.map((name) => `- \`${name}\`: ${commands[name].exitStatus}`);
}

function options(name: CommandName | 'zootrope'): string[] {
  const lists = flagListsOf(name).flatMap(({ heading, entries }) => [
    ...(heading === undefined ? [] : [`${heading}:`]),
    ...entries.map(({ usage, says }) => `- \`${usage}\`: ${says}`),
  ]);
  return ['## Options', ...lists];
}

function fence(language: string, program: string, lines: readonly string[]): string {
  return [`\`\`\`${language}`, ...lines.map((line) => `${program} ${line}`), '```'].join('\n');
}
