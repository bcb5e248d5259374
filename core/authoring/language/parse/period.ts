/** A period that is written with its end. Forms know only a start and a length: `10 s: kill api for 30 s`. */
import type { Token } from './tokens.ts';

export interface WrittenPeriod {
  from?: Token;
  to: Token;
  /** The sentence without it. */
  rest: Token[];
}

export const isTime = (token?: Token): boolean => token?.kind === 'time' || token?.kind === 'clock';

/** Finds `until B`, `from A to B`, `between A and B` or `A–B`, at either end of a sentence. */
export function findPeriod(tokens: readonly Token[]): WrittenPeriod | undefined {
  const has = (at: number, words: RegExp) => words.test(tokens[at]?.text ?? '');
  const last = tokens.findIndex((token, at) => isTime(token) && has(at - 1, /^(?:until|till|to|and|[-–—])$/));
  const from = isTime(tokens[last - 2]) && (last === 2 || has(last - 3, /^(?:from|between)$/)) && tokens[last - 2];
  const first = from ? Math.max(0, last - 3) : last - 1;
  const isJoined = from ? has(last - 1, /^and$/) === has(first, /^between$/) : has(first, /^(?:until|till)$/);
  // `backs off from 1 s to 8 s` is no period.
  if (!isJoined || has(first - 1, /^off$/) || (first > 0 && last < tokens.length - 1)) return undefined;
  const rest = first > 0 ? tokens.slice(0, first) : tokens.slice(last + (has(last + 1, /^[:,]$/) ? 2 : 1));
  return { ...(from && { from }), to: tokens[last]!, rest };
}
