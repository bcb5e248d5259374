import { readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import type { Plugin, Rolldown, ViteDevServer } from 'vite';
import type { Generator } from '../generator/generator.ts';
import type { Listing, Placeholders } from '../target.ts';
import { fillTemplate } from '../html.ts';
import { header, site } from './templates.ts';
import { isWorthAWaitingPage, waitingPage } from './waiting.ts';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../generator/bundle.ts';
import { hashOf, writeWhole } from '../generator/cache.ts';

type Content = string | Uint8Array;

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.png': 'image/png',
};

/** Adds the generator's pages and files to a build, and has the dev server make each when it is asked for. @param root the repository. */
export function generatedFiles(root: string, generator: Generator): Plugin {
  const prerenderer = createPrerenderer(root);
  return {
    name: 'zootrope:generated-files',
    applyToEnvironment: ({ name }) => name === 'client',
    // Before Vite reads a template: these name scripts and styles, which it has to bundle.
    transformIndexHtml: { order: 'pre', handler: (html) => fillTemplate(html, { site, header }) },
    configureServer(server) {
      server.watcher.on('change', prerenderer.reset);
      server.middlewares.use((request, response, next) => {
        serve({ server, generator, prerenderer }, request, response).then((isServed) => isServed || next(), next);
      });
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const files = await builtFiles(bundle, generator, prerenderer);
        // The fonts travel with their licence.
        files.push(['assets/OFL.txt', readFileSync(`${root}/web/style/fonts/OFL.txt`)]);
        for (const [fileName, source] of files) {
          const template = bundle[fileName];
          if (template?.type === 'asset') template.source = source;
          else this.emitFile({ type: 'asset', fileName, source });
        }
      },
    },
  };
}

/** Removes the templates that are not pages themselves from the bundle. */
async function builtFiles(
  bundle: Rolldown.OutputBundle,
  generator: Generator,
  prerenderer: Prerenderer,
): Promise<[name: string, content: Content][]> {
  const listings = await generator.list();
  async function contentOf(name: string, { template }: Listing): Promise<Content> {
    if (template === undefined) return generator.make<Content>(name);
    const built = bundle[template];
    if (built?.type !== 'asset')
      throw new Error(`${name} needs web/${template}: add it to the templates in vite.config.ts`);
    return prerenderer.fill(template, String(built.source), await generator.make<Placeholders>(name));
  }
  const wanted = [...listings].filter(([, { kind }]) => kind === 'page' || kind === 'file');
  const files = await Promise.all(
    wanted.map(async ([name, listing]): Promise<[string, Content]> => [name, await contentOf(name, listing)]),
  );
  for (const { template } of listings.values())
    if (template !== undefined && !listings.has(template)) Reflect.deleteProperty(bundle, template);
  return files;
}

interface Serving {
  server: ViteDevServer;
  generator: Generator;
  prerenderer: Prerenderer;
}

/** @returns whether the request was for a generated page or file. */
async function serve(serving: Serving, request: IncomingMessage, response: ServerResponse): Promise<boolean> {
  const [path = ''] = (request.url ?? '').split('?');
  const name = path.slice(1) || 'index.html';
  const type = contentTypes[extname(name)];
  if (type === undefined || name.includes('/')) return false;
  const content = servedContent(serving, name);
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

async function servedContent({ server, generator, prerenderer }: Serving, name: string): Promise<Content | undefined> {
  const listing = (await generator.list()).get(name);
  const template = listing?.template;
  if (template === undefined) return listing && generator.make<Content>(name);
  const [html, placeholders] = await Promise.all([
    server.transformIndexHtml(`/${template}`, readFileSync(`${server.config.root}/${template}`, 'utf8')),
    generator.make<Placeholders>(name),
  ]);
  // A story's first beat would cost seconds, and show without its styles: here they come with the scripts.
  if (template === 'story.html') return fillTemplate(html, { ...placeholders, first: '' });
  return prerenderer.fill(template, html, placeholders);
}

type Prerender = typeof import('../prerender.ts');

export interface Prerenderer {
  /** @returns the page. If its template has `{{first}}`, the page's own components are rendered into it. */
  fill(template: string, html: string, placeholders: Placeholders): Promise<string>;
  /** After a change to the components. */
  reset(): void;
}

/** A bundle of its own, apart from the generator's: changing a component must not throw the cached runs away. */
export function createPrerenderer(root: string): Prerenderer {
  let loading: Promise<Prerender> | undefined;
  return {
    async fill(template, html, placeholders) {
      if (!html.includes('{{first}}')) return fillTemplate(html, placeholders);
      const { prerenderers } = await (loading ??= load(root));
      // There is something to read without the scripts: they give way to the fonts.
      const patient = html.replace(/ (type="module"|rel="modulepreload")/g, '$& fetchpriority="low"');
      return fillTemplate(patient, { ...placeholders, ...prerenderers[template]?.(placeholders, root) });
    },
    reset() {
      loading = undefined;
    },
  };
}

async function load(root: string): Promise<Prerender> {
  const plugin = svelte({ configFile: false, emitCss: false, compilerOptions: { dev: false } });
  const { code } = await bundleForNode(root, 'web/build/prerender.ts', [plugin]);
  const file = join(root, 'node_modules/.cache/zootrope/prerender.mjs');
  writeWhole(file, code);
  // Node loads each address once.
  return (await import(`${pathToFileURL(file).href}?${hashOf(code)}`)) as Prerender;
}
