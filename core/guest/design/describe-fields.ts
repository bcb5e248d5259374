/** Words a participant's recorded fields. Like the claims, this runs in a process of its own. */

import { volatileFields, type FieldsRequest } from '../../machines/program/design-protocol.ts';
import { applyUpdates } from './judge.ts';
import { formatValue, labelOf } from './labels.ts';
import { participants } from './participant.ts';
import { emitEffect } from './process.ts';

const maxFields = 40;

/** Leaves out the status, which has a bar. */
export function describeFields({ who, updates }: FieldsRequest): void {
  applyUpdates(updates);
  const { fields } = participants().get(who)!;
  fields.revert();
  const all = [
    ...fields.names().map((name) => [name, fields.peek(name)] as const),
    ...Object.entries(fields.peek(volatileFields.memory) ?? {}).map(
      ([key, value]) => [`memory.${key}`, value] as const,
    ),
  ];
  const texts = all
    .slice(0, maxFields)
    .map(([name, value]) => labelOf(`${name} = ${value === '' ? '“”' : formatValue(value)}`));
  if (all.length > maxFields) texts.push(`… (${all.length} in all)`);
  emitEffect({ type: 'fieldsDescribed', texts });
}
