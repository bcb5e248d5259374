import { gzipSync } from 'node:zlib';
import type { Plugin, Rolldown } from 'vite';

interface Log {
  info(message: string): void;
  warn(message: string): void;
}

/** Prints how much of its budget something uses, compressed; as a warning from 90 % on. A longer sentence never breaks the build. */
export function reportBudget(log: Log, what: string, files: readonly string[], budgetBytes: number): void {
  const bytes = files.reduce((sum, file) => sum + gzipSync(file, { level: 9 }).length, 0);
  const kB = (count: number) => (count / 1000).toFixed(1);
  const line = `${what}: ${kB(bytes)} of ${kB(budgetBytes)} kB compressed, ${kB(budgetBytes - bytes)} kB left`;
  if (bytes > 0.9 * budgetBytes) log.warn(line);
  else log.info(line);
}

/** What each page must load before its scripts run, by the name of its file. */
export function pageBudgets(budgets: Readonly<Record<string, number>>): Plugin {
  return {
    name: 'zootrope:page-budgets',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const [page, budgetBytes] of Object.entries(budgets)) {
          const entry = Object.values(bundle).find(
            (output) => output.type === 'chunk' && output.facadeModuleId?.endsWith(`/${page}`),
          );
          if (!entry) throw new Error(`${page} has a budget, and no script`);
          reportBudget(this, page, neededBy(entry.fileName, bundle), budgetBytes);
        }
      },
    },
  };
}

/** @returns the code of a chunk and of all that it imports at once. */
function neededBy(first: string, bundle: Rolldown.OutputBundle): string[] {
  const needed = new Map<string, string>();
  const need = (file: string): void => {
    const output = bundle[file];
    if (needed.has(file) || output?.type !== 'chunk') return;
    needed.set(file, output.code);
    output.imports.forEach(need);
  };
  need(first);
  return [...needed.values()];
}
