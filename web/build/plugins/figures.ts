import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type EnvironmentOptions, type Plugin, type Rolldown } from 'vite';
import type { Generator } from '../generator/generator.ts';
import { embeddedStyles } from './embedded-styles.ts';

const element = 'zootrope-figure';
const viewsEntry = '/embed/views.js';

/**
 * Three builds, in this order. The element must work as a classic script, so it has no imports. `views.js` draws what is prebuilt,
 * so it must share no chunk with the simulator. The lessons share chunks with the workers.
 */
export const figureEnvironments = { element: 'figure_element', views: 'figure_views', lessons: 'figure_lessons' };

/** Figures for other pages, in `embed/` beside the site: the element, and the lessons' modules. @param root the repository. */
export function figures(root: string, generator: Generator): Plugin[] {
  return [
    environments(root),
    siblingFiles(),
    elementBuild(root),
    lessonsBuild(generator),
    embeddedStyles(root),
    elementForDevServer(),
  ];
}

function environments(root: string): Plugin {
  return {
    name: 'zootrope:figure-environments',
    apply: 'build',
    config({ root: base = '.', build: { outDir = 'dist' } = {} }) {
      return {
        environments: {
          [figureEnvironments.element]: optionsIn(
            resolve(base, outDir, 'embed'),
            `${root}/web/embed/${element}.ts`,
            // A classic script's top-level names are global, so a second copy on the page would clash.
            { codeSplitting: false, format: 'iife', entryFileNames: '[name].js' },
          ),
          [figureEnvironments.views]: optionsIn(resolve(base, outDir, 'embed'), viewsEntry, {
            entryFileNames: '[name].js',
            chunkFileNames: 'views-[hash].js',
            // Without the site's groups, each of which would add a round trip.
            codeSplitting: true,
          }),
          // A placeholder entry, until the generator has listed the others.
          [figureEnvironments.lessons]: optionsIn(resolve(base, outDir), '/embed/names.js'),
        },
      };
    },
  };
}

/** Leaves imports of `./NAME.js` as they are, since another build makes those files. */
function siblingFiles(): Plugin {
  return {
    name: 'zootrope:figure-siblings',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === figureEnvironments.element || name === figureEnvironments.views,
    resolveId: (id) => (/^\.\/[\w-]+\.js$/.test(id) ? { id, external: true } : null),
  };
}

function elementBuild(root: string): Plugin {
  return {
    name: 'zootrope:figure-element',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === figureEnvironments.element,
    generateBundle(_options, bundle) {
      // A classic script is decoded like its page, which need not be UTF-8.
      const escape = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
      for (const file of Object.values(bundle))
        if (file.type === 'chunk') file.code = file.code.replace(/[\u0080-\uffff]/g, escape);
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
      return {
        ...options,
        input: (await modules()).map((name) => `/embed/${name}.js`).filter((entry) => entry !== viewsEntry),
      };
    },
    // Components get their styles from `embeddedStyles` instead. Emptying the imported sheets would empty the site's too.
    transform: {
      order: 'post',
      filter: { id: /\.svelte$/ },
      handler: (code) => code.replace(/^import .*\?svelte&type=style.*$/m, ''),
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

function optionsIn(outDir: string, input: string, output: Rolldown.OutputOptions = {}): EnvironmentOptions {
  return {
    // A client build would add Vite's preload helper, which these few imports don't need.
    consumer: 'server',
    keepProcessEnv: false,
    resolve: { conditions: ['module', 'browser', 'production', 'import', 'default'], noExternal: true },
    build: {
      outDir,
      emptyOutDir: false,
      copyPublicDir: false,
      modulePreload: false,
      ssr: false,
      minify: 'oxc',
      // The first versions with light-dark(), so that it isn't expanded.
      cssTarget: ['chrome123', 'firefox121', 'safari17.5'],
      reportCompressedSize: false,
      emitAssets: true,
      rolldownOptions: { input, output, platform: 'browser', preserveEntrySignatures: 'allow-extension' },
    },
  };
}
