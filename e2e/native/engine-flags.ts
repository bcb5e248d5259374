/**
 * These save CPU time in the tests, and in their build of the site. Most traces die young if there is room for them, and most
 * code is hot for too short a time to repay deep inlining.
 */
export const engineFlags: readonly string[] = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--no-allocation-site-pretenuring',
  '--max-inlined-bytecode-size-cumulative=100',
  '--no-flush-bytecode',
  // Other workers keep every processor busy, so the collector's threads would only wait for each other.
  '--single-threaded-gc',
];
