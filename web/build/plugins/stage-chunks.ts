import type { Rolldown } from 'vite';
import { moduleList } from './module-list.ts';

/** By chunk, the modules that it starts from. What two chunks need goes into the first. */
const roots: Readonly<Record<string, (id: string) => boolean>> = {
  simulator: moduleList([
    'core/simulator/play/replay.ts',
    'core/analysis/facts/calls.ts',
    'core/analysis/facts/steps.ts',
    'core/analysis/facts/intervals.ts',
    'core/analysis/check/harm.ts',
  ]),
  calls: moduleList([
    'core/machines/stack/stack.ts',
    'core/machines/workload/flaky-service.ts',
    'core/machines/limit/bulkhead.ts',
    'core/simulator/cast/visible-calls.ts',
  ]),
  stage: moduleList([
    'core/pictures/stage/paint/picture.ts',
    'core/pictures/stage/paint/describe.ts',
    'core/pictures/stage/processes.ts',
    'web/stage/painter.ts',
    'web/player/RunStage.svelte',
  ]),
  chart: moduleList(['core/pictures/statechart/running/live.ts']),
  'open-run': moduleList([
    'lessons/kit/source/open/beat-play.ts',
    'lessons/kit/source/open/bare-beat.ts',
    'lessons/kit/source/open/call-controls.ts',
    'lessons/kit/source/open/primer.ts',
    'web/player/open-run.ts',
  ]),
};

/**
 * Puts what a running stage loads into a few files. By default it would be forty, and each request costs a phone's main
 * thread a few milliseconds. A module that some page loads at its start is left out, or that page would load all the rest.
 */
export function stageChunkOf(id: string, graph: Rolldown.ChunkingContext): string | undefined {
  const users = usersOf(id, graph);
  const pages = users.filter((user) => graph.getModuleInfo(user)?.isEntry);
  const chunks = Object.keys(roots).filter((chunk) => users.some(roots[chunk]!));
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
