import { counted, formatCount, withUnit } from '../../../core/text/count.ts';

/** Anything smaller is what floating-point arithmetic has left of a zero. */
const leastAmount = 1e-6;

/** Rounds to a multiple of `step`. An amount that would become zero keeps its first digit instead. */
export function roundedTo(step: number, amount: number): number {
  return Math.round(amount / step) * step || (Math.abs(amount) < leastAmount ? 0 : Number(amount.toPrecision(1)));
}

/** Rounds for reading: 85 ms, 4.5 s, 20 s, 1,520 claims. Without a unit it's as a program prints it: 6667. */
export function amountOf(amount: number, unit: string): string {
  const rounded = roundedTo(1, amount);
  if (unit === '') return String(rounded);
  if (rounded === 1 && /^(?!ms$|times$)\w+s$/.test(unit)) return counted(1, unit).replace(' ', '\u00a0');
  if (unit !== 'ms') return withUnit(Number.isInteger(rounded) ? formatCount(rounded) : String(rounded), unit);
  return Math.abs(amount) < 1000 ? `${rounded}\u00a0ms` : `${Math.round(amount / 100) / 10}\u00a0s`;
}
