/** Imports a user's module, which may be TypeScript. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileDecorators } from './compile-decorators.ts';

export interface ImportedModule {
  exports: Record<string, unknown> & { default?: object };
  /** For a compiled module: turns the source of one of its functions back into what its author wrote, without the types. */
  asWritten?: (source: string) => string;
}

export async function importModule(file: string): Promise<ImportedModule> {
  if (/\.[cm]?tsx?$/.test(file)) return importTypeScript(resolve(file));
  return { exports: (await import(pathToFileURL(file).href)) as ImportedModule['exports'] };
}

/** @param file an absolute path. */
async function importTypeScript(file: string): Promise<ImportedModule> {
  const { createJiti } = await import('jiti');
  // Its cache would write into the user's project.
  const options = { fsCache: false, interopDefault: false, jsx: true, tsconfigPaths: true };
  const compiler = createJiti(file, options);
  // jiti keeps each import in a variable, so `isPaid(order)` becomes `(0, _rules.isPaid)(order)`.
  const variables = new Set<string>();
  const loader = createJiti(file, {
    ...options,
    transform(input) {
      const code = compiler.transform({ ...input, source: compileDecorators(input.source, input.filename ?? file) });
      for (const [, name] of code.matchAll(/\bvar (_\w+) = (?:_interop\w+\()?\s*(?:await jitiImport|require)\(/g))
        variables.add(name!);
      return { code };
    },
  });
  const asWritten = (source: string): string =>
    source.replace(/\(0, (_\w+)\.([\w$]+)\)|(?<![\w$.])(_\w+)\.([\w$]+)/g, (all, ...groups: (string | undefined)[]) => {
      const [variable = '', name = ''] = groups.filter((group) => group !== undefined);
      // A default import is usually named after its file, as the variable is.
      return !variables.has(variable) ? all : name === 'default' ? variable.slice(1) : name;
    });
  return { exports: await loader.import<ImportedModule['exports']>(file), asWritten };
}
