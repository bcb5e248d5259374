import type { Rolldown } from 'vite';

/** By chunk, the modules that it starts from. What two chunks need goes into the first. */
const roots: Readonly<Record<string, RegExp>> = {
  simulator: /\/core\/(play\/replay|facts\/(calls|steps|intervals)|check\/harm)\.ts$/,
  calls:
    /\/core\/(machines\/(stack\/stack|workload\/(flaky-service|worker-queue)|limit\/bulkhead)|cast\/(visible-calls|call-layers))\.ts$/,
  stage:
    /\/core\/frame\/(stage\/(picture|describe|processes)|chart\/live)\.ts$|\/web\/(stage\/painter|player\/fit-stage)\.ts$/,
  'open-run': /\/source\/open\/(beat-play|bare-beat|call-controls|primer)\.ts$|\/web\/player\/open-run\.ts$/,
};

/**
 * Puts what a running stage loads into a few files. By default it would be forty, and each request costs a phone's main
 * thread a few milliseconds. A module that some page loads at its start is left out, or that page would load all the rest.
 */
export function stageChunkOf(id: string, graph: Rolldown.ChunkingContext): string | undefined {
  const users = new Set([id]);
  for (const user of users) {
    const { isEntry = false, importers = [] } = graph.getModuleInfo(user) ?? {};
    if (isEntry) return undefined;
    for (const importer of importers) users.add(importer);
  }
  return Object.keys(roots).find((chunk) => [...users].some((user) => roots[chunk]!.test(user)));
}
