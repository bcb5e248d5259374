import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';

/**
 * Opens one kept thing with the product.
 * @param expected lets a probe stop waiting as soon as it sees this. Without it, the probe waits until nothing changes.
 */
export type Observe = (expected?: Observation) => Observation | Promise<Observation>;

/** The name is the key in `seen.json`. */
export type Probe = readonly [name: string, observe: Observe];

/** @returns a probe for everything of one kind that the release's folder has. */
export type Part = (release: Release, project: Project) => Probe[] | Promise<Probe[]>;

/** @returns a function that calls `make` on first use only, for work that several probes share. */
export function lazy<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => (made ??= make());
}
