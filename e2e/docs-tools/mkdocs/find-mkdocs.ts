import { versionOf } from '../../servers/find-program.ts';
import type { Finding } from '../../servers/finding.ts';

/** @returns the program. */
export function findMkDocs(): Finding<string> {
  const program = process.env['MKDOCS'] ?? 'mkdocs';
  const { missing } = versionOf(program, '--version');
  return missing === undefined ? { found: program } : { missing };
}
