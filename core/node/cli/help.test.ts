import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { commandNames } from './commands.ts';
import { help } from './help.ts';

const allHelp = (columns?: number): string =>
  [undefined, ...commandNames].map((name) => help(name, columns)).join('\n');

test('all help fits in 100 columns, however wide the terminal is', () => {
  expect(allHelp(200)).toBe(allHelp());
  expect(allHelp().match(/^.{101,}/gm)).toBeNull();
});

test('a narrower terminal gets the same words, and only command lines stay too long for it', () => {
  expect(allHelp(60).split(/\s+/)).toEqual(allHelp().split(/\s+/));
  expect(allHelp(60).match(/^(?! *zootrope ).{61,}/gm)).toBeNull();
});

test('a flag is described beside its name, or below a long one, under the heading of its group', () => {
  expect(help('site')).toContain('Options:\n  --port N             Listens on this port.');
  expect(help('run')).toContain(`On a real ZooKeeper:\n  --on HOST[:PORT][,…][/PATH]\n${' '.repeat(23)}Runs on`);
});

test('no Markdown reaches the terminal, and linked pages are named at the end', () => {
  expect(help('serve')).toMatch(/\nReference: docs\/commands\/serve.md, .*, docs\/faults.md$/);
  expect(allHelp()).not.toMatch(/`|\]\(/);
});

test('every page that the help names exists', () => {
  const pages = allHelp().match(/(?<!figure )\bdocs\/[\w/-]+\.md/g)!;
  expect(pages.filter((page) => !existsSync(page))).toEqual([]);
});
