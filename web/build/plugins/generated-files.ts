import { svelte } from '@sveltejs/vite-plugin-svelte';
import { readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin, Rolldown, ViteDevServer } from 'vite';
import { bundleForNode } from '../generator/bundle.ts';
import { hashOf, writeWhole } from '../generator/cache.ts';
import type { Generator } from '../generator/generator.ts';
import type { Placeholders, Template } from '../target.ts';
import { fillTemplate, readTemplate } from './templates.ts';
import { isWorthAWaitingPage, waitingPage } from './waiting.ts';

type Content = string | Uint8Array;

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.css': 'text/css',
  '.md': 'text/markdown; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
};

/** Adds the generator's pages and files to a build, and has the dev server make each on request. @param root the repository. */
export function generatedFiles(root: string, generator: Generator): Plugin {
  let prerenderer: ReturnType<typeof loadPrerenderer> | undefined;

  async function fill(
    html: string,
    parts: Placeholders,
    { folder, prerender }: Template,
    isDev = false,
  ): Promise<string> {
    if (!prerender || (isDev && prerender === 'build')) return fillTemplate(html, { first: '', ...parts });
    const rendered = (await (prerenderer ??= loadPrerenderer(root))).prerenderPage(folder, parts);
    // The page is readable without its scripts, so the fonts load first.
    const deferred = html.replace(/ (type="module"|rel="modulepreload")/g, '$& fetchpriority="low"');
    return fillTemplate(deferred, { ...parts, ...rendered });
  }

  async function devContent(server: ViteDevServer, name: string): Promise<Content | undefined> {
    const listing = (await generator.list()).get(name);
    const template = listing?.template;
    if (!template) return listing && generator.make<Content>(name);
    const [html, parts] = await Promise.all([
      server.transformIndexHtml(`/${template.folder}.html`, readTemplate(root, template.folder)),
      generator.make<Placeholders>(name),
    ]);
    return fill(html, parts, template, true);
  }

  async function builtContent(bundle: Rolldown.OutputBundle, name: string, template?: Template): Promise<Content> {
    if (!template) return generator.make<Content>(name);
    const built = bundle[`${template.folder}.html`];
    if (built?.type !== 'asset') throw new Error(`${name} needs web/pages/${template.folder}/page.html`);
    return fill(String(built.source), await generator.make<Placeholders>(name), template);
  }

  return {
    name: 'zootrope:generated-files',
    applyToEnvironment: ({ name }) => name === 'client',
    configureServer(server) {
      server.watcher.on('change', () => (prerenderer = undefined));
      server.middlewares.use((request, response, next) => {
        serve(request, response, (name) => devContent(server, name)).then((isServed) => isServed || next(), next);
      });
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const wanted = [...(await generator.list())].filter(([, { kind }]) => kind === 'page' || kind === 'file');
        const files = new Map(
          await Promise.all(
            wanted.map(async ([name, { template }]) => [name, await builtContent(bundle, name, template)] as const),
          ),
        );
        files.set('assets/THIRD-PARTY-NOTICES.txt', readFileSync(`${root}/THIRD-PARTY-NOTICES.txt`));
        files.set('assets/OFL.txt', readFileSync(`${root}/web/style/fonts/OFL.txt`));
        for (const name of Object.keys(bundle)) {
          if (!name.endsWith('.html') || files.has(name)) continue;
          if (!wanted.some(([, { template }]) => `${template?.folder}.html` === name))
            throw new Error(`web/pages/${name.replace('.html', '')} has no row in web/build/pages.ts`);
          Reflect.deleteProperty(bundle, name);
        }
        for (const [fileName, source] of files) {
          const template = bundle[fileName];
          if (template?.type === 'asset') template.source = source;
          else this.emitFile({ type: 'asset', fileName, source });
        }
      },
    },
  };
}

/** @returns whether the request was for a generated page or file. */
async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  contentOf: (name: string) => Promise<Content | undefined>,
): Promise<boolean> {
  const [path = ''] = (request.url ?? '').split('?');
  const name = path.slice(1) || 'index.html';
  const type = contentTypes[extname(name)];
  if (type === undefined || name.includes('/')) return false;
  const content = contentOf(name);
  const isSlow = await isWorthAWaitingPage(request, content);
  const body = isSlow ? waitingPage : await content;
  if (body === undefined) return false;
  response.writeHead(isSlow ? 202 : 200, {
    'content-type': isSlow ? contentTypes['.html'] : type,
    'cache-control': 'no-store',
  });
  response.end(body);
  return true;
}

/** A prerendered page never loads statecharts, exercises or takes, but the bundler follows the imports. */
const withoutLazyData: Plugin = {
  name: 'zootrope:without-lazy-data',
  resolveId: (id) => (/^zootrope:(statecharts|exercises|opening-takes)$/.test(id) ? `\0${id}` : null),
  load: (id) => (id.startsWith('\0zootrope:') ? 'export const charts = {}, exercises = {}, openingTakes = {};' : null),
};

/** Bundled apart from the generator, so that editing a component doesn't invalidate the cached runs. */
async function loadPrerenderer(root: string): Promise<typeof import('../prerender.ts')> {
  const plugin = svelte({ configFile: false, emitCss: false, compilerOptions: { dev: false } });
  const { code } = await bundleForNode(root, 'web/build/prerender.ts', [plugin, withoutLazyData]);
  const file = join(root, 'node_modules/.cache/zootrope/prerender.mjs');
  writeWhole(file, code);
  // Node caches modules by URL.
  return (await import(`${pathToFileURL(file).href}?${hashOf(code)}`)) as typeof import('../prerender.ts');
}
