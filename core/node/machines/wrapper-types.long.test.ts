/** Compiles a strict user's program against the built declarations. */

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Project } from '../../../e2e/manual/project.ts';
import { root } from '../../../e2e/manual/read-page.ts';

const flags =
  '--declaration --emitDeclarationOnly --strict --skipLibCheck --module nodenext --target esnext --types node';

test.each(['@typescript/native', 'typescript'])(
  '%s accepts the calls that work, and refuses the others',
  async (compiler) => {
    // Nothing here connects to a server.
    const project = new Project('127.0.0.1:1');
    onTestFinished(() => project.remove());
    project.write('wrappers.mts', readFileSync(join(import.meta.dirname, 'fixtures/typed-wrappers.txt'), 'utf8'));
    const command = [join(root, 'node_modules', compiler, 'bin/tsc'), ...flags.split(' '), 'wrappers.mts'];
    const errors = await new Promise((resolve) => {
      execFile(process.execPath, command, { cwd: project.folder }, (error, stdout) =>
        resolve(error ? stdout || error : ''),
      );
    });
    expect(errors).toBe('');
    // An installed package's inner files can't be imported, so the user's own declarations must not need them.
    expect(readFileSync(join(project.folder, 'wrappers.d.mts'), 'utf8')).not.toContain('dist/core');
  },
);
