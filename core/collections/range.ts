/** @returns 0, `step`, 2 × `step` and so on, below `end`. */
export function range(end: number, step = 1): number[] {
  return Array.from({ length: Math.ceil(end / step) }, (_, index) => index * step);
}
