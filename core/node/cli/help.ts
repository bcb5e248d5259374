/** Lays out `--help` for a terminal, from commands.ts and flags.ts. */
import { commands, commandsByPurpose } from './commands.ts';
import { type CommandName, flagListsOf } from './flags.ts';

/** Longer lines are hard to read, however wide the terminal is. */
const widestLine = 100;
const summaryColumn = 31;
const flagColumn = 23;

const link = /\[([^\]]+)\]\(([^)]+)\)/g;

/** @param columns the terminal's width, if there is one. */
export function help(name: CommandName | undefined, columns?: number): string {
  const width = Math.min(columns || widestLine, widestLine);
  return (name === undefined ? overview(width) : commandHelp(name, width)).join('\n\n');
}

function overview(width: number): string[] {
  const row = (name: CommandName): string =>
    wrap(commands[name].summary, width, `  zootrope ${name} ${commands[name].operands}`, summaryColumn);
  return [
    wrap('Zootrope shows how locks, sessions, retries and circuit breakers fail.', width),
    'Usage: zootrope COMMAND [options]',
    ...commandsByPurpose().map(([purpose, names]) => [purpose, ...names.map(row)].join('\n')),
    wrap(
      '`run` and `check` use only the faults that you wrote: `run` explains one run, and `check` verifies many files, for CI. `break` and `try` choose the faults for you: `break` in a simulation, and `try` in your real program.',
      width,
    ),
    ...flagLists('zootrope', width),
    examples([
      'site',
      'run two-holders --steps',
      'figure two-holders --out two-holders.svg',
      'check docs',
      'try --check "/report under /lock" -- python3 job.py "{hosts}"',
    ]),
    wrap(
      "The exit status is 0 for success, 1 if something is broken or not tested, 2 for bad usage or input, 3 if ZooKeeper can't be reached or denies access, and 128 + N after signal N. See docs/scripting.md.",
      width,
    ),
    wrap('The manual is on the site that `zootrope site` serves, and in node_modules/zootrope/docs/README.md.', width),
  ];
}

function commandHelp(name: CommandName, width: number): string[] {
  const command = commands[name];
  const paragraphs = command.description.map((text) =>
    text.startsWith('- ') ? wrap(text.slice(2), width, '  -', 4) : wrap(text, width),
  );
  return [
    command.usage.map((line) => `zootrope ${line}`).join('\n'),
    paragraphs.join('\n\n').replaceAll('\n\n  - ', '\n  - '),
    ...flagLists(name, width),
    `Exit status:\n${wrap(command.exitStatus, width, '', 2)}`,
    examples(command.examples),
    wrap(`Reference: ${pagesOn(name).join(', ')}`, width),
  ];
}

/** @returns the command's own page, and those that its description and its flags link to. */
function pagesOn(name: CommandName): string[] {
  const meanings = flagListsOf(name).flatMap(({ entries }) => entries.map(({ says }) => says));
  const links = [...commands[name].description, ...meanings].join('\n').matchAll(link);
  return [`docs/commands/${name}.md`, ...new Set(Array.from(links, ([, , page]) => page!))];
}

function flagLists(name: CommandName | 'zootrope', width: number): string[] {
  return flagListsOf(name).map(({ heading = 'Options', entries }) =>
    [`${heading}:`, ...entries.map(({ usage, says }) => wrap(says, width, `  ${usage}`, flagColumn))].join('\n'),
  );
}

function examples(lines: readonly string[]): string {
  return ['Examples:', ...lines.map((line) => `  zootrope ${line}`)].join('\n');
}

/**
 * Wraps Markdown as plain text.
 *
 * @param label stands to the left of the text, or above it if it is too long for that.
 * @param column where each line of the text begins.
 */
function wrap(markdown: string, width: number, label = '', column = 0): string {
  const lines: string[] = [];
  for (const word of wordsOf(markdown)) {
    const last = lines.at(-1);
    if (last !== undefined && column + last.length + 1 + word.length <= width) lines.push(`${lines.pop()!} ${word}`);
    else lines.push(word);
  }
  const newLine = `\n${' '.repeat(column)}`;
  return (label === '' || label.length < column ? label.padEnd(column) : label + newLine) + lines.join(newLine);
}

/** A piece of code is one word, so that it isn't split between lines. A link keeps only its text. */
function wordsOf(markdown: string): string[] {
  const words = markdown.replaceAll(link, '$1').match(/(?:`[^`]+`|\S)+/g) ?? [];
  return words.map((word) => word.replaceAll(/`([^`]+)`/g, (_span, code: string) => quoted(code)));
}

/** A flag, a placeholder or an extension stands out without quotes. */
function quoted(code: string): string {
  return /^(--|[A-Z$.<{])/.test(code) ? code : `"${code}"`;
}
