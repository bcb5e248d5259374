/** Finds out what a crash takes from a participant. Like the claims, this runs in a process of its own. */

import { volatileFields, type FieldUpdate } from '../../machines/program/design-protocol.ts';
import { formatValue, labelOf } from './labels.ts';
import { participants, type GuestParticipant } from './participant.ts';
import { emitEffect, running } from './process.ts';

/** @param update what has changed since the participant last started. */
export function describeCrash({ who, changes }: FieldUpdate): void {
  running().stage = 'judging';
  const participant = participants().get(who)!;
  // The name of the memory sorts first.
  const names = changes.map(([name]) => name).sort();
  for (const change of changes) participant.fields.restore(change);
  const before = valuesOf(participant, names);
  participant.fields.crash(changes);
  const after = new Set(valuesOf(participant, names));
  emitEffect({
    type: 'crashDescribed',
    erased: before.filter((value) => !after.has(value)).map(labelOf),
    hasOnRestart: participant.methods.has('onRestart'),
  });
}

/** Leaves out the status, whose bar shows where it ends. */
function valuesOf({ fields }: GuestParticipant, names: readonly string[]): string[] {
  fields.revert();
  return names.flatMap((name) => {
    const value = fields.peek(name);
    if (name === volatileFields.status) return [];
    if (name !== volatileFields.memory) return assignment(name, value);
    const parts = Object.entries(value?.constructor === Object ? value : {});
    return parts.length > 0
      ? parts.flatMap(([key, part]) => assignment(`memory.${key}`, part))
      : assignment('memory', value);
  });
}

function assignment(name: string, value: unknown): string[] {
  const text = formatValue(value ?? '');
  return ['', '{}', '[]'].includes(text) ? [] : [`${name} = ${text}`];
}
