/** Times of day, such as `02:14:07`. A script has only times since its start. */
import { roundToMicros } from '../../scenario/faults.ts';
import { dayMs, formatTimeOfDay } from '../../text/duration.ts';
import { ParseError } from './diagnostic.ts';
import type { Settings } from './settings.ts';
import { formatTime, type Token, tokenize } from './tokens.ts';

/**
 * A run may pass midnight, so a time of day means the occurrence that is nearest to the start.
 *
 * @throws {ParseError}
 */
export function sinceStart({ text, value }: Token, clockMs: number | undefined): number {
  if (clockMs === undefined)
    throw new ParseError('invalid-setting', `A time of day needs a line such as “starts at ${text}”`);
  const atMs = roundToMicros(value - clockMs + dayMs) % dayMs;
  if (atMs < dayMs / 2) return roundToMicros(atMs);
  throw new ParseError('limit', `${text} is before the start, which is at ${formatTimeOfDay(clockMs)}`);
}

/** Writes an instant for a sentence: as a time of day if the text has a start. */
export function typedInstant(atMs: number, { clockMs }: Pick<Settings, 'clockMs'>): string {
  return clockMs === undefined ? formatTime(atMs) : formatTimeOfDay(clockMs + atMs);
}

/** @returns undefined unless the text is a time of day. */
export function clockIn(text: string): Token | undefined {
  const [token, more] = tokenize(text);
  return token?.kind === 'clock' && !more ? token : undefined;
}
