import type { TraceRecord } from './record.ts';

export const isBefore12 = (version: string): boolean => version === '1.0' || version === '1.1';

/** @returns a replayed record without the fields that a trace of this version lacks. Only steps are recomputed. */
export function asInVersion(record: TraceRecord, version: string): TraceRecord {
  if (record.kind !== 'step' || !isBefore12(version)) return record;
  if (record.guard === undefined && record.values === undefined) return record;
  const { guard: _guard, values: _values, ...earlier } = record;
  return earlier;
}

/** In format 1.3, somebody's own code met a service that failed calls at once, and answered 503 while it was killed. */
export const hasHttpFaults = (version: string): boolean => version !== '1.3';
