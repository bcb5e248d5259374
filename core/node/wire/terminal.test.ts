import { styleText } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inColour, writeTo } from './terminal.ts';

function written(text: string): string {
  let all = '';
  writeTo({ write: (part) => (all += part) }, text);
  return all;
}

test('only our own colours reach the terminal', () => {
  vi.stubEnv('FORCE_COLOR', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(written(`${inColour('red', 'a\x1bc')}\x1b[31m\rb\t\n`)).toBe(
    `${styleText('red', 'a\\u001bc')}\\u001b[31m\\u000db\t\n`,
  );
});

test('JSON keeps its value', () => {
  const value = '\\\x9b\x7f\x1b';
  expect(written(JSON.stringify(value))).not.toMatch(/\p{Cc}/u);
  expect(JSON.parse(written(JSON.stringify(value)))).toBe(value);
});
