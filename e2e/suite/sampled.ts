export const isQuickSuite = process.env['ZOOTROPE_SUITE'] === 'quick';

/**
 * How many generated cases to run, such as seeds or random inputs: a tenth in `npm test`, and all of them everywhere else.
 * Not for written tables, where every row is there for a reason.
 */
export function sampled(cases: number): number {
  return isQuickSuite ? Math.ceil(cases / 10) : cases;
}
