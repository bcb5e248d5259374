import { normalizePath, type Plugin } from 'vite';
import type { Generator } from '../generator/generator.ts';
import { withNotice } from './waiting.ts';

/** `./session.js` from a module in `web/embed`, and `/embed/session.js` from a browser. */
const figureFile = /^(?:\.|\/embed)\/([\w-]+\.js)$/;

/**
 * Lets the site import the generator's modules. Those of embedded figures pose as files in `web/embed`, so that the dev
 * server has them at the same addresses as the built site.
 *
 * @param root the repository.
 */
export function generatedModules(root: string, generator: Generator): Plugin {
  const web = `${normalizePath(root)}/web/`;
  const isModule = async (name: string): Promise<boolean> => (await generator.list()).get(name)?.kind === 'module';
  return {
    name: 'zootrope:generated-modules',
    enforce: 'pre',
    resolveId: {
      filter: { id: [/^zootrope:/, figureFile] },
      async handler(id, importer = '') {
        if (id.startsWith('zootrope:')) return `\0${id}`;
        const isInEmbed =
          id.startsWith('/') || importer.startsWith('\0zootrope:') || importer.startsWith(`${web}embed/`);
        const name = `embed/${figureFile.exec(id)?.[1]}`;
        return isInEmbed && (await isModule(name)) ? web + name : null;
      },
    },
    load: {
      filter: { id: [/^\0zootrope:/, /\/web\/embed\/[\w-]+\.js$/] },
      handler(id) {
        const code = generator.make<string>(id.startsWith('\0') ? id.slice(1) : id.slice(web.length));
        return this.environment.mode === 'dev' ? withNotice(this.environment.hot, code) : code;
      },
    },
  };
}
