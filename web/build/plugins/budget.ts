import { gzipSync } from 'node:zlib';
import type { Plugin, Rolldown } from 'vite';
import type { Generator } from '../generator/generator.ts';

type Log = Pick<Rolldown.PluginContext, 'info' | 'warn'>;

/** Prints how much of a budget the files use, compressed, and warns from 90 % on. It never fails the build. */
export function reportBudget(log: Log, what: string, files: readonly string[], budgetBytes: number): void {
  const bytes = files.reduce((sum, file) => sum + gzipSync(file, { level: 9 }).length, 0);
  const kB = (count: number) => (count / 1000).toFixed(1);
  const line = `${what}: ${kB(bytes)} of ${kB(budgetBytes)} kB compressed, ${kB(budgetBytes - bytes)} kB left`;
  if (bytes > 0.9 * budgetBytes) log.warn(line);
  else log.info(line);
}

/** Reports the scripts that each page loads before it starts, against its budget in `pages.ts`. */
export function pageBudgets(generator: Generator): Plugin {
  return {
    name: 'zootrope:page-budgets',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const listings = [...(await generator.list()).values()];
        const budgets = new Map(listings.map(({ template }) => [`${template?.folder}.html`, template?.budgetBytes]));
        for (const [page, budgetBytes] of budgets) {
          if (budgetBytes === undefined) continue;
          const entry = Object.values(bundle).find(
            (output) => output.type === 'chunk' && output.facadeModuleId?.endsWith(`/${page}`),
          );
          if (entry?.type !== 'chunk') throw new Error(`${page} has a budget, and no script`);
          const scripts = neededBy(entry, bundle).map(({ code }) => code);
          reportBudget(this, page, scripts, budgetBytes);
        }
      },
    },
  };
}

/** @returns a chunk and its static imports, the direct ones first. */
export function neededBy(first: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const chunks = new Set([first]);
  for (const { imports } of chunks)
    for (const imported of imports.map((file) => bundle[file])) if (imported?.type === 'chunk') chunks.add(imported);
  return [...chunks];
}
