import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { EnvironmentOptions, Plugin, Rolldown } from 'vite';
import type { Generator } from '../generator/generator.ts';
import { reportBudget } from './budget.ts';

/** What a page loads for its first figure, and for one more lesson, compressed, until its reader takes part. */
const budgets = { first: 20_000, further: 6000 };

const element = 'zootrope-figure';

/** Two builds, in this order: what a classic script can be has no imports, and the lessons share what they have in common. */
export const figureEnvironments = { element: 'figure_element', lessons: 'figure_lessons' };

/** Figures for other pages, in `embed/` beside the site: the element, and the lessons' modules. @param root the repository. */
export function figures(root: string, generator: Generator): Plugin[] {
  return [environments(root), elementBuild(root), lessonsBuild(generator), elementForDevServer()];
}

function environments(root: string): Plugin {
  return {
    name: 'zootrope:figure-environments',
    apply: 'build',
    config({ root: base = '.', build: { outDir = 'dist' } = {} }) {
      const options = optionsIn(resolve(base, outDir, 'embed'));
      return {
        environments: {
          [figureEnvironments.element]: options(
            { [element]: `${root}/web/embed/${element}.ts` },
            // A classic script leaves its names to the page, where a second copy would fail on them.
            { codeSplitting: false, format: 'iife' },
          ),
          // One entry stands in until the generator has listed the others.
          [figureEnvironments.lessons]: options({ names: '/embed/names.js' }, { codeSplitting: true }),
        },
      };
    },
  };
}

function elementBuild(root: string): Plugin {
  return {
    name: 'zootrope:figure-element',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === figureEnvironments.element,
    resolveId: (id) => (/^\.\/[\w-]+\.js$/.test(id) ? { id, external: true } : null),
    generateBundle() {
      for (const name of [`${element}.d.ts`, 'react.d.ts'])
        this.emitFile({ type: 'asset', fileName: name, source: readFileSync(`${root}/web/embed/types/${name}`) });
    },
  };
}

function lessonsBuild(generator: Generator): Plugin {
  const modules = async (): Promise<string[]> =>
    [...(await generator.list()).keys()].flatMap((name) => /^embed\/(.+)\.js$/.exec(name)?.[1] ?? []);
  return {
    name: 'zootrope:lesson-figures',
    applyToEnvironment: ({ name }) => name === figureEnvironments.lessons,
    async options(options) {
      return { ...options, input: Object.fromEntries((await modules()).map((name) => [name, `/embed/${name}.js`])) };
    },
    generateBundle(_, bundle) {
      const { root: base, build } = this.environment.config;
      const elementCode = readFileSync(resolve(base, build.outDir, `${element}.js`), 'utf8');
      for (const output of Object.values(bundle)) {
        const isLesson = output.type === 'chunk' && `${output.name}-live.js` in bundle;
        if (!isLesson) continue;
        const file = `embed/${output.fileName}`;
        reportBudget(this, `embed/${element}.js with ${file}`, [elementCode, output.code], budgets.first);
        reportBudget(this, file, [output.code], budgets.further);
      }
    },
  };
}

/** The built element works as a classic script and as a module, from any origin. So does this line. */
function elementForDevServer(): Plugin {
  return {
    name: 'zootrope:figure-element-served',
    configureServer({ middlewares }) {
      middlewares.use(`/embed/${element}.js`, ({ headers }, response) => {
        response.setHeader('content-type', 'text/javascript');
        response.end(`import(${JSON.stringify(`http://${headers.host}/embed/${element}.ts`)});`);
      });
    },
  };
}

function optionsIn(outDir: string) {
  return (input: Record<string, string>, output: Rolldown.OutputOptions): EnvironmentOptions => ({
    // For browsers they would get a helper that preloads what they import, and they import little.
    consumer: 'server',
    resolve: { conditions: ['browser', 'import', 'default'], noExternal: true },
    build: {
      outDir,
      emptyOutDir: false,
      copyPublicDir: false,
      modulePreload: false,
      ssr: false,
      minify: 'oxc',
      // These know light-dark(), which older ones would have spelt out.
      cssTarget: ['chrome123', 'firefox121', 'safari17.5'],
      reportCompressedSize: false,
      emitAssets: true,
      rolldownOptions: {
        input,
        preserveEntrySignatures: 'strict',
        // A browser may still have an older file: what that names must not be another chunk by now.
        output: { ...output, entryFileNames: '[name].js', chunkFileNames: 'shared-[hash].js' },
      },
    },
  });
}
