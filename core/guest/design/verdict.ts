/**
 * What a claim's result means. Anything falsy is false. Besides `true`, something that the claim has looked up, and that
 * could have been missing, is a pass. Any other value may be truthy whatever happens, so the host decides about it.
 */

import { notBoolean, type ClaimReading } from '../../machines/program/design-protocol.ts';
import { labelOf } from './labels.ts';
import { idOf } from './pack.ts';
import { running, type AuthorFunction } from './process.ts';
import { membersOf, valuesIn } from './values-in.ts';

/** The claim's result may well be true, unless the claim could never be false. */
export class DoubtfulResult extends TypeError {
  readonly what: string;

  constructor(what: string) {
    super(notBoolean(what));
    this.what = what;
  }
}

/** @throws {TypeError} if it is neither true nor false. */
export function verdictOf(result: unknown, test: AuthorFunction): Pick<ClaimReading, 'holds' | 'storedValue'> {
  if (result === true || !result) return { holds: Boolean(result) };
  if (result instanceof Promise) throw new TypeError('A claim reads fields directly. Remove its async and await');
  const what = describe(result);
  const source = String(test);
  if (isNoAnswer(result)) throw new TypeError(notBoolean(what));
  if (isUnlikelyLookup(result, source)) throw new DoubtfulResult(what);
  const { values, reads } = running().reading;
  const stored = valuesIn(values.values());
  const isCount = typeof result === 'number' && /\.(length|size)[\s);}]*$/.test(source);
  const isItem =
    typeof result === 'object' && [...stored].some((each) => isCollection(each) && membersOf(each).includes(result));
  if (isCount || isItem || reads.some(({ isKey, value }) => isKey && value === result)) return { holds: true };
  if (!stored.has(result)) throw new DoubtfulResult(what);
  return { holds: true, storedValue: what };
}

const isCollection = (value: unknown): boolean => Array.isArray(value) || value instanceof Map || value instanceof Set;

/** These are truthy, but may well mean no: -1 stands for "not found", and a filter gives an array even if it is empty. */
function isNoAnswer(result: unknown): boolean {
  if (result === -1 || typeof result === 'function' || Array.isArray(result)) return true;
  if (result instanceof Map || result instanceof Set) return result.size === 0;
  return !idOf(result) && (result as { ok?: unknown }).ok === false;
}

/** A negative number, a whole collection, or a text that the claim itself spells out. */
function isUnlikelyLookup(result: unknown, source: string): boolean {
  if (typeof result === 'string') return ["'", '"', '`'].some((quote) => source.includes(quote + result + quote));
  return typeof result === 'number' ? result < 0 : isCollection(result);
}

function describe(result: unknown): string {
  if (Array.isArray(result)) return 'an array';
  if (typeof result === 'object') return 'an object';
  return typeof result === 'string' ? `the text “${labelOf(result)}”` : labelOf(result);
}
