/** More than the longest run of a text writes. */
export const largestTraceBytes = 100_000_000;
