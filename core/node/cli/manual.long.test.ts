import { expect, test } from 'vitest';
import { zootrope } from '../fixtures/zootrope.ts';

test('every run in the manual is as it says, under twenty seeds', async () => {
  const { exit, stdout, stderr } = await zootrope(
    'check',
    'README.md',
    'docs/sentences.md',
    'docs/gallery.md',
    'docs/your-design.md',
    'docs/checking-a-fix.md',
  );
  expect([exit, stderr]).toEqual([0, '']);
  expect(stdout.match(/✓/g)?.length).toBeGreaterThan(7);
});
