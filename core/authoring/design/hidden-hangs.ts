/** A loop elsewhere or an unrelated fault can make a hang look harmless. Further runs tell the two apart. */

import type { Actors } from '../../kernel/actor.ts';
import { preludeMs, type Disturbance } from '../../machines/program/design-protocol.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignRun, Waiter } from './design.ts';
import { notableWaitMs } from './findings.ts';
import { simulateDesign } from './simulate-design.ts';
import { hasLoss, waitersOf } from './waiters.ts';

/** A longer run aims at this many records, and at 3 to 100 times the length. */
export const ampleRecords = 3000;

/** @returns the waiters of a run as written that still wait after ample time, and do so without any fault too. */
export function hiddenHangs(run: DesignRun, actors: Actors): Waiter[] {
  const { plan, ending, records, endMs } = run;
  if ((ending !== 'cutShort' && ending !== 'stranded') || plan.claims.some(({ kind }) => kind === 'bug')) return [];
  let suspects = run.waiting.filter(
    ({ seq }) => ending === 'stranded' || preludeMs + endMs - records[seq]!.atMs >= notableWaitMs,
  );
  if (suspects.length === 0) return [];
  const hasSetLength = plan.disturbances.some(({ kind }) => kind === 'runUntil');
  const longer: Disturbance[] = hasSetLength ? [{ kind: 'runUntil', atMs: ampleTimeMs(run) }] : [];
  const lastingWaits = (injectsFaults: boolean): Waiter[] => {
    const other = simulateDesign(plan, actors, longer, { injectsFaults });
    if (other.failure) return [];
    return waitersOf(other.records, hasSetLength, other.isCutShort).filter(
      ({ seq }) => !other.isCutShort || other.records[seq]!.atMs <= preludeMs + endMs,
    );
  };
  const keep = (lasting: Waiter[]): Waiter[] =>
    suspects.filter(({ who, line, call }) =>
      lasting.some((each) => each.who === who && each.line === line && each.call?.label === call?.label),
    );
  if (ending === 'cutShort') suspects = keep(lastingWaits(true));
  return suspects.length > 0 && hasLoss(records) ? keep(lastingWaits(false)) : suspects;
}

/** Well beyond every start, timer, expiry and fault that the run knows of. */
function ampleTimeMs({ plan, records, endMs }: DesignRun): number {
  const spanOf = (each: object): number => {
    const { atMs = 0, forMs = 0 } = each as { atMs?: number; forMs?: number };
    return atMs + forMs;
  };
  const effects = records.flatMap(codeEffects);
  const faults = effects.flatMap((each) => (each.type === 'marked' && each.mark.is === 'fault' ? each.mark.fault : []));
  const spansMs = [...plan.starts, ...plan.disturbances, ...effects, ...faults].map(spanOf);
  const longestMs = spansMs.reduce((a, b) => Math.max(a, b), plan.sessionMs ?? 0);
  return Math.max(endMs + 2 * longestMs, endMs * Math.min(100, Math.floor(ampleRecords / records.length)));
}
