import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import released from './fixtures/released-anchors.json' with { type: 'json' };

/** @returns the page that an address opens. That of a merged page redirects. */
function opened(page: string): string {
  const html = readFileSync(`dist/site/${page}`, 'utf8');
  const [, target] = /<meta http-equiv="refresh" content="0;url=([^"#]+)/.exec(html) ?? [];
  return target === undefined ? html : opened(target);
}

describe.each(Object.entries(released))('links into the manual of %s', (_release, pages) => {
  test.each(Object.entries(pages))('still find their place in %s', (page, anchors) => {
    const html = opened(page);
    expect(anchors.split(' ').filter((anchor) => !html.includes(` id="${anchor}"`))).toEqual([]);
  });
});
