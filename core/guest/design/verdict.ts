/**
 * What a claim's result means. Anything falsy is false. Besides `true`, only something that the claim has looked up, and
 * that could have been missing, is a pass. Any other value would be truthy whatever happened.
 */

import { notBoolean, type ClaimReading } from '../../machines/program/design-protocol.ts';
import { labelOf } from './labels.ts';
import { idOf } from './pack.ts';
import { running, type AuthorFunction } from './process.ts';
import { membersOf, valuesIn } from './values-in.ts';

/** @throws {TypeError} if it is neither true nor false. */
export function verdictOf(result: unknown, test: AuthorFunction): Pick<ClaimReading, 'holds' | 'storedValue'> {
  if (result === true || !result) return { holds: Boolean(result) };
  if (result instanceof Promise) throw new TypeError('A claim reads fields directly. Remove its async and await');
  const what = describe(result);
  const source = String(test);
  if (isNoAnswer(result, source)) throw new TypeError(notBoolean(what));
  const { values, reads } = running().reading;
  const stored = valuesIn(values.values());
  const isCount = typeof result === 'number' && /\.(length|size)[\s);}]*$/.test(source);
  const isItem =
    typeof result === 'object' && [...stored].some((each) => isCollection(each) && membersOf(each).includes(result));
  if (isCount || isItem || reads.some(({ isKey, value }) => isKey && value === result)) return { holds: true };
  if (!stored.has(result)) throw new TypeError(notBoolean(what));
  return { holds: true, storedValue: what };
}

const isCollection = (value: unknown): boolean => Array.isArray(value) || value instanceof Map || value instanceof Set;

/** A collection is truthy even if it is empty, -1 means "not found", and the claim's own words weren't looked up. */
function isNoAnswer(result: unknown, source: string): boolean {
  if (typeof result === 'number') return result < 0;
  if (typeof result === 'string') return ["'", '"', '`'].some((quote) => source.includes(quote + result + quote));
  return (
    typeof result === 'function' || isCollection(result) || (!idOf(result) && (result as { ok?: unknown }).ok === false)
  );
}

function describe(result: unknown): string {
  if (Array.isArray(result)) return 'an array';
  if (typeof result === 'object') return 'an object';
  return typeof result === 'string' ? `the text “${labelOf(result)}”` : labelOf(result);
}
