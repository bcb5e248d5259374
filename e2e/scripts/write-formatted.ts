import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const root = join(import.meta.dirname, '../..');

/** Writes generated code or JSON as `npm run format` would leave it. */
export function writeFormatted(path: string, text: string): void {
  const command = ['node_modules/oxfmt/bin/oxfmt', '--stdin-filepath', basename(path)];
  writeFileSync(path, execFileSync(process.execPath, command, { cwd: root, input: text }));
}
