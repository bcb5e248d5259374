import { posix } from 'node:path';
import { globSync } from 'tinyglobby';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { figureEnvironments } from './figures.ts';
import { moduleList } from './module-list.ts';

const workerUrl = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/g;
const isWorker = (id?: string | null): boolean => id?.endsWith('.worker.ts') === true;

/** The modules that a text's first figure starts from. */
const firstFigure = {
  loader: moduleList(['core/authoring/language/lazy.ts']),
  locks: moduleList(['core/authoring/language/build/locks.ts']),
  calls: moduleList(['core/authoring/language/build/calls.ts']),
  model: moduleList(['core/machines/workload/model.ts']),
};
/** The folders that get shared files of their own. */
const parts: Readonly<Record<string, (id: string) => boolean>> = {
  language: moduleList(['core/authoring/language/']),
  text: moduleList(['core/text/']),
};
const isEmbed = moduleList(['web/embed/']);

/** Bundles the workers with the embedded figures. Vite would give each its own copy of the simulator. @param root the repository. */
export function sharedWorkers(root: string): Plugin[] {
  let onBundled!: (bundle: Rolldown.OutputBundle) => void;
  const bundled = new Promise<Rolldown.OutputBundle>((resolve) => (onBundled = resolve));
  return [bundleWorkers(root, onBundled), linkWorkers(bundled.then(filesOfWorkers))];
}

function bundleWorkers(root: string, onBundled: (bundle: Rolldown.OutputBundle) => void): Plugin {
  let embedded: Set<string>;
  let groupOf: (id: string) => string | null;

  function chunkFileNames({ name, moduleIds }: Rolldown.PreRenderedChunk): string {
    // People copy `embed/` alone. The hash keeps a cached older entry from importing a different chunk.
    if (/^(shared|rolldown)-/.test(name) || moduleIds.every((id) => embedded.has(id))) return 'embed/shared-[hash].js';
    return 'assets/[name].worker-[hash].js';
  }

  return {
    name: 'zootrope:bundle-workers',
    applyToEnvironment: ({ name }) => name === figureEnvironments.lessons,
    options(options) {
      const workers = globSync('web/**/*.worker.ts', { cwd: root, absolute: true }).sort();
      return { ...options, input: [...(options.input as string[]), ...workers] };
    },
    buildEnd() {
      const figures = [...this.getModuleIds()].filter(isEmbed);
      embedded = importedBy(this, figures, 'all');
      groupOf = firstFigureGroups(this);
    },
    outputOptions: (options) => ({
      ...options,
      entryFileNames: ({ facadeModuleId }) =>
        isWorker(facadeModuleId) ? 'assets/[name]-[hash].js' : 'embed/[name].js',
      chunkFileNames,
      codeSplitting: {
        includeDependenciesRecursively: false,
        groups: [{ debugName: 'first figure', name: (id) => groupOf(id) }],
      },
    }),
    writeBundle: (_, bundle) => onBundled(bundle),
  };
}

/** What a text's first figure needs comes in a few large files, which compress better. Lessons don't need the language's. */
function firstFigureGroups(graph: Rolldown.PluginContext): (id: string) => string | null {
  const neededFor = (isEntry: (id: string) => boolean) =>
    importedBy(graph, [...graph.getModuleIds()].filter(isEntry), 'static');
  const always = neededFor(firstFigure.loader);
  const locks = neededFor(firstFigure.locks);
  const calls = neededFor(firstFigure.calls);
  // Lessons on locks import the model, and would get all call policies with it.
  const model = neededFor(firstFigure.model);
  function usersOf(id: string): string | undefined {
    if (always.has(id) || (locks.has(id) && calls.has(id))) return 'all';
    if (calls.has(id)) return model.has(id) ? 'model' : 'calls';
    return locks.has(id) ? 'locks' : undefined;
  }
  return (id) => {
    const users = usersOf(id);
    const part = Object.keys(parts).find((name) => parts[name]!(id)) ?? 'simulator';
    return !users || firstFigure.loader(id) ? null : `shared-${part}-${users}`;
  };
}

function importedBy(graph: Rolldown.PluginContext, entries: string[], imports: 'static' | 'all'): Set<string> {
  const reached = new Set(entries);
  for (const id of reached) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {};
    for (const next of [...importedIds, ...(imports === 'all' ? dynamicallyImportedIds : [])]) reached.add(next);
  }
  return reached;
}

type WorkerFile = Pick<Rolldown.OutputChunk, 'fileName' | 'facadeModuleId' | 'code'>;

function filesOfWorkers(bundle: Rolldown.OutputBundle): WorkerFile[] {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const reached = new Set(chunks.filter(({ facadeModuleId }) => isWorker(facadeModuleId)));
  for (const { imports, dynamicImports } of reached)
    for (const name of [...imports, ...dynamicImports]) if (bundle[name]?.type === 'chunk') reached.add(bundle[name]);
  return [...reached].map((chunk) => {
    const { fileName, facadeModuleId, code, imports } = chunk;
    // A worker can't preload. Naming its indirect imports too gets them all in one round trip.
    const indirect = isWorker(facadeModuleId) ? neededBy(chunk, bundle).slice(1 + imports.length) : [];
    return { fileName, facadeModuleId, code: code + indirect.map((file) => `\nimport"../${file.fileName}";`).join('') };
  });
}

/** @returns a chunk and its static imports, the direct ones first. */
function neededBy(first: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const chunks = new Set([first]);
  for (const { imports } of chunks)
    for (const imported of imports.map((file) => bundle[file])) if (imported?.type === 'chunk') chunks.add(imported);
  return [...chunks];
}

/** Adds the workers' files to the pages' bundle, and points the pages at them. */
function linkWorkers(files: Promise<WorkerFile[]>): Plugin {
  const urls = new Map<string, string>();
  return {
    name: 'zootrope:link-workers',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    transform: {
      filter: { code: '.worker.ts' },
      async handler(code, id) {
        for (const { fileName, facadeModuleId, code: source } of (await files).splice(0)) {
          const reference = this.emitFile({ type: 'asset', fileName, source });
          if (facadeModuleId) urls.set(normalizePath(facadeModuleId), `import.meta.ROLLUP_FILE_URL_${reference}`);
        }
        return code.replace(workerUrl, (url, path: string) => urls.get(posix.join(id, '..', path)) ?? url);
      },
    },
  };
}
