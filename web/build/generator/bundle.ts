import { join } from 'node:path';
import { build, type PluginOption, type Rolldown } from 'vite';
import { hashOf } from './cache.ts';

/** Each module of a bundle, by its path: its code and what it imports. */
export type ModuleGraph = ReadonlyMap<string, { code: string; imports: readonly string[] }>;

/**
 * Bundles TypeScript for Node into one module, dependencies included. That takes less time than loading its hundreds of
 * files through Vite's module runner, and the result runs faster.
 *
 * @param entry from the repository's root.
 */
export async function bundleForNode(
  root: string,
  entry: string,
  plugins: PluginOption[] = [],
): Promise<{ code: string; graph: ModuleGraph }> {
  const graph = new Map<string, { code: string; imports: string[] }>();
  const readGraph: Rolldown.Plugin = {
    name: 'zootrope:module-graph',
    buildEnd() {
      for (const id of this.getModuleIds()) {
        const { code, importedIds = [], dynamicallyImportedIds = [] } = this.getModuleInfo(id) ?? {};
        graph.set(id, { code: code ?? '', imports: [...importedIds, ...dynamicallyImportedIds] });
      }
    },
  };
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins,
    // The same code for the dev server and the build, so that they share a cache.
    ssr: { noExternal: true, resolve: { conditions: ['node', 'production'] } },
    build: {
      ssr: join(root, entry),
      write: false,
      target: 'node20',
      rolldownOptions: { plugins: [readGraph], output: { codeSplitting: false } },
    },
  })) as Rolldown.RolldownOutput;
  return { code: output[0].code, graph };
}

/** @returns a hash of the code that all lessons share, and one of each lesson's code with all that it imports. */
export function codeHashes(graph: ModuleGraph): { shared: string; lessons: Record<string, string> } {
  const ids = [...graph.keys()];
  const index = ids.find((id) => id.endsWith('/lessons/index.ts'));
  const entry = ids.find((id) => id.endsWith('/generator/worker.ts'));
  if (index === undefined || entry === undefined)
    throw new Error('the generator’s bundle lacks its entry or the lessons');

  const hashFrom = (start: string): string => {
    const reached = new Set([start]);
    for (const id of reached) if (id !== index) for (const next of graph.get(id)?.imports ?? []) reached.add(next);
    const codes = [...reached].filter((id) => id !== index).map((id) => graph.get(id)?.code);
    return hashOf(codes.join('\0'));
  };
  const lessons = graph.get(index)!.imports.flatMap((id) => {
    const [, lesson] = /\/lessons\/([^/]+)\/lesson\.ts$/.exec(id) ?? [];
    return lesson === undefined ? [] : [[lesson, hashFrom(id)] as const];
  });
  return { shared: hashFrom(entry), lessons: Object.fromEntries(lessons) };
}
