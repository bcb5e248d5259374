import type { ModuleGraph } from './bundle.ts';
import { hashOf } from './cache.ts';

/** @returns a hash of the code that all lessons share, and one of each lesson's code with all that it imports. */
export function codeHashes(graph: ModuleGraph): { shared: string; lessons: Record<string, string> } {
  const ids = [...graph.keys()];
  const index = ids.find((id) => id.endsWith('/lessons/index.ts'));
  const entry = ids.find((id) => id.endsWith('/generator/worker.ts'));
  if (index === undefined || entry === undefined)
    throw new Error('the generator’s bundle lacks its entry or the lessons');

  const hashFrom = (start: string): string => {
    const reached = new Set([start]);
    for (const id of reached) if (id !== index) for (const next of graph.get(id)?.imports ?? []) reached.add(next);
    const codes = [...reached].filter((id) => id !== index).map((id) => graph.get(id)?.code);
    return hashOf(codes.join('\0'));
  };
  const lessons = graph.get(index)!.imports.flatMap((id) => {
    const [, lesson] = /\/lessons\/([^/]+)\/lesson\.ts$/.exec(id) ?? [];
    return lesson === undefined ? [] : [[lesson, hashFrom(id)] as const];
  });
  return { shared: hashFrom(entry), lessons: Object.fromEntries(lessons) };
}
