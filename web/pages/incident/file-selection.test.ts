import { expect, test } from 'vitest';
import { type FileSelection, mergeSelections } from './file-selection.ts';

function chosen(...texts: [name: string, text: string][]): FileSelection {
  const files = texts.map(([name, text]) => ({ name, blob: new Blob([text]) }));
  return { files, names: [...new Set(texts.map(([name]) => name.split('/')[0]!))] };
}

const namesIn = ({ files }: FileSelection) => files.map(({ name }) => name);

test('two servers’ folders stay apart, though both are called version-2', () => {
  const both = mergeSelections(chosen(['version-2/log.1', 'a']), chosen(['version-2/log.1', 'bb'], ['ana.log', 'c']));
  expect(namesIn(both)).toEqual(['version-2/log.1', '2-version-2/log.1', 'ana.log']);
  expect(both.names).toEqual(['version-2', '2-version-2', 'ana.log']);
});

test('what is dropped twice counts once', () => {
  const once = chosen(['version-2/log.1', 'a']);
  expect(mergeSelections(once, chosen(['version-2/log.1', 'a']))).toBe(once);
});
