/** How much of each test a suite runs. A runner that is started by hand runs all of it, as `npm run test:all` does. */
const suite = process.env['ZOOTROPE_SUITE'];

export const isQuickSuite = suite === 'quick';

/** Whether sweeps run only a fixed sample, as in `npm test` and CI. */
export const isSampled = isQuickSuite || suite === 'ci';

/** The options of a test tagged `long`, in `npm test`. */
export const skippedAsLong = { skip: true, meta: { isSkippedAsLong: true } };

/**
 * How many generated cases to run, such as seeds or random inputs.
 *
 * @param sample how many if sweeps are sampled.
 */
export function sampled(cases: number, sample: number = Math.ceil(cases / 10)): number {
  return isSampled ? sample : cases;
}

/**
 * The cases of a sweep, such as every lesson or every width. Not for written tables, where every row is there for a reason.
 *
 * @param count the size of the sample, which begins with the first case and is spread evenly.
 */
export function sampleOf<Case>(cases: readonly Case[], count: number): Case[] {
  if (!isSampled || cases.length <= count) return [...cases];
  return Array.from({ length: count }, (_, at) => cases[Math.floor((at * cases.length) / count)]!);
}
