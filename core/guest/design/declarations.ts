/** The names of the top level that fill the plan. */

import { designLimits, narrator, zookeeperId, type DesignClaim } from '../../machines/program/design-protocol.ts';
import { parseInstant, validCallback, validParticipant, withMembers } from './arguments.ts';
import { labelOf } from './labels.ts';
import { declareParticipant } from './participant.ts';
import { assertDeclaring, running } from './process.ts';

function at(time: unknown, ...rest: unknown[]): void {
  assertDeclaring('at');
  const { plan, scripts, line } = running();
  const usage = "at('2s', who, async (me) => { … })";
  const atMs = parseInstant(time);
  const script = validCallback(rest.pop(), usage);
  for (const who of rest.length > 0 ? rest.flat().map((each) => validParticipant(each, usage)) : [narrator]) {
    if (who === zookeeperId)
      throw new TypeError('ZooKeeper runs none of your code. For a note, write at(time, () => note(…))');
    if (scripts.push(script) > designLimits.starts)
      throw new TypeError(`A design has at most ${designLimits.starts} starts. Use a loop inside one at()`);
    plan.starts.push({ who, atMs, line });
  }
}

function runUntil(time: unknown): void {
  assertDeclaring('runUntil');
  const { plan, line } = running();
  plan.disturbances.push({ kind: 'runUntil', atMs: parseInstant(time), line });
}

function cases(values: unknown): unknown {
  assertDeclaring('cases');
  const { plan, setup } = running();
  const entries = typeof values === 'object' && !Array.isArray(values) ? Object.entries(values ?? {}) : [];
  if (plan.cases.length > 0 || entries.length === 0 || entries.length > designLimits.cases)
    throw new TypeError(
      `Call cases once, with up to ${designLimits.cases} titles: const isFixed = cases({ Before: false, After: true })`,
    );
  plan.cases = entries.map(([title]) => labelOf(title));
  return entries[setup.caseIndex]![1];
}

const claimOf =
  (kind: DesignClaim['kind']) =>
  (text: unknown, test: unknown): void => {
    assertDeclaring('claim');
    const { plan, tests, line } = running();
    if (
      tests.push(validCallback(test, "claim('One row is stored.', () => db.rows.length === 1)")) > designLimits.claims
    )
      throw new TypeError(`A design has at most ${designLimits.claims} claims. Combine some with &&`);
    plan.claims.push({ text: labelOf(text), kind, line });
  };

export const declarations = {
  participant: (title: unknown, body?: unknown): object => declareParticipant('participant', title, body),
  store: (title: unknown, body?: unknown): object => declareParticipant('store', title, body),
  at,
  runUntil,
  cases,
  claim: withMembers('claim', claimOf('end'), { always: claimOf('always'), bug: claimOf('bug') }),
};
