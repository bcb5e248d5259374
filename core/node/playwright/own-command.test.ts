import { execSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { shellWord } from './own-command.ts';

test.each(['/opt/node', '/my projects/a', "/ana's/a", '/$HOME/`id`/a&b;(c)*', '/%PATH%/a'])(
  'this system’s shell passes on %j unchanged',
  (path) => {
    const command = [process.execPath, '-p', 'process.argv.at(-1)', path].map((word) => shellWord(word)).join(' ');
    expect(execSync(command, { encoding: 'utf8' }).trim()).toBe(path);
  },
);

test.each([
  [String.raw`C:\node\node.exe`, String.raw`C:\node\node.exe`],
  [String.raw`C:\Program Files (x86)\R&D\ana's`, String.raw`"C:\Program Files (x86)\R&D\ana's"`],
  [String.raw`C:\%TEMP%\cli.js`, String.raw`"C:\\"^%"TEMP"^%"\cli.js"`],
])('cmd gets %s as %s', (path, word) => {
  expect(shellWord(path, 'win32')).toBe(word);
});
