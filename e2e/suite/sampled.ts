/** How many of a sweep's cases to run: a tenth in `npm test`, and all of them anywhere else, CI included. */
export function sampled(cases: number): number {
  return process.env['ZOOTROPE_SUITE'] === 'quick' ? Math.ceil(cases / 10) : cases;
}
