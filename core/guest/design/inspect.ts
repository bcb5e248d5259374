/** What a run or a quiet search needs to know in order to say what it has reached. */

import { designLimits, volatileFields, type ClaimInspection } from '../../machines/program/design-protocol.ts';
import { programLimits } from '../../machines/program/protocol.ts';
import { enterLine, turnUsage } from '../turn.ts';
import { formatValue, labelOf } from './labels.ts';
import { evaluate } from './judge.ts';
import { packGraph } from './pack.ts';
import { participants } from './participant.ts';
import { emitEffect, running, type FieldRead } from './process.ts';
import { valuesIn } from './values-in.ts';

/**
 * By their offsets, the statements that any process of any run has begun. No turn can read it, so a remembered turn
 * needn't set it again, and it costs the runs no records.
 */
const hasRun = new Uint8Array(designLimits.characters);

export function enterStatement(line: number, offset: number): void {
  if (!running().setup.isSequel) hasRun[offset] = 1;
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
  const falseAtStart: number[] = [];
  const claims = process.plan.claims.map((_, index) => {
    if (!canAfford()) return null;
    const inspection = inspectClaim(index);
    if (!inspection) falseAtStart.push(index);
    return inspection;
  });
  hasRun.set(before);
  emitEffect({ type: 'inspected', inspection: { ran, firstValues: firstValues.join(), claims, falseAtStart } });
}

const canAfford = (): boolean => turnUsage().lines < programLimits.linesPerTurn / 4;

const keyOf = ({ who, name }: FieldRead): string => `${who} ${name}`;

function inspectClaim(index: number): ClaimInspection | null {
  const { counts } = running();
  const { points } = counts;
  if (!evaluate(index).holds) return null;
  const first = new Map(running().reading.reads.map((read) => [keyOf(read), read]));
  // Every look at the clock is a point.
  const hasOtherInputs = running().reading.hasListed || counts.points > points;
  const later = new Map<string, FieldRead>();
  const noteReads = (): void => {
    for (const read of running().reading.reads) if (!first.has(keyOf(read))) later.set(keyOf(read), read);
  };
  const fields = [...first.values()].map((read) => fieldOf(read, !canAfford() || failsOnceSet(index, read, noteReads)));
  return { fields, laterFields: [...later.values()].map((read) => fieldOf(read, false)), hasOtherInputs };
}

function fieldOf({ who, name, value }: FieldRead, isAlarm: boolean): ClaimInspection['fields'][number] {
  const isEmpty = [...valuesIn([value])].every((each) => !each || typeof each === 'object');
  return { who, name, value: labelOf(value === '' ? '“”' : formatValue(value ?? 'none')), isAlarm, isEmpty };
}

const emptyValues = /(?<![\w.])(0|false|null)(?![\w.])|""|\[]|{}/g;

/** @returns the JSON with something in place of whatever is empty. A list or a map gets this item. */
function filled(json: string, item: string): string {
  const list = json.includes('"$$":"map"') ? `[[1,${item}]]` : `[${item}]`;
  const others: Record<string, string> = { '0': '1', '""': '"1"', '[]': list, '{}': `{"1":${item}}` };
  return json.replace(emptyValues, (empty) => others[empty] ?? 'true');
}

/** Items of which one is likely to pass a test in this code, such as `(job) => job.isDone`. */
function sampleItems(source: string): string[] {
  const texts = [...source.matchAll(/===?\s*['"]([^'"\\]*)['"]/g)].slice(0, 3).map(([, text]) => JSON.stringify(text));
  const names = [...source.matchAll(/\w+/g)].map(([name]) => name).filter((name) => !(name in Object.prototype));
  const objects = ['true', '1', ...texts].map((value) => `{${names.map((name) => `"${name}":${value}`).join()}}`);
  return ['1', '0', ...texts, ...objects];
}

/**
 * Whether the claim fails as soon as whatever is empty in this field is set. True if that can't be told. A claim about
 * every item of a list is no alarm, since it depends on the item.
 */
function failsOnceSet(index: number, { who, field, value }: FieldRead, onReading: () => void): boolean {
  const { fields } = participants().get(who)!;
  const json = packGraph(value ?? null);
  // The numbers in these aren't values, and other fields may refer to this one.
  if (/"\$\$":"(same|accessor|declared)"/.test(json) || fields.isLinked) return true;
  const first = fields.has(field) ? json : null;
  const source = String(running().tests[index]);
  function failsWith(changed: string): boolean {
    fields.restore([field, changed]);
    const { holds, error } = evaluate(index);
    onReading();
    fields.restore([field, first]);
    return !holds && !error;
  }
  const failsWithAnyItem = (empty: string): boolean =>
    sampleItems(source).every((item) => !canAfford() || failsWith(filled(empty, item)));
  // A field that doesn't exist yet may become a flag or a list.
  if (json === 'null') return (failsWith('true') && /\btrue\b/.test(source)) || failsWithAnyItem('[]');
  if (/\[]|{}/.test(json)) return failsWithAnyItem(json);
  return failsWith(filled(json, '1')) || (json === '0' && failsWith('-1'));
}
