import { machineOf } from '../../trace/participant-of.ts';
import type { Trace } from '../../trace/record.ts';
import { grantsOf, type Holding, termsIn } from './holdings.ts';
import { oncePerTrace } from './steps.ts';
import { checksTokens } from './writes.ts';

/**
 * Fencing tokens are zxids, which are too long to read, so they are shown as 1, 2, 3 in order of size. There are no
 * numbers if the resource doesn't check them.
 */
export const fencingNumbersOf = oncePerTrace((trace) => {
  const grants = checksTokens(trace) ? grantsOf(trace).filter(({ step }) => machineOf(step.actor) === 'lock') : [];
  const tokens = [...new Set(grants.map(({ token = 0 }) => token))].sort((a, b) => a - b);
  const of = (token: number | undefined) => tokens.indexOf(token ?? NaN) + 1 || undefined;
  return {
    of,
    during({ participant, fromMs, toMs }: Holding): number | undefined {
      const grant = grants.find(({ who, step }) => who === participant && step.atMs >= fromMs && step.atMs <= toMs);
      return grant && of(grant.token ?? 0);
    },
  };
});

const epochsOf = oncePerTrace((trace) => termsIn(trace).map(({ epoch }) => epoch));

/** @returns the number that the timeline has for a token or a leader's term, or else the token itself. */
export function shownToken(trace: Trace, token: number | undefined): number | undefined {
  if (token === undefined) return undefined;
  return fencingNumbersOf(trace).of(token) ?? (epochsOf(trace).indexOf(token) + 1 || token);
}
