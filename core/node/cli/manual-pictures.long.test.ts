import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fencesIn } from '../docs/fences.ts';
import { callZootrope } from '../fixtures/call-zootrope.ts';

const root = join(import.meta.dirname, '../../..');

// GitHub runs no plugins, so each of these fences has its picture under it. `npm run manual-pictures fences` redraws them.
test.each(['README.md', 'docs/gallery.md'])(
  'each fence of %s has a picture, exactly as it is drawn now',
  async (name) => {
    const page = join(root, name);
    const text = readFileSync(page, 'utf8');
    expect(text.match(/^!\[.+\.zootrope\.svg\)$/gm)).toHaveLength(fencesIn(text).length);
    // A picture that is only drawn differently gets a warning.
    expect(await callZootrope('check', page, '--seeds', '1')).toMatchObject({ exit: 0, stderr: '' });
  },
);
