import { posix } from 'node:path';
import { globSync } from 'tinyglobby';
import { build, normalizePath, type Plugin, type Rolldown } from 'vite';
import { neededBy } from './budget.ts';
import { guestScript } from './guest.ts';

const workerUrl = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/g;

/** Bundles the workers together. Vite would give each its own copy of the simulator. @param root the repository. */
export function sharedWorkers(root: string): Plugin {
  const urls = new Map<string, string>();
  return {
    name: 'zootrope:shared-workers',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    async buildStart() {
      const bundle = await bundleWorkers(root);
      for (const [fileName, file] of Object.entries(bundle)) {
        const source = file.type === 'chunk' ? withAllImports(file, bundle) : file.source;
        const reference = this.emitFile({ type: 'asset', fileName, source });
        if (file.type === 'chunk' && file.isEntry)
          urls.set(normalizePath(file.facadeModuleId!), `import.meta.ROLLUP_FILE_URL_${reference}`);
      }
    },
    transform: {
      filter: { code: '.worker.ts' },
      handler: (code, id) =>
        code.replace(workerUrl, (url, path: string) => urls.get(posix.join(id, '..', path)) ?? url),
    },
  };
}

async function bundleWorkers(root: string): Promise<Rolldown.OutputBundle> {
  const rolldownOptions = {
    // A text's first figure waits for play.worker.ts, and shared chunks would add 11 kB to that download.
    input: globSync('web/**/*.worker.ts', { cwd: root, absolute: true, ignore: '**/play.worker.ts' }).sort(),
    output: { entryFileNames: 'assets/[name]-[hash].js', chunkFileNames },
  };
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'warn',
    plugins: [guestScript(root)],
    // A client build would add Vite's preload helper, which needs a window.
    ssr: { target: 'webworker', noExternal: true },
    experimental: { renderBuiltUrl: (file) => ({ runtime: `new URL('../${file}', import.meta.url).href` }) },
    build: { ssr: true, ssrEmitAssets: true, write: false, minify: true, target: 'es2023', rolldownOptions },
  })) as Rolldown.RolldownOutput;
  return Object.fromEntries(output.map((file) => [file.fileName, file]));
}

function chunkFileNames({ moduleIds, isDynamicEntry }: Rolldown.PreRenderedChunk): string {
  // The service worker knows the exercises' engine by this name.
  const name = moduleIds.some((id) => /quickjs|\/lessons\/[\w-]+\/exercise/.test(id)) ? 'engine' : '[name]';
  return `assets/${name}${isDynamicEntry ? '' : '.worker'}-[hash].js`;
}

/** A worker can't preload. Naming its indirect imports too gets them all in one round trip. */
function withAllImports(chunk: Rolldown.OutputChunk, bundle: Rolldown.OutputBundle): string {
  const indirect = chunk.isEntry ? neededBy(chunk, bundle).slice(1 + chunk.imports.length) : [];
  return chunk.code + indirect.map(({ fileName }) => `\nimport"../${fileName}";`).join('');
}
