import { hashOf } from '../generator/cache.ts';
import results from './results.json' with { type: 'json' };

/**
 * Hundreds of runs with a small result, such as a danger map. Together they would double the simulating in every install, so
 * their results are committed. `npm run searches` regenerates them, and the nightly run repeats every search and compares.
 */
export interface Search<T> {
  name: string;
  /** Limitation: this is only what is cheap to compute. Other changes that affect the result show in the nightly run. */
  inputs(): unknown;
  /** Returns JSON data, or a promise of it. */
  run(): T;
}

export const inputsHash = (search: Search<unknown>): string => hashOf(JSON.stringify(search.inputs()));

/** @returns the saved result, or runs the search if it is new or its inputs have changed. */
export function resultOf<T>(search: Search<T>): T | Awaited<T> {
  const saved = (results as Record<string, { inputs: string; result: unknown }>)[search.name];
  return saved?.inputs === inputsHash(search) ? (saved.result as Awaited<T>) : search.run();
}
