export const isQuickSuite = process.env['ZOOTROPE_SUITE'] === 'quick';

/** The options of a test tagged `long`, in `npm test`. */
export const skippedAsLong = { skip: true, meta: { isSkippedAsLong: true } };

/**
 * How many generated cases to run, such as seeds or random inputs: a tenth in `npm test`, and all of them everywhere else.
 * Not for written tables, where every row is there for a reason.
 */
export function sampled(cases: number): number {
  return isQuickSuite ? Math.ceil(cases / 10) : cases;
}
