/** The code with which a store or a service decides what it accepts. */

import type { ChargeInput } from '../../machines/idempotency/charge.ts';
import type { ResourceInput } from '../../machines/lock/resource.ts';
import type { StockInput } from '../../machines/stock/stock.ts';
import { textOf } from '../../trace/fields.ts';
import type { Actor } from '../../kernel/actor.ts';

const undoChecks: Record<StockInput['checks'], string[]> = {
  nothing: [],
  count: ['if left >= delivered: skip_undo()'],
  repeats: ['if order in undone: skip_undo()'],
  order: ['if order not in taken: skip_undo()'],
};

/** @returns no lines for an actor that checks nothing. */
export function checksOf({ machine, input }: Actor): string[] {
  switch (machine.id) {
    case 'resource':
      return (input as ResourceInput).checks ? ['if token < newest: refuse()', 'newest = token'] : [];
    case 'guardedStore':
      return ['if writer != holder: refuse()'];
    case 'charge':
      return (input as ChargeInput).knowsKeys ? ['if key in seen: return seen[key]'] : [];
    case 'stock':
      return undoChecks[(input as StockInput).checks];
    case 'versioned-store':
      return ['if version != current: refuse()'];
    case 'stamped-store':
      return textOf(input, 'clock') === 'vector'
        ? ['if stamp > stored.stamp: replace()', 'elif concurrent: keep_both()']
        : ['if stamp > stored.stamp: replace()'];
    default:
      return [];
  }
}
