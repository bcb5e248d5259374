/** What a quiet search needs to know in order to say what it has reached. */

import { designLimits, volatileFields, type ClaimInspection } from '../../machines/program/design-protocol.ts';
import { programLimits } from '../../machines/program/protocol.ts';
import { enterLine, turnUsage } from '../turn.ts';
import { formatValue, labelOf } from './labels.ts';
import { evaluate } from './judge.ts';
import { packGraph } from './pack.ts';
import { participants } from './participant.ts';
import { emitEffect, running, type FieldRead } from './process.ts';

/**
 * By their offsets, the statements that any process of any run has begun. No turn can read it, so a remembered turn
 * needn't set it again, and it costs the runs no records.
 */
const hasRun = new Uint8Array(designLimits.characters);

export function enterStatement(line: number, offset: number): void {
  hasRun[offset] = 1;
  enterLine(line);
}

export function inspect(): void {
  const process = running();
  process.stage = 'judging';
  const before = hasRun.slice();
  const ran: number[] = [];
  for (let offset = before.indexOf(1); offset >= 0; offset = before.indexOf(1, offset + 1)) ran.push(offset);
  const firstValues = [...participants().values()].flatMap(({ fields }) =>
    [...fields.names(), volatileFields.memory].map((name) => name + packGraph(fields.peek(name))),
  );
  const claims = process.plan.claims.map((_, index) => inspectClaim(index));
  hasRun.set(before);
  emitEffect({ type: 'inspected', inspection: { ran, firstValues: firstValues.join(), claims } });
}

function inspectClaim(index: number): ClaimInspection | null {
  const canAfford = (): boolean => turnUsage().lines < programLimits.linesPerTurn / 4;
  const { counts } = running();
  const { points } = counts;
  if (!canAfford() || !evaluate(index).holds) return null;
  const { reads } = running().reading;
  // Every look at the clock is a point.
  const hasOtherInputs = running().reading.hasListed || counts.points > points;
  const distinct = new Map(reads.map((read) => [`${read.who} ${read.name}`, read]));
  const fields = [...distinct.values()].map((read) => ({
    who: read.who,
    name: read.name,
    value: labelOf(read.value === '' ? '“”' : formatValue(read.value ?? 'none')),
    isAlarm: !canAfford() || failsOnceSet(index, read),
  }));
  return { fields, hasOtherInputs };
}

const filled: Record<string, string> = {
  '0': '1',
  false: 'true',
  null: 'true',
  '""': '"1"',
  '[]': '[[1,1]]',
  '{}': '{"1":1}',
};

/** Whether the claim fails as soon as whatever is empty in this field is set. True if that can't be told. */
function failsOnceSet(index: number, { who, field, value }: FieldRead): boolean {
  const { fields } = participants().get(who)!;
  const json = packGraph(value ?? null);
  // The numbers in these aren't values, and other fields may refer to this one.
  if (/"\$\$":"(same|accessor|declared)"/.test(json) || fields.isLinked) return true;
  const first = fields.has(field) ? json : null;
  fields.restore([field, json.replace(/(?<![\w.])(0|false|null)(?![\w.])|""|\[]|{}/g, (empty) => filled[empty]!)]);
  const { holds } = evaluate(index);
  fields.restore([field, first]);
  return !holds;
}
