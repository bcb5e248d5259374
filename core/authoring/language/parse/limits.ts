import { graphemesOf } from '../../../text/graphemes.ts';
import { ParseError } from './diagnostic.ts';
import type { Action } from './actions.ts';
import { formatTime, type Token } from './tokens.ts';

/** More would make the figure unreadable, or take too long to run while the author types. docs/limits.md has the same limits. */
export const limits = {
  lines: 40,
  characters: 4000,
  /** Characters of a name in quotes, and of a note. */
  nameLength: 32,
  noteLength: 120,
  notes: 8,
  /** A run, and so every start, fault and piece of work. */
  runMs: 600_000,
  /** The shortest time between two writes, or between tries without end. */
  periodMs: 10,
  latencyMs: 1000,
  /** The shortest session timeout. */
  sessionMs: 1000,
  /** Any count, or time in milliseconds. Larger ones are soon printed with an exponent, which no sentence can have. */
  number: 1e20,
  participants: 60,
  /** In a text about overload. */
  callers: 200,
  locks: 3,
  layers: 5,
  registrations: 4,
  /** Of all clients of locks together: each take, read, work and write that fits into a run. */
  steps: 6000,
  calls: 5000,
  /** Calls with their retries. */
  tries: 10_000,
  /** A run whose trace grows to this size is cut short. */
  records: 200_000,
} as const;

/** Time for the last answers to arrive. */
export const aftermathMs = 5000;

export const runTooLong = `A run lasts ${formatTime(limits.runMs)} at most`;
export const tooManyParticipants = `At most ${limits.participants} can take part, or ${limits.callers} that call “at once” or “within” a time`;

const exceeds = (message: string) => new ParseError('limit', message);

/** @throws {ParseError} for a time, a count or a name that no sentence may have. */
export function checkTokens(tokens: readonly Token[]): void {
  for (const { kind, text, value, isQuoted, spelling = '' } of tokens) {
    const { length } = graphemesOf(spelling);
    if (isQuoted && (length === 0 || length > limits.nameLength))
      throw exceeds(`A name in quotes has 1 to ${limits.nameLength} characters, not ${length}`);
    if (value > limits.number) throw exceeds(`${text} is too large`);
    if (kind === 'share' && value > 100) throw exceeds(`A share is 100 % at most, not ${text}`);
  }
}

/** @throws {ParseError} for a number that this action can't have. */
export function checkAction(action: Action): void {
  if (countOf(action) === 0) throw exceeds('That count is at least 1');
  if (action.does === 'budget' && (action.percent === 0 || action.windowMs === 0))
    throw exceeds('A retry budget is more than 0 %, in more than 0 s');
  if (action.does === 'backOff' && (action.ms === 0 || action.ms > (action.capMs ?? Infinity)))
    throw exceeds('A backoff grows from a short wait to a longer one, as in “back off from 1 s to 8 s”');
  if (action.does === 'fail' && (action.of === 0 || action.calls > action.of))
    throw exceeds(`${action.calls} of ${action.of} calls can’t fail`);
  if (action.does === 'failNext' && action.status !== undefined && (action.status < 400 || action.status > 599))
    throw exceeds(`A call fails with a status from 400 to 599, not ${action.status}`);
  if (action.does === 'failNext' && (action.retryAfterMs === 0 || (action.retryAfterMs ?? 0) % 1000 !== 0))
    throw exceeds(`Retry-After is a whole number of seconds, at least 1, not ${formatTime(action.retryAfterMs!)}`);
  if (action.does === 'take' && action.leaseMs !== undefined) checkTtl(action.leaseMs);
  if ('ms' in action && action.ms > limits.runMs) throw exceeds(runTooLong);
  if (!('everyMs' in action) || action.everyMs === undefined) return;
  if (action.does === 'write' && action.everyMs < limits.periodMs)
    throw exceeds(`That can happen every ${formatTime(limits.periodMs)} at most`);
  if (action.does === 'renew' && action.everyMs === 0) throw exceeds('Renewals need time between them');
  if (action.everyMs === 0 || action.everyMs === Infinity)
    throw exceeds('Calls need a rate, such as “10 times a second”');
}

/** @throws {ParseError} */
export function checkTtl(ttlMs: number): void {
  if (ttlMs === 0) throw exceeds('A TTL must be longer than 0 s');
}

/** @returns the action's count, if 0 would make no sense for it. */
function countOf(action: Action): number | undefined {
  if (action.does === 'open') return action.failures;
  if (action.does === 'openAt' && 'calls' in action.window) return action.window.calls;
  if ('count' in action && action.does !== 'permit') return action.count;
  return 'times' in action ? action.times : undefined;
}
