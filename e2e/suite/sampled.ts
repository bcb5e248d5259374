/** `npm test` runs a sample of each sweep. Everything else, CI included, runs all of it. */
export const isQuickSuite = process.env['ZOOTROPE_SUITE'] === 'quick';

const oneIn = isQuickSuite ? 10 : 1;

/** How many of a sweep's generated cases to run. */
export function sampled(cases: number): number {
  return Math.ceil(cases / oneIn);
}

/** Which of a sweep's listed cases to run. The first is always among them. */
export function sampleOf<T>(cases: readonly T[]): T[] {
  return cases.filter((_, index) => index % oneIn === 0);
}
