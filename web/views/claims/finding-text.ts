import { withUnit } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { ClaimFinding } from '../../run/job.ts';

const words = { holds: 'True', broken: 'False', unknown: 'Unknown' };

/** @returns `False in this run: measured 27 calls, expected 9 calls.` */
export function describeFinding({ verdict, didNotOccur, measured, expected, unit }: ClaimFinding): string {
  const beside = expected === undefined ? '' : `, expected ${amount(expected, unit)}`;
  const measure = measured === undefined ? '' : `: measured ${amount(measured, unit)}${beside}`;
  return `${didNotOccur ? 'It did not happen' : words[verdict]} in this run${measure}.`;
}

function amount(value: number, unit = ''): string {
  const maximumFractionDigits = value < 10 ? 2 : 0;
  return unit === 'ms' ? formatDuration(value) : withUnit(value.toLocaleString('en', { maximumFractionDigits }), unit);
}
