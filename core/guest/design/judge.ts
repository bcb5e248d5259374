/** Evaluates claims on the recorded fields, in a process of its own, so that they can't disturb the run. */

import type { ClaimReading, JudgeRequest } from '../../machines/program/design-protocol.ts';
import { describeError } from '../errors.ts';
import { assertReadsNoFirstValue, assertVariablesUnchanged } from './constants.ts';
import { formatValue, labelOf } from './labels.ts';
import { participants } from './participant.ts';
import { emitEffect, running } from './process.ts';

export function judge({ updates, claim }: JudgeRequest): void {
  const process = running();
  process.stage = 'judging';
  process.counts.turnsAtOnce = 0;
  for (const { who, changes, isCrash } of updates) {
    const participant = participants().get(who)!;
    if (isCrash) participant.crash(changes);
    else for (const change of changes) participant.fields.restore(change);
  }
  for (const { fields } of participants().values()) fields.revert();
  emitEffect({ type: 'judged', reading: evaluate(claim) });
}

function evaluate(index: number): ClaimReading {
  const process = running();
  const { kind, line } = process.plan.claims[index]!;
  const { values, missing } = (process.reading = { values: new Map<string, unknown>(), missing: [] });
  const describeValues = (): string =>
    labelOf([...values].map(([name, value]) => `${name} = ${formatValue(value ?? 'none')}`).join('; '));
  process.line = line;
  try {
    const result = process.tests[index]!();
    if (result instanceof Promise) throw new TypeError('A claim reads fields directly. Remove its async and await');
    if (typeof result === 'function' || Array.isArray(result))
      throw new TypeError(
        `A claim must be true or false, but this is ${Array.isArray(result) ? 'an array' : 'a function'}. Compare it with something`,
      );
    assertVariablesUnchanged();
    if (values.size === 0) assertReadsNoFirstValue(process.tests[index]);
    return { holds: Boolean(result), read: !result || kind === 'bug' ? describeValues() : '', missing };
  } catch (thrown) {
    return {
      holds: false,
      read: describeValues(),
      missing,
      error: describeError(thrown instanceof Error ? thrown : new Error(labelOf(thrown))),
    };
  } finally {
    delete process.mistake;
  }
}
