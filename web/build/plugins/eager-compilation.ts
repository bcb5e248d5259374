import type { Plugin } from 'vite';

/** What the home page and a story run as they start. */
const startUp =
  /\/web\/(pages\/(story\/main|home\/hero(-play)?)|player\/(open-beat|stage-drawings|Strip|BeatChart|code\/RunCode))\.(ts|svelte)$/;

/**
 * A browser compiles each function at its first call, on the main thread, which is half of what starting a simulation costs.
 * With this hint, Chromium compiles the whole file on another thread while it downloads (https://v8.dev/blog/explicit-compile-hints).
 */
export function eagerCompilation(): Plugin {
  return {
    name: 'zootrope:eager-compilation',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    generateBundle: {
      // It must be the first line, and Vite puts a chunk's list of dependencies there.
      order: 'post',
      handler(_, bundle) {
        const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
        const needed = new Set(chunks.filter(({ moduleIds }) => moduleIds.some((id) => startUp.test(id))));
        for (const chunk of needed) {
          chunk.code = `//# allFunctionsCalledOnLoad\n${chunk.code}`;
          for (const other of chunks) if (chunk.imports.includes(other.fileName)) needed.add(other);
        }
      },
    },
  };
}
