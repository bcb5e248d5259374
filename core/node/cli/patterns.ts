/** Patterns that no shell has expanded: they were quoted, or the shell is one of Windows's. */
import { existsSync } from 'node:fs';
import { join, sep } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { UsageError } from '../../text/usage-error.ts';

const withSlashes = (operand: string): string => operand.replaceAll(sep, '/');

/** A name that exists is never a pattern, such as `[slug].md`. */
export function isPattern(operand: string): boolean {
  return !existsSync(operand) && /[*?[{(]/.test(operand) && isDynamicPattern(withSlashes(operand));
}

/** @returns files and folders, in order. */
export function pathsMatching(operand: string): string[] {
  const pattern = withSlashes(operand);
  // `ignore` only applies below `cwd`, so the search starts at the folder before the first wildcard.
  const [base = ''] = /^[^*?[{(\\]*\//.exec(pattern) ?? [];
  const rest = pattern.slice(base.length);
  const ignore = rest.includes('node_modules') ? [] : ['**/node_modules/**'];
  return globSync(rest, { cwd: base || '.', ignore, onlyFiles: false, expandDirectories: false })
    .sort()
    .map((path) => join(base, path));
}

/** Does what a shell would have done. @throws {UsageError} for a pattern that matches nothing. */
export function expandPatterns(operands: readonly string[]): string[] {
  return operands.flatMap((operand) => {
    const paths = isPattern(operand) ? pathsMatching(operand) : [operand];
    if (paths.length === 0) throw new UsageError(`${operand} matches no file`);
    return paths;
  });
}
