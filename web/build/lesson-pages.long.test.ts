import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

function closingOf(id: string): string {
  const page = readFileSync(new URL(`../../dist/site/${id}.html`, import.meta.url), 'utf8');
  return /class="closing.*<\/noscript>/s.exec(page)![0];
}

test.each([
  ['how-locks-work', 'freeze'],
  ['two-holders', 'freeze'],
  ['how-breakers-work', 'break the service'],
  ['circuit-breaker', 'break the service'],
])('%s ends with the command of the running example, and says to %s', (id, step) => {
  expect(closingOf(id)).toMatch(new RegExp(`zootrope watch --example</code>, and ${step}`));
});

test('a lesson on something else doesn’t', () => {
  expect(closingOf('clocks')).not.toContain('--example');
});
