/** Times of day, such as `02:14:07`. A script has only times since its start. */
import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import { dayMs, formatTimeOfDay } from '../../../text/duration.ts';
import { ParseError } from './diagnostic.ts';
import { runTooLong } from './limits.ts';
import type { Settings } from './settings.ts';
import { formatTime, isStart, splitSentences, type Token, tokenize } from './tokens.ts';

/**
 * A run may pass midnight, so a time of day means the occurrence that is nearest to the start.
 *
 * @throws {ParseError}
 */
export function sinceStart({ text, value, date }: Token, clockMs: number | undefined, startDate?: string): number {
  if (clockMs === undefined)
    throw new ParseError('invalid-setting', `A time of day needs a line such as “starts at ${text}”`);
  const atMs = roundToMicros(value - clockMs + dayMs) % dayMs;
  if (date && startDate && date !== startDate && value >= clockMs)
    throw new ParseError('limit', `${runTooLong}, and this one starts on ${startDate}`);
  if (atMs < dayMs / 2) return roundToMicros(atMs);
  throw new ParseError('limit', `${text} is before the start, which is at ${formatTimeOfDay(clockMs)}`);
}

/** The start may be written below the times that count from it. */
export const startIn = (lines: readonly string[]): Token | undefined =>
  tokenize(splitSentences(lines).find(({ text }) => isStart(text))?.text ?? '').find(({ kind }) => kind === 'clock');

/** Writes an instant for a sentence: as a time of day if the text has a start. */
export function typedInstant(atMs: number, { clockMs }: Pick<Settings, 'clockMs'>): string {
  return clockMs === undefined ? formatTime(atMs) : formatTimeOfDay(clockMs + atMs);
}

/** @returns undefined unless the text is a time of day. */
export function clockIn(text: string): Token | undefined {
  const [token, more] = tokenize(text);
  return more ? undefined : token?.kind === 'clock' ? token : token?.asClock;
}
