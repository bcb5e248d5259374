import { preludeMs, type FieldsRequest, type ParticipantEffect } from '../../machines/program/design-protocol.ts';
import type { ProcessHistory } from '../../machines/program/protocol.ts';
import type { TraceRecord } from '../../trace/record.ts';
import type { FieldReader } from './design.ts';
import { fieldHistory } from './field-history.ts';

/** @param runTurn of a process that plays no participant. */
export function fieldReader(
  records: readonly TraceRecord[],
  runTurn: (history: ProcessHistory) => ParticipantEffect[],
): FieldReader {
  const { updates: all } = fieldHistory(records);
  const latest = new Map<string, { seq: number; texts: string[] }>();
  let history: ProcessHistory | null = null;
  return (who, seq) => {
    const known = latest.get(who);
    const updates = all
      .filter((each) => each.update.who === who && each.seq > (known?.seq ?? -1) && each.seq <= seq)
      .map(({ update }) => update);
    if (known && updates.length === 0) return known.texts;
    const request: FieldsRequest = { who, updates };
    history = { event: { type: 'describeFields', ...request, nowMs: preludeMs }, earlier: history };
    const texts = runTurn(history).find((effect) => effect.type === 'fieldsDescribed')?.texts ?? [];
    latest.set(who, { seq, texts });
    return texts;
  };
}
