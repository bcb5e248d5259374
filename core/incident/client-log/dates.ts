/** Dates as people write them, to milliseconds since 1970. */

const dayMs = 86_400_000;

/** By the Gregorian calendar. Months count from 1. */
export function utcMs(year: number, month: number, day: number): number {
  // Years that begin in March end with the leap day.
  const since = month > 2 ? year : year - 1;
  const inYear = Math.floor((153 * (month + (month > 2 ? -3 : 9)) + 2) / 5) + day - 1;
  const leaps = Math.floor(since / 4) - Math.floor(since / 100) + Math.floor(since / 400);
  return dayMs * (365 * since + leaps + inYear - 719_468);
}

/** @param nearMs a time near that of the log. @returns the latest year in which the log would not be much younger than that. */
export function withoutYear(month: number, day: number, nearMs: number | undefined): number {
  if (nearMs === undefined) return utcMs(2000, month, day);
  const year = 1970 + Math.floor(nearMs / dayMs / 365.2425);
  const found = [year + 1, year, year - 1].map((candidate) => utcMs(candidate, month, day));
  return found.find((atMs) => atMs < nearMs + 30 * dayMs) ?? found[1]!;
}

const orders = { ymd: [0, 1, 2], dmy: [2, 1, 0], mdy: [2, 0, 1] } as const;

/**
 * Three numbers whose order nobody named, such as `05/12/2026`.
 *
 * @param likely the orders in which they may stand, the most likely first: it counts unless another is nearer to `nearMs`.
 */
export function inSomeOrder(
  numbers: readonly number[],
  likely: readonly (keyof typeof orders)[],
  nearMs: number | undefined,
): number | undefined {
  const found = likely.flatMap((order) => {
    const [year, month, day] = orders[order].map((index) => numbers[index]!) as [number, number, number];
    return month >= 1 && month <= 12 && day >= 1 && day <= 31
      ? [utcMs(year < 100 ? 2000 + year : year, month, day)]
      : [];
  });
  if (nearMs === undefined) return found[0];
  const distance = (atMs: number) => Math.abs(atMs - nearMs);
  return found.reduce<number | undefined>(
    (best, candidate) => (best === undefined || distance(candidate) < distance(best) - dayMs ? candidate : best),
    undefined,
  );
}
