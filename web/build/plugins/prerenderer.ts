import { svelte } from '@sveltejs/vite-plugin-svelte';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../generator/bundle.ts';
import { hashOf, writeWhole } from '../generator/cache.ts';
import type { Placeholders } from '../target.ts';
import { fillTemplate } from '../template.ts';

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
