import { createHash } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { lookOrInstall, mayDownload } from '../../servers/apt.ts';
import { outputOf } from '../../servers/find-program.ts';
import { announce, firstFound, withAdvice, type Finding } from '../../servers/finding.ts';

/** With a newer Click, `mkdocs serve` watches no files. */
const packages = [
  'mkdocs==1.6.1',
  'mkdocs-material==9.7.6',
  'pymdown-extensions==10.21',
  'markdown==3.11',
  'pygments==2.21.0',
  'click==8.2.1',
];

const versions = createHash('sha256').update(packages.join()).digest('hex').slice(0, 8);
const ownFolder = join(import.meta.dirname, '../../../.cache', `mkdocs-${versions}`);
const ownProgram = join(ownFolder, 'bin/mkdocs');

/** @returns an MkDocs 1.6 that has the Material theme: `$MKDOCS`, the one on the PATH, or else one that the tests install. */
export function findMkDocs(): Finding<string> {
  const named = process.env['MKDOCS'];
  const finding = named
    ? look(named)
    : firstFound(
        () => look('mkdocs'),
        () => look(ownProgram),
        install,
      );
  return withAdvice(finding, `set ZOOTROPE_DOWNLOAD=1, or pip install ${packages.join(' ')}`);
}

function look(program: string): Finding<string> {
  const { found: version, missing } = outputOf(program, '--version');
  if (missing !== undefined) return { missing };
  if (!/version 1\.([6-9]|\d\d)/.test(version)) return { missing: `${program} is not MkDocs 1.6` };
  // The help lists the themes that are installed.
  const hasMaterial = outputOf(program, 'build', '--help').found?.includes('material');
  return hasMaterial ? { found: program } : { missing: `${program} has no Material theme` };
}

function install(): Finding<string> {
  if (!mayDownload()) return { missing: 'the tests may not download it' };
  // An interrupted installation may have left a part of it.
  if (existsSync(ownFolder)) rmSync(ownFolder, { recursive: true });
  const hasMicromamba = outputOf('micromamba', '--version').missing === undefined;
  announce(`installing MkDocs with ${hasMicromamba ? 'micromamba' : 'pip'} into ${ownFolder}`);
  const { missing } = hasMicromamba ? withMicromamba() : withPip();
  return missing === undefined ? look(ownProgram) : { missing };
}

function withMicromamba(): Finding<string> {
  return outputOf('micromamba', 'create', '--yes', '--quiet', '--prefix', ownFolder, '-c', 'conda-forge', ...packages);
}

function withPip(): Finding<string> {
  const venv = lookOrInstall(() => outputOf('python3', '-m', 'venv', '--clear', ownFolder), ['python3-venv']);
  if (venv.missing !== undefined) return venv;
  return outputOf(join(ownFolder, 'bin/pip'), 'install', '--quiet', '--disable-pip-version-check', ...packages);
}
