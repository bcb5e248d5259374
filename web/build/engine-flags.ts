/**
 * V8's flags for the site's build and for the tests, which run thousands of functions for a short time each. By default, V8 spends
 * almost a third of a build's processor time on optimising them, and a tenth on collecting garbage.
 *
 * Limitation: only for Node 20, with which they were measured. V8's flags change between its versions.
 */
export const engineFlags: readonly string[] = process.versions.node.startsWith('20.')
  ? [
      // Optimise later, and less thoroughly.
      '--interrupt-budget=300000',
      '--no-turbo-inlining',
      '--no-turbo-loop-peeling',
      // A worker holds a lesson's traces, which would be marked again each time a small heap grows. No core is free to help.
      '--initial-old-space-size=512',
      '--no-parallel-scavenge',
    ]
  : [];
