/** The code that a story quotes is held to the same style as its listings. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { format } from 'oxfmt';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const lessons = join(import.meta.dirname, '../..');

/** @returns the code of a fence; for one with a fix, both the code before and the code after. */
function versionsOf(fence: string): string[] {
  const lines = fence.replace(/ *\{#[\w-]+\}$/gm, '').split('\n');
  const without = (sign: string) => lines.flatMap((line) => (line.startsWith(sign) ? [] : line.replace(/^[+-]/, '')));
  return [...new Set([without('+').join('\n'), without('-').join('\n')])];
}

test.each(globSync('*/story.md', { cwd: lessons }).map(dirname))('%s quotes formatted JavaScript', async (id) => {
  const story = readFileSync(join(lessons, id, 'story.md'), 'utf8');
  for (const [, fence] of story.matchAll(/^```(?:\S+\.)?js\r?\n(.*?)^```/gms))
    for (const version of versionsOf(fence!)) {
      const { code, errors } = await format('fence.js', version, { singleQuote: true, printWidth: 60 });
      expect.soft(errors).toEqual([]);
      expect.soft(version).toBe(code);
    }
});
