import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import released from './fixtures/released-anchors.json' with { type: 'json' };

describe.each(Object.entries(released))('links into the manual of %s', (_release, pages) => {
  test.each(Object.entries(pages))('still find their place in %s', (page, anchors) => {
    const html = readFileSync(`dist/site/${page}`, 'utf8');
    expect(anchors.split(' ').filter((anchor) => !html.includes(` id="${anchor}"`))).toEqual([]);
  });
});
