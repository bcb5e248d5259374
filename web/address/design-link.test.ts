import { expect, test } from 'vitest';
import { designFragment, designIn, maxLinkedCharacters } from './design-link.ts';

/** Made with Python's zlib. People have stored such links, so never change it. */
const stored = '#design=1.eJwrSCwqyUzOLEjMK9FQj8o_vFpd05oLAFxAB7s';

test.each([stored, stored + ').', stored + '&later=1'])('%s opens', async (hash) => {
  expect(await designIn(hash)).toEqual({ code: "participant('Zoë');\n" });
});

test('a link keeps any code up to the limit', async () => {
  const varied = Array.from({ length: 5000 }, (_, at) => at ** 3).join('🔒&#+\n');
  for (const code of ['', varied, 'é'.repeat(maxLinkedCharacters)])
    expect(await designIn(await designFragment(code))).toEqual({ code });
});

test('a link that is cut anywhere is reported as damaged', async () => {
  for (let end = '#design='.length; end < stored.length; end++)
    expect(await designIn(stored.slice(0, end))).toEqual({ problem: expect.stringContaining('damaged') });
});

test('a link that is too large or too new says so', async () => {
  const large = await designFragment('x'.repeat(maxLinkedCharacters + 1));
  expect(await designIn(large)).toEqual({ problem: expect.stringContaining('too large') });
  expect(await designIn('#design=2.abc')).toEqual({ problem: expect.stringContaining('newer') });
});
