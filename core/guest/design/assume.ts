/** The author's `assume`, which says what the search may hold against the design. It changes no run. */

import { designOptions } from '../../machines/program/design-options.ts';
import type { FaultAssumption, FaultName } from '../../machines/program/assumptions.ts';
import { parseTime, validOptions, validParticipant } from './arguments.ts';
import { idOf } from './pack.ts';
import { assertDeclaring, running } from './process.ts';

export function assume(options: unknown): void {
  assertDeclaring('assume');
  if (options === undefined) throw new TypeError("This needs assumptions. Write assume({ pause: '30s', fail: false })");
  const { plan } = running();
  for (const [name, value] of Object.entries(validOptions('assume', options, designOptions.assume)))
    if (value !== undefined) plan.assumed = { ...plan.assumed, [name]: assumptionOf(name as FaultName, value) };
}

function assumptionOf(name: FaultName, value: unknown): FaultAssumption {
  if (typeof value === 'boolean') return value ? {} : { who: [] };
  if (name === 'seed') throw new TypeError('Random numbers either vary or don’t. Write assume({ seed: false })');
  const usage = `assume({ ${name}: [who] })`;
  if (Array.isArray(value)) return { who: value.map((each) => validParticipant(each, usage)) };
  if (idOf(value)) throw new TypeError(`Participants go in a list. Write ${usage}`);
  if (name === 'drop' || name === 'fail')
    throw new TypeError(`This fault has no length. Write assume({ ${name}: false }), or list who can be hit: ${usage}`);
  if (value === Infinity) return { isForGood: true };
  const maxMs = parseTime(value);
  return maxMs === 0 ? { who: [] } : { maxMs };
}
