import type { Action } from '../parse/actions.ts';
import type { Script } from '../parse/script.ts';

/** How long a run has to last at least for what is expected: a run that ends before that would answer wrongly. */
export function expectedMs({ expects }: Pick<Script, 'expects'>): number {
  const times = expects.flatMap(({ claim: { bound } }) => (bound && 'atMs' in bound.than ? [bound.than.atMs] : []));
  return Math.max(0, ...times.filter((atMs) => atMs < Infinity).map((atMs) => atMs + 1000));
}

/** How long calls go on: until a breaker has closed again after the last fault, and a minute at least. */
export function callingMs({ settings, faults: strikes, declarations, expects }: Script): number {
  if (settings.showMs !== undefined) return settings.showMs;
  const openMs = Math.max(0, ...declarations.flatMap(({ actions }) => actions.map(openFor)));
  const overMs = strikes.map(
    ({ when, fault: strike }) => ('atMs' in when ? when.atMs : when.byMs) + (strike.forMs ?? 0),
  );
  const changesMs = declarations.flatMap(({ atMs = 0, actions }) =>
    actions.map((action) => atMs + (isPassing(action) ? action.forMs : 0)),
  );
  const lastMs = Math.max(0, ...overMs, ...changesMs) + 2 * openMs + 5000;
  return Math.min(600_000, Math.max(60_000, lastMs, expectedMs({ expects })));
}

/** `payments takes 3 s for 20 s` */
function isPassing(action: Action): action is Extract<Action, { does: 'last' | 'fail' }> & { forMs: number } {
  return (action.does === 'last' || action.does === 'fail') && action.forMs !== undefined;
}

function openFor(action: Action): number {
  return action.does === 'open' || action.does === 'openAt' ? action.forMs : 0;
}
