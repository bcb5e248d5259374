import { formatTime, tokenize } from '../../parse/tokens.ts';
import { type ScriptContext } from './scene.ts';

export type RewriteRule = readonly [
  words: RegExp,
  ours: string | ((found: readonly string[], scene: ScriptContext) => string),
  /** What has to be said of it, where a number became another. */
  tells?: (found: readonly string[]) => string | undefined,
];

export const each = String.raw`(?: ?(?:per|a|an|each|every|/) ?)`;
export const requestsPattern = String.raw`(?:requests?|reqs?|calls?|queries|times|hits|messages)`;
export const countPattern = String.raw`(\d+|once|twice|one|two|three|four|five|six|ten|twenty)`;
export const i = (text: string) => new RegExp(text, 'giu');

export function pathTold([all]: readonly string[]): string | undefined {
  const [path] = /\/[^\s,]+/.exec(all!) ?? [];
  return path && `An election needs no path: this leaves out ${path}`;
}

const tries = (number: number) => `tryS ${number} time${number === 1 ? '' : 's'}`;
export const triesTold = ([, n]: readonly string[]) =>
  `One try and ${numberValue(n!)} more are ${numberValue(n!) + 1} tries`;
export const numberValue = (number: string) => tokenize(number)[0]!.value;
export const retriesAsTries = (number: string) => tries(numberValue(number) + 1);

export function rateOf(number: string, unit: string): string {
  const value = numberValue(number);
  return unit.startsWith('m') ? `every ${formatTime(Math.round(60_000 / value))}` : `${value} times a second`;
}

/** A lock is written as a path: a key of Redis may look otherwise. */
export function pathOf(key: string): string {
  return /^\/|:/.test(key) ? key : `/${key}`;
}

/** How a line goes on after those who take part. */
export const begins = String.raw`(?=(?:want|take|get|grab|hold|lock|share|use|compete|campaign|run|stand|register|call|acquire|need|pay)s?\b)`;
