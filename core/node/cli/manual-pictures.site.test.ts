import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fencesIn } from '../docs/fences.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const root = join(import.meta.dirname, '../../..');

const fences = ['README.md', 'docs/gallery.md'].flatMap((page) => {
  const text = readFileSync(join(root, page), 'utf8');
  return fencesIn(text).map(({ line, lastLine }) => {
    const below = text.split('\n').slice(lastLine, lastLine + 4);
    return { page, line, picture: /^!\[.+\]\((.+)\)$/m.exec(below.join('\n'))?.[1] };
  });
});

// GitHub runs no plugins, so each of these fences has its picture under it. `npm run readme-picture` redraws them.
test.each(fences)('$picture is what its fence in $page draws', async ({ page, line, picture }) => {
  const { stdout, stderr } = await callZootrope('figure', join(root, page), '--line', String(line), '--format', 'svg');
  expect(stderr).toBe('');
  await expect(stdout).toMatchFileSnapshot(join(root, dirname(page), picture!));
});
