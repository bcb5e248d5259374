import type { ParticipantEffect } from '../../machines/program/design-protocol.ts';
import type { TraceRecord } from '../../trace/record.ts';

const none: readonly ParticipantEffect[] = [];

export const isCode = (actor: string): boolean => actor.endsWith('/code');

/** @returns what the author's code did in this record, if anything. */
export function codeEffects(record: TraceRecord): readonly ParticipantEffect[] {
  return record.kind === 'step' && isCode(record.actor) ? (record.effects as unknown as ParticipantEffect[]) : none;
}
