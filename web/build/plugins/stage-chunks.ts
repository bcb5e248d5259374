import type { Rolldown } from 'vite';

/** By chunk, the modules that it starts from. What two chunks need goes into the first. */
const roots: Readonly<Record<string, RegExp>> = {
  simulator: /\/core\/(play\/replay|facts\/(calls|steps|intervals)|check\/harm)\.ts$/,
  calls:
    /\/core\/(machines\/(stack\/stack|workload\/(flaky-service|worker-queue)|limit\/bulkhead)|cast\/(visible-calls|call-layers))\.ts$/,
  stage:
    /\/core\/frame\/stage\/(picture|describe|processes)\.ts$|\/web\/(stage\/painter\.ts|player\/RunStage\.svelte)$/,
  chart: /\/core\/frame\/chart\/live\.ts$/,
  'open-run': /\/source\/open\/(beat-play|bare-beat|call-controls|primer)\.ts$|\/web\/player\/open-run\.ts$/,
};

/**
 * Puts what a running stage loads into a few files. By default it would be forty, and each request costs a phone's main
 * thread a few milliseconds. A module that some page loads at its start is left out, or that page would load all the rest.
 */
export function stageChunkOf(id: string, graph: Rolldown.ChunkingContext): string | undefined {
  const users = usersOf(id, graph);
  const pages = users.filter((user) => graph.getModuleInfo(user)?.isEntry);
  const chunks = Object.keys(roots).filter((chunk) => users.some((user) => roots[chunk]!.test(user)));
  if (pages.length === 0) return chunks[0];
  // The game starts with a stage, so it needs that chunk anyway.
  return chunks.includes('stage') && pages.every((page) => page.endsWith('/gateway.html')) ? 'stage' : undefined;
}

/** @returns a module, and all that import it statically, also through others. */
function usersOf(id: string, graph: Rolldown.ChunkingContext): string[] {
  const users = new Set([id]);
  for (const user of users) for (const importer of graph.getModuleInfo(user)?.importers ?? []) users.add(importer);
  return [...users];
}
