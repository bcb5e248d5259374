import type { Plugin } from 'vite';
import { bundleGuest } from '../../../build-core.js';

/** `virtual:guest` and `virtual:design-guest` are the scripts that run inside QuickJS, so that the site needs no build of core. */
export function guestScript(root: string): Plugin {
  return {
    name: 'zootrope:guest',
    resolveId: { filter: { id: /^virtual:(design-)?guest$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:(design-)?guest$/ },
      handler: async (id) =>
        `export default ${JSON.stringify(await bundleGuest(root, id.includes('design') ? 'design' : 'exercise'))};`,
    },
  };
}
