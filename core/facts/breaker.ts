import type { RecordOf } from '../trace/record.ts';
import { oncePerTrace } from './steps.ts';

/** What a breaker did in one step, according to its own records. */
export interface BreakerStep {
  seq: number;
  atMs: number;
  /** Its first step, or the first after its process restarted. */
  begins: boolean;
  /** The top-level state only: `open`, not `open.resting`. */
  from: string;
  to: string;
  /** The calls it let through and the calls it rejected. */
  passed: string[];
  rejected: string[];
  /** An admitted call that ended in this step, and its outcome. */
  ended: { call: string; ok: boolean } | null;
}

/** @returns the steps of the trace's only breaker; empty if there is none. */
export const breakerLife = oncePerTrace(({ records }): readonly BreakerStep[] =>
  records
    .filter(
      (record): record is RecordOf<'step'> =>
        record.kind === 'step' && (record.actor === 'breaker' || record.actor.endsWith('/breaker')),
    )
    .map(breakerStep),
);

function breakerStep({ seq, atMs, event, from, to, effects }: RecordOf<'step'>): BreakerStep {
  const callsOf = (keep: (effect: (typeof effects)[number]) => boolean) =>
    effects.filter(keep).map((effect) => String(effect['call']));
  const passed = callsOf(({ type }) => type === 'call');
  const rejected = callsOf((effect) => effect.type === 'settled' && outcomeOf(effect).error === 'rejected');
  return {
    seq,
    atMs,
    begins: from === null,
    from: headOf(from ?? to),
    to: headOf(to),
    passed,
    rejected,
    ended: event.type === 'settled' ? { call: String(event['call']), ok: outcomeOf(event).type === 'succeeded' } : null,
  };
}

function outcomeOf(told: { [field: string]: unknown }): { type?: string; error?: string } {
  return told['outcome'] ?? {};
}

function headOf(path: string): string {
  return path.split('.')[0]!;
}
