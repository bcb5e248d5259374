import { volatileFields, zookeeperId, type FieldUpdate } from '../../machines/program/design-protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { TraceRecord } from '../../trace/record.ts';
import { codeEffects } from './code-effects.ts';

export interface FieldHistory {
  updates: { seq: number; atMs: number; update: FieldUpdate }[];
  /** By participant, the latest value of every field that has changed. */
  latest: Map<string, Map<string, string | null>>;
}

/** Every change of state in a run, which is all that claims can see. */
export function fieldHistory(records: readonly TraceRecord[]): FieldHistory {
  const { updates, latest }: FieldHistory = { updates: [], latest: new Map() };
  for (const record of records) {
    const { seq, atMs, actor } = record;
    if (record.kind === 'fault' && record.fault.type === 'kill' && record.change === 'begins' && actor !== zookeeperId)
      updates.push({ seq, atMs, update: { who: actor, changes: [...(latest.get(actor) ?? [])], isCrash: true } });
    for (const effect of codeEffects(record)) {
      if (effect.type !== 'turnEnded' || effect.changes.length === 0) continue;
      const who = participantOf(actor);
      const fields = latest.get(who) ?? new Map<string, string | null>();
      for (const [name, json] of effect.changes) fields.set(name, json);
      latest.set(who, fields);
      updates.push({ seq, atMs, update: { who, changes: effect.changes } });
    }
  }
  return { updates, latest };
}

export function durableFields({ latest }: FieldHistory): Record<string, string[]> {
  const isDurable = (name: string): boolean => !Object.values(volatileFields).includes(name);
  const entries = [...latest].map(([who, fields]) => [who, [...fields.keys()].filter(isDurable)] as const);
  return Object.fromEntries(entries.filter(([, names]) => names.length > 0));
}
