import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

/** @param {string} file */
export function withoutTypes(file, sourcemap = false) {
  const options = { sourcemap, tsconfig: /** @type {const} */ (false), typescript: { onlyRemoveTypeImports: true } };
  const result = transformSync(file, readFileSync(file, 'utf8'), options);
  if (result.errors.length > 0) throw new SyntaxError(result.errors.map(({ message }) => message).join('\n'));
  return result;
}

/**
 * The module hook that lets Node import TypeScript.
 *
 * @type {import('node:module').LoadHook}
 */
export const load = (url, context, nextLoad) =>
  new URL(url).pathname.endsWith('.ts')
    ? { format: 'module', source: withoutTypes(fileURLToPath(url)).code, shortCircuit: true }
    : nextLoad(url, context);
