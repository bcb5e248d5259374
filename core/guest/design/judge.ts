/** Evaluates claims on the recorded fields, in a process of its own, so that they can't disturb the run. */

import type { ClaimReading, FieldUpdate, JudgeRequest } from '../../machines/program/design-protocol.ts';
import { describeError } from '../errors.ts';
import { assertReadsNoFirstValue, assertVariablesUnchanged } from './constants.ts';
import { formatValue, labelOf } from './labels.ts';
import { participants } from './participant.ts';
import { emitEffect, emptyReading, perProcess, running, type DesignProcess } from './process.ts';
import { sweep } from './sweep.ts';
import { DoubtfulResult, verdictOf } from './verdict.ts';

/** By case, a process that has judged before. Starting one costs far more than a reading. */
const spareJudges = new Map<number, DesignProcess>();

/** For each participant whose fields have changed, how to give them their first values again. */
const rollbacks = perProcess(() => new Map<string, () => void>());

/** @returns a process that takes the place of a new one after `rollBack`. Its earlier history can't be continued. */
export const spareJudge = (caseIndex: number): DesignProcess | undefined => spareJudges.get(caseIndex);

export function rollBack(): void {
  for (const undo of rollbacks().values()) undo();
}

export function judge({ updates, claim, sinceMs }: JudgeRequest): void {
  applyUpdates(updates);
  const readings = sinceMs === undefined ? [evaluate(claim)] : sweep(sinceMs, () => evaluate(claim, true));
  for (const reading of readings) emitEffect({ type: 'judged', reading });
  const process = running();
  // A claim that fails with an error may have changed a variable.
  if (readings.some(({ error }) => error)) spareJudges.delete(process.setup.caseIndex);
  else spareJudges.set(process.setup.caseIndex, process);
}

export function applyUpdates(updates: readonly FieldUpdate[]): void {
  const process = running();
  process.stage = 'judging';
  process.counts.turnsAtOnce = 0;
  delete process.random;
  for (const { who, changes, isCrash } of updates) {
    const { fields } = participants().get(who)!;
    if (!rollbacks().has(who)) rollbacks().set(who, fields.checkpoint());
    if (isCrash) fields.crash(changes);
    else for (const change of changes) fields.restore(change);
  }
}

/** @param isTimed whether only the clock has moved since the last reading. */
export function evaluate(index: number, isTimed = false): ClaimReading {
  const process = running();
  const { kind, line } = process.plan.claims[index]!;
  const test = process.tests[index]!;
  for (const { fields } of participants().values()) fields.revert();
  const { values, missing, participants: touched } = (process.reading = emptyReading());
  const describeValues = (): string => {
    const all = isTimed ? [['Date.now()', Date.now()] as const, ...values] : [...values];
    return labelOf(all.map(([name, value]) => `${name} = ${formatValue(value ?? 'none')}`).join('; '));
  };
  process.line = line;
  try {
    const result = test();
    assertVariablesUnchanged();
    if (values.size === 0) assertReadsNoFirstValue(test);
    const verdict = verdictOf(result, test);
    return { ...verdict, read: !result || kind === 'bug' ? describeValues() : '', missing, participants: [...touched] };
  } catch (thrown) {
    return {
      holds: false,
      read: describeValues(),
      missing,
      participants: [...touched],
      error: describeError(thrown instanceof Error ? thrown : new Error(labelOf(thrown))),
      ...(thrown instanceof DoubtfulResult && { doubtfulValue: thrown.what }),
    };
  } finally {
    delete process.mistake;
  }
}
