import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

// WebKit draws no line if the shorthand has a colour, style or thickness. This reads the build, because the minifier merges longhands.
test('the shorthand text-decoration names only a line', () => {
  const declarations = globSync('dist/site/**/*.{css,js,html,svg}').flatMap((file) => {
    // The editors' styles are objects. CodeMirror computes one underline, for an input method that only Chromium has.
    const text = readFileSync(file, 'utf8')
      .replaceAll(/textDecoration:["'`]/g, 'text-decoration:')
      .replace('text-decoration: underline ${/^[a-z]/', '');
    const found = text.match(/(?<!-)text-decoration:[^;}!"'`]+/g) ?? [];
    return found.map((declaration) => `${file}: ${declaration.trim()}`);
  });
  expect(declarations).not.toEqual([]);
  expect(declarations.filter((line) => !/:\s*(none|inherit|underline|line-through)$/.test(line))).toEqual([]);
});
