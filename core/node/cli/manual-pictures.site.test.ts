import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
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

test('the README’s design passes, and its picture is the race that the search finds', async () => {
  const [, code] = /```js\n(const mia.*?)```/s.exec(readFileSync(join(root, 'README.md'), 'utf8'))!;
  const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const design = join(folder, 'seats.js');
  const picture = join(folder, 'race.svg');
  writeFileSync(design, code!);
  expect((await callZootrope('run', design)).exit).toBe(0);
  expect((await callZootrope('break', design, '--out', picture)).exit).toBe(1);
  await expect(readFileSync(picture, 'utf8')).toMatchFileSnapshot(join(root, 'docs/race.svg'));
});
